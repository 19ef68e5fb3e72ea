package dev.slipway.embedded.internal.warm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildTest {
  @Test
  void findsFolderInProjectOfAnyModule(@TempDir Path home) throws IOException {
    Path project = home.resolve("shop");
    Path module = Files.createDirectories(project.resolve("orders"));
    Files.createFile(project.resolve("settings.gradle.kts"));
    // The temporary folder may be in a project too.
    Path cache = home.getRoot().resolve(".cache");

    assertThat(Build.isInProject(module, List.of(cache, project.resolve("build/tmp")))).isTrue();
    assertThat(Build.isInProject(module, List.of(cache))).isFalse();
    assertThat(Build.isInProject(home, List.of(cache))).isFalse();
  }
}
