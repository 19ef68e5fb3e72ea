package dev.slipway.embedded.internal.bundle;

import dev.slipway.core.model.KafkaSpec;
import java.nio.file.Path;
import java.util.Optional;

/** Unpacks the server jars and prints their location. */
final class BundleProgram {

  private BundleProgram() {}

  public static void main(String[] args) {
    System.out.println(
        ServerBundle.unpack(
                BundleProgram.class.getClassLoader(),
                KafkaSpec.DEFAULT_VERSION,
                Optional.of(Path.of(args[0])))
            .classPath());
  }
}
