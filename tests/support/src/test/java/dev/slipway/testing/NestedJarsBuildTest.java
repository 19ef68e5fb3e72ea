package dev.slipway.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NestedJarsBuildTest {
  @Test
  void findsMissingAndOutdatedBundles(@TempDir Path root) throws IOException {
    Files.createDirectories(root.resolve(".mvn"));
    Files.createDirectories(root.resolve("targets/servers/node-host/src/main"));
    Path module = root.resolve("targets/servers/kafka-3.9");
    Path folder = Files.createDirectories(module.resolve("target/classes/META-INF/slipway"));
    String classPath =
        String.join(
            File.pathSeparator,
            root.resolve("core/target/classes").toString(),
            root.resolve("operations/monitoring/target/monitoring.jar").toString(),
            module.resolve("target/classes").toString());
    assertThat(NestedJarsBuild.outdatedModules(classPath)).containsExactly(module);

    Path descriptor = Files.createFile(folder.resolve("server-bundle.properties"));
    assertThat(NestedJarsBuild.outdatedModules(classPath)).isEmpty();

    Files.setLastModifiedTime(descriptor, FileTime.fromMillis(1_000));
    assertThat(NestedJarsBuild.outdatedModules(classPath)).containsExactly(module);
  }
}
