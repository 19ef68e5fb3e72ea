package dev.slipway.embedded;

import dev.slipway.core.model.KafkaSpec;
import dev.slipway.embedded.internal.bundle.ServerBundle;

/** The server jars and their class-data archive, created once for all tests of a build. */
public final class TestBundle {

  private TestBundle() {}

  public static ServerBundle get() {
    return ServerBundle.unpack(
        TestBundle.class.getClassLoader(), KafkaSpec.DEFAULT_VERSION, ServerBundle.defaultCache());
  }
}
