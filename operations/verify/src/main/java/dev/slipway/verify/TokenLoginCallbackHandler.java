package dev.slipway.verify;

import dev.slipway.core.internal.text.Secrets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;

/**
 * Gives a Kafka client the token in the option {@code token} of its {@code sasl.jaas.config}. The
 * settings of users with a ServiceAccount name this class, since Kafka's own one needs a file and a
 * system property.
 */
public final class TokenLoginCallbackHandler implements AuthenticateCallbackHandler {
  /** The time after which the client requests the token again. Brokers check its real expiry. */
  private static final Duration LIFETIME = Duration.ofHours(1);

  private String token = "";

  /** Creates a handler; called by Kafka's clients. */
  public TokenLoginCallbackHandler() {}

  @Override
  public void configure(
      Map<String, ?> settings, String mechanism, List<AppConfigurationEntry> entries) {
    token = String.valueOf(entries.get(0).getOptions().get("token"));
  }

  @Override
  public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
    for (Callback callback : callbacks) {
      if (!(callback instanceof OAuthBearerTokenCallback request)) {
        throw new UnsupportedCallbackException(callback);
      }
      request.token(new Token(token, System.currentTimeMillis()));
    }
  }

  @Override
  public void close() {}

  private record Token(String value, Long startTimeMs) implements OAuthBearerToken {
    @Override
    public Set<String> scope() {
      return Set.of();
    }

    @Override
    public long lifetimeMs() {
      return startTimeMs + LIFETIME.toMillis();
    }

    @Override
    public String principalName() {
      return "ServiceAccount";
    }

    @Override
    public String toString() {
      return Secrets.MASK;
    }
  }
}
