package dev.slipway.embedded.internal.process;

import dev.slipway.core.model.KafkaSpec;
import dev.slipway.embedded.internal.bundle.ServerBundle;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/** Starts the creation of a class-data archive in the background, and runs until it is killed. */
final class ArchiveProgram {

  private ArchiveProgram() {}

  public static void main(String[] args) throws InterruptedException {
    ServerBundle bundle =
        ServerBundle.unpack(
            ArchiveProgram.class.getClassLoader(),
            KafkaSpec.DEFAULT_VERSION,
            Optional.of(Path.of(args[0])));
    ClassDataArchive.of(bundle).makeInBackground(Duration.parse(args[1]), /* niceness= */ 0);
    System.out.println("launched");
    new CountDownLatch(1).await();
  }
}
