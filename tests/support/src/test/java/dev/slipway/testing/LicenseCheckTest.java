package dev.slipway.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the program with which the build checks redistributed jars, with the real list. */
class LicenseCheckTest {
  private static final Path BUILD = Modules.root(Path.of("")).resolve("targets/servers/build");

  @Test
  void refusesJarsWithoutListedLicense(@TempDir Path folder) throws Exception {
    Path notice =
        Files.writeString(
            folder.resolve("NOTICE"),
            """
            plain.jar     Apache-2.0
            choice.jar    LGPL-3.0-or-later OR Apache-2.0
            parts.jar     (EPL-2.0 OR GPL-2.0-only WITH Classpath-exception-2.0) AND MIT
            lgpl.jar      LGPL-2.1-only
            json.jar      JSON
            lgpl-part.jar MIT AND LGPL-2.1-only
            nested.jar    (MIT OR JSON AND MIT) AND MIT
            words.jar     The Apache License
            removed.jar   MIT
            """);
    Path jars = Files.createDirectories(folder.resolve("slipway/bundle"));
    for (String name :
        List.of(
            "plain", "choice", "parts", "lgpl", "json", "lgpl-part", "nested", "words", "new")) {
      Files.createFile(jars.resolve(name + ".jar"));
    }

    Process check =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                BUILD.resolve("LicenseCheck.java").toString(),
                BUILD.resolve("licenses.txt").toString(),
                notice.toString(),
                folder.resolve("slipway").toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(check.getInputStream().readAllBytes(), Charset.defaultCharset());

    assertThat(check.waitFor()).as(output).isEqualTo(1);
    assertThat(output.lines().filter(line -> line.startsWith(notice + ": ")))
        .map(line -> line.substring((notice + ": ").length(), line.indexOf(" (expected: ")))
        .containsExactlyInAnyOrder(
            "lgpl.jar: LGPL-2.1-only",
            "json.jar: JSON",
            "lgpl-part.jar: MIT AND LGPL-2.1-only",
            "nested.jar: (MIT OR JSON AND MIT) AND MIT",
            "words.jar: The Apache License",
            "new.jar: no line",
            "removed.jar: not nested");
  }
}
