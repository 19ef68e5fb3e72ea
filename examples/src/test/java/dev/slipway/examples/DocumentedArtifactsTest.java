package dev.slipway.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.testing.Modules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests that the pages name the artifacts that have the types of their examples. */
class DocumentedArtifactsTest {
  private final Map<String, Path> folders = new HashMap<>();
  private final Map<String, List<String>> compileDependencies = new HashMap<>();

  DocumentedArtifactsTest() throws IOException {
    for (Path module : Modules.product()) {
      String pom = Files.readString(module.resolve("pom.xml"));
      String artifact = find("(?m)^  <artifactId>(.+)</artifactId>", pom).get(0);
      folders.put(artifact, module);
      compileDependencies.put(
          artifact, find("<artifactId>(slipway-.+)</artifactId>\\s*</dependency>", pom));
    }
  }

  @Test
  void namesArtifactOfEveryImport() throws IOException {
    assertThat(DocumentedCode.documents()).flatMap(this::importsWithoutArtifact).isEmpty();
  }

  @Test
  void detectsTypeThatIsOnlyThereAtRunTime() {
    String twin = "\nimport dev.slipway.verify.existing.Twin;";

    assertThat(importsWithoutArtifact(new Document("page", "`slipway-kubernetes`" + twin)))
        .hasSize(1);
    assertThat(importsWithoutArtifact(new Document("page", "`slipway-junit5`" + twin))).isEmpty();
  }

  @Test
  void listsSameMainTypesAsJavadoc() throws IOException {
    Path docs = DocumentedCode.ROOT.resolve("docs");
    List<String> types = new ArrayList<>();
    for (MatchResult row :
        Pattern.compile("\\| `(\\S+)` \\| `(dev\\S+)` \\| `(\\S+)` \\|")
            .matcher(Files.readString(docs.resolve("java-api.md")))
            .results()
            .toList()) {
      String type = row.group(2) + "." + row.group(1);
      assertThat(provides(row.group(3), type.replace(".Builder", ""))).as(row.group()).isTrue();
      types.add(type);
    }

    String overview = Files.readString(docs.resolve("overview.html"));
    assertThat(types)
        .hasSize(25)
        .isEqualTo(
            find("\\{@link (\\S+)}", overview.substring(0, overview.indexOf("Write a plug-in"))));
    assertThat(overview)
        .contains(
            find("(?s)```java\\n(.*?)```", Files.readString(docs.resolve("../README.md"))).get(0));
  }

  private List<String> importsWithoutArtifact(Document page) {
    List<String> named = find("`(slipway-[a-z0-9.-]+)`", page.text());
    return find("(?m)^import (?:static )?(dev\\.slipway\\.[a-z0-9.]+[A-Z]\\w*)", page.text())
        .stream()
        .filter(type -> named.stream().noneMatch(artifact -> provides(artifact, type)))
        .map(type -> page.name() + ": " + type)
        .toList();
  }

  private boolean provides(String artifact, String type) {
    Path folder = folders.get(artifact);
    return folder != null
        && (Files.exists(folder.resolve("src/main/java/" + type.replace('.', '/') + ".java"))
            || compileDependencies.getOrDefault(artifact, List.of()).stream()
                .anyMatch(dependency -> provides(dependency, type)));
  }

  private static List<String> find(String expression, String text) {
    return Pattern.compile(expression)
        .matcher(text)
        .results()
        .map(found -> found.group(1))
        .toList();
  }
}
