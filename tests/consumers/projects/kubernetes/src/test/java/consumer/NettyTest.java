package consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.util.Version;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class NettyTest {
  @Test
  void hasVersionOfSlipwayInAllJars() {
    assertEquals(
        Set.of(System.getProperty("expected.netty")),
        Version.identify().values().stream()
            .map(Version::artifactVersion)
            .collect(Collectors.toSet()),
        Version.identify().toString());
  }
}
