package dev.slipway.kubernetes.internal.render.library;

import dev.slipway.core.internal.log.Loggers;
import java.lang.reflect.Field;
import java.util.Map;
import org.slf4j.Logger;

/**
 * Keeps fabric8 from warning about a kind that has only alpha or beta versions. fabric8 warns once
 * for each resource and version, and has no setting for it.
 */
public final class UnstableVersions {

  private static final Logger LOG = Loggers.of(UnstableVersions.class);

  private UnstableVersions() {}

  /** Marks a version of a resource as reported. With an unknown fabric8, the warning stays. */
  public static void accept(String plural, String version) {
    try {
      Field reported =
          Class.forName("io.fabric8.kubernetes.client.dsl.internal.VersionUsageUtils")
              .getDeclaredField("UNSTABLE_TYPES");
      reported.setAccessible(true);
      Map.class
          .getMethod("put", Object.class, Object.class)
          .invoke(reported.get(null), plural + "-" + version, true);
    } catch (ReflectiveOperationException | RuntimeException e) {
      LOG.debug("fabric8 may warn about the version {} of {}", version, plural, e);
    }
  }
}
