package dev.slipway.embedded.internal.folder;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StaleDirectoryCleanerTest {
  @Test
  void deletesOnlyFoldersWithoutOwnerAndHost(@TempDir Path temp) throws IOException {
    UserTempFolder user = UserTempFolder.in(temp, "ann");
    Path parent = user.create();
    List<String> kept =
        List.of(
            "owned-1-a-b",
            "hosted-1-a-b",
            "notes",
            "own-" + ProcessIdentity.nameOfThisJvm() + "-b");
    for (String name : Stream.concat(kept.stream(), Stream.of("left-1-a-b")).toList()) {
      Files.createDirectory(parent.resolve(name));
      Files.createFile(parent.resolve(name + ".lock"));
    }
    List<OwnerLock> locks =
        List.of(
            OwnerLock.createOrTake(parent.resolve("owned-1-a-b.lock")).orElseThrow(),
            OwnerLock.createOrTake(parent.resolve("hosted-1-a-b/.slipway-host-lock"))
                .orElseThrow());

    new StaleDirectoryCleaner(user).sweep();

    for (OwnerLock lock : locks) {
      lock.close();
    }
    assertThat(kept).allMatch(name -> Files.exists(parent.resolve(name)));
    assertThat(List.of("left-1-a-b", "left-1-a-b.lock"))
        .noneMatch(name -> Files.exists(parent.resolve(name)));
  }

  @Test
  void killsProcessesOfDeletedFolder(@TempDir Path temp) throws IOException {
    UserTempFolder user = UserTempFolder.in(temp, "ann");
    Path folder = Files.createDirectory(user.create().resolve("left-1-a-b"));
    Files.createFile(folder.resolveSibling("left-1-a-b.lock"));
    Path program =
        Files.writeString(
            temp.resolve("Waits.java"),
            "class Waits { public static void main(String[] a) throws Exception { System.in.read(); } }");
    Process child =
        new ProcessBuilder(
                ProcessHandle.current().info().command().orElseThrow(), program.toString())
            .start();
    try {
      new ChildPidFile(folder).add(child.toHandle());

      new StaleDirectoryCleaner(user).sweep();

      assertThat(ProcessIdentity.runs(child.toHandle())).isFalse();
    } finally {
      child.destroyForcibly();
    }
  }

  @Test
  void createsNoFolder(@TempDir Path temp) {
    new StaleDirectoryCleaner(UserTempFolder.in(temp, "ann")).sweep();

    assertThat(temp).isEmptyDirectory();
  }
}
