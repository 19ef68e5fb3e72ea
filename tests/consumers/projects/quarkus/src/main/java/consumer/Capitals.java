package consumer;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.Locale;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;

@ApplicationScoped
public class Capitals {
  @Incoming("words")
  @Outgoing("capitals")
  public String convert(String word) {
    return word.toUpperCase(Locale.ROOT);
  }
}
