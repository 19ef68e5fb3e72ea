package consumer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.kafka.test.context.EmbeddedKafka;

/** Runs the same classes with Spring's annotation and with Slipway's, each in a JVM of its own. */
class DifferentialTest {
  private static final String SPRING = EmbeddedKafka.class.getName();
  private static final String SLIPWAY = "dev.slipway.spring.EmbeddedKafka";
  private static final String CLASS_PATH = System.getProperty("java.class.path");
  private static final Path SOURCES = Path.of(System.getProperty("cases"));
  private static final boolean HAS_ZOOKEEPER = Stream.of(EmbeddedKafka.class.getMethods()).anyMatch(attribute -> attribute.getName().equals("kraft"));

  @ParameterizedTest
  @CsvSource({"Cases,30", "Logins,4"})
  void givesSameVerdicts(String classes, int least) throws Exception {
    List<String> ofSpring = verdicts(run(classes, SPRING, false));
    List<String> ofSlipway = verdicts(run(classes, SLIPWAY, false));

    assertThat(ofSpring).hasSizeGreaterThan(least).allMatch(verdict -> verdict.endsWith(verdict.contains("Fails") ? " FAILED" : " SUCCESSFUL"));
    assertThat(ofSlipway).containsExactlyElementsOf(ofSpring);
  }

  @Test
  void hasOnlyDocumentedDifferencesInSettings() throws Exception {
    String page = Files.readString(SOURCES.resolve("../../../../../docs/existing-tests.md"));
    List<Pattern> documented =
        Pattern.compile("(?m)^\\| (`.*?`) \\|")
            .matcher(page.substring(page.indexOf("### Broker settings"), page.indexOf("## From Testcontainers")))
            .results()
            .flatMap(row -> Stream.of(row.group(1).replace("`", "").split(", ")))
            .map(name -> Pattern.compile("\\w+ \\w+ " + name.replace(".", "\\.").replace("*", ".*")))
            .toList();

    for (boolean kraft : HAS_ZOOKEEPER ? List.of(false, true) : List.of(false)) {
      Map<String, String> ofSpring = settings(run("Settings", SPRING, kraft));
      Map<String, String> ofSlipway = settings(run("Settings", SLIPWAY, kraft));
      Map<String, String> differences = new TreeMap<>();
      // Settings that only one of two versions of Kafka has can't be compared.
      ofSpring.forEach(
          (name, value) -> {
            if (!ofSlipway.getOrDefault(name, value).equals(value) && documented.stream().noneMatch(row -> row.matcher(name).matches())) {
              differences.put(name, value + " in Spring, but " + ofSlipway.get(name));
            }
          });

      assertThat(ofSpring.keySet()).filteredOn(ofSlipway::containsKey).hasSizeGreaterThan(500);
      assertThat(differences).as("with kraft = " + kraft).isEmpty();
    }
  }

  private static Map<String, String> settings(Path folder) throws Exception {
    assertThat(verdicts(folder)).allMatch(verdict -> verdict.endsWith(" SUCCESSFUL"));
    Map<String, String> settings = new TreeMap<>();
    Files.readAllLines(folder.resolve("settings.txt")).stream().map(line -> line.split("=", 2)).forEach(setting -> settings.put(setting[0], setting[1]));
    return settings;
  }

  private static List<String> verdicts(Path folder) throws Exception {
    return Files.readAllLines(folder.resolve("verdicts.txt"));
  }

  /** Compiles and runs the classes of a file with an annotation, and returns the folder of the results. */
  private static Path run(String classes, String annotation, boolean kraft) throws Exception {
    Path folder = Files.createTempDirectory(Path.of("target"), classes + (annotation.equals(SPRING) ? "-spring-" : "-slipway-"));
    String source = Files.readString(SOURCES.resolve(classes + ".java"));
    assertThat(source).contains(SPRING);
    Path file = Files.writeString(folder.resolve(classes + ".java"), source.replace(SPRING, annotation).replace("@EmbeddedKafka(", "@EmbeddedKafka(" + (kraft ? "kraft = true, " : "")));
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-parameters", "-cp", CLASS_PATH, "-d", folder.toString(), file.toString())).isZero();

    ProcessBuilder java =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dlogging.level.root=error",
                "-Dlistener=" + (HAS_ZOOKEEPER ? "plaintext" : "external"),
                "-Dsettings=" + folder.resolve("settings.txt"),
                Verdicts.class.getName(),
                folder.resolve("verdicts.txt").toString(),
                "consumer." + classes)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("output.log").toFile());
    java.environment().put("CLASSPATH", folder + File.pathSeparator + CLASS_PATH);
    Process run = java.start();
    try {
      assertThat(run.waitFor(12, TimeUnit.MINUTES)).as("the end of the run in " + folder).isTrue();
    } finally {
      run.destroyForcibly();
    }
    return folder;
  }
}
