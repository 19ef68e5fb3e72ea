package consumer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;

/** Runs the same classes with Spring's annotation and with Slipway's, each in a JVM of its own. */
class DifferentialTest {
  private static final String SPRING = "import org.springframework.kafka.test.context.EmbeddedKafka;";
  private static final String CLASS_PATH = System.getProperty("java.class.path");

  @Test
  void givesSameVerdicts() throws Exception {
    String source = Files.readString(Path.of(System.getProperty("cases")));
    assertThat(source).contains(SPRING);
    Path moved = Files.createDirectories(Path.of("target", "moved"));
    Path file = Files.writeString(moved.resolve("Cases.java"), source.replace(SPRING, "import dev.slipway.spring.EmbeddedKafka;"));
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-parameters", "-cp", CLASS_PATH, "-d", moved.toString(), file.toString())).isZero();

    List<String> ofSpring = verdicts("spring", CLASS_PATH);
    List<String> ofSlipway = verdicts("slipway", moved + File.pathSeparator + CLASS_PATH);

    assertThat(ofSpring).hasSizeGreaterThan(30).allMatch(verdict -> verdict.endsWith(verdict.contains("Fails") ? " FAILED" : " SUCCESSFUL"));
    assertThat(ofSlipway).containsExactlyElementsOf(ofSpring);
  }

  private static List<String> verdicts(String name, String classPath) throws Exception {
    Path verdicts = Path.of("target", name + ".txt");
    ProcessBuilder java =
        new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1", "-Dlogging.level.root=error", Verdicts.class.getName(), verdicts.toString())
            .redirectErrorStream(true)
            .redirectOutput(Path.of("target", name + ".log").toFile());
    java.environment().put("CLASSPATH", classPath);
    Process run = java.start();
    try {
      assertThat(run.waitFor(12, TimeUnit.MINUTES)).as("the end of the run with " + name).isTrue();
    } finally {
      run.destroyForcibly();
    }
    return Files.readAllLines(verdicts);
  }
}
