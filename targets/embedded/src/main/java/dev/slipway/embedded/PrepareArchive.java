package dev.slipway.embedded;

import dev.slipway.core.model.KafkaSpec;
import java.nio.file.Path;

/**
 * A program that calls {@link EmbeddedTarget#prepareArchive()}, for building images of machines
 * that run tests.
 *
 * <p>Run it with the JDK of the tests, once for each version of Kafka.
 */
public final class PrepareArchive {
  private PrepareArchive() {}

  /**
   * Unpacks the server jars, creates their class-data archive, and prints its path.
   *
   * @param args the folder for {@link EmbeddedTarget#cacheIn}, if unspecified the user's cache;
   *     then the version of Kafka, if unspecified {@value KafkaSpec#DEFAULT_VERSION}
   */
  public static void main(String[] args) {
    EmbeddedTarget target = EmbeddedTarget.create();
    System.out.println(
        (args.length == 0 ? target : target.cacheIn(Path.of(args[0])))
            .prepareArchive(args.length < 2 ? KafkaSpec.DEFAULT_VERSION : args[1]));
  }
}
