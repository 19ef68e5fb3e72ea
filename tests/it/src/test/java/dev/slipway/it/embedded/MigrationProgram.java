package dev.slipway.it.embedded;

import dev.slipway.core.json.SpecJson;
import dev.slipway.embedded.EmbeddedTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Deploys the specification in a file to a data folder, until the test kills it. */
final class MigrationProgram {
  private MigrationProgram() {}

  public static void main(String[] arguments) throws IOException {
    EmbeddedTarget.create()
        .dataIn(Path.of(arguments[0]))
        .deploy(SpecJson.create().read(Files.readString(Path.of(arguments[1]))))
        .close();
  }
}
