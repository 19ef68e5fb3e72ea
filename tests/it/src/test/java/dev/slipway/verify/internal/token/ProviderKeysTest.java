package dev.slipway.verify.internal.token;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.testing.Until;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a broker keeps the signing keys, and its metric if it can't read them. */
class ProviderKeysTest {
  @TempDir private Path folder;

  @Test
  void reportsTimeSinceWhichKeysCannotBeRead() throws Exception {
    Path published = Files.writeString(folder.resolve("keys.json"), "{\"keys\": []}");
    Map<String, Object> settings = settings(published);
    ProviderKeys.open(new KeySource(settings)).close();
    assertThat(metric()).isZero();

    Files.delete(published);
    long before = Instant.now().getEpochSecond();
    try (ProviderKeys keys = ProviderKeys.open(new KeySource(settings))) {
      Until.met(() -> metric() >= before);

      Files.writeString(published, "{\"keys\": []}");
      Until.met(() -> keys.refresh() || metric() == 0);
      assertThat(metric()).isZero();
    }
  }

  @Test
  void forgetsFormerKeys() throws Exception {
    Path published = Files.writeString(folder.resolve("keys.json"), "{\"keys\": []}");
    try (ProviderKeys keys = ProviderKeys.open(new KeySource(settings(published)))) {
      WeakReference<Object> former = new WeakReference<>(keys.current());

      Files.writeString(published, "{\"keys\": [], \"time\": 2}");

      Until.met(() -> {
        keys.refresh();
        System.gc();
        return former.refersTo(null);
      });
    }
  }

  private Map<String, Object> settings(Path published) {
    return Map.of(KeySource.URL, published.toUri().toString(), "log.dirs", folder.toString());
  }

  private static long metric() throws JMException {
    return (Long)
        ManagementFactory.getPlatformMBeanServer()
            .getAttribute(new ObjectName("slipway:type=StaleSigningKeys"), "AsLong");
  }
}
