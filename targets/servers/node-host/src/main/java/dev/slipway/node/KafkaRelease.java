package dev.slipway.node;

import dev.slipway.core.internal.version.Version;
import dev.slipway.verify.internal.request.ClientLibrary;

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
