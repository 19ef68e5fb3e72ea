package dev.slipway.node;

import dev.slipway.admin.internal.request.ClientLibrary;
import dev.slipway.core.internal.version.Version;

/** The version of Kafka on the class path of this JVM. */
final class KafkaRelease {
  private static final Version RUNNING = read();

  private KafkaRelease() {}

  static boolean isAtLeast(int major, int minor) {
    return RUNNING.compareTo(new Version(major, minor, 0)) >= 0;
  }

  private static Version read() {
    return Version.of(ClientLibrary.version().replaceFirst("-.*", "")).orElseThrow();
  }
}
