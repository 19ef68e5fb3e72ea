package dev.slipway.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.testing.Until;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a program under {@code exec:java}, which waits for remaining threads and warns of them. */
@Tag("thorough")
@Execution(ExecutionMode.SAME_THREAD)
class ExecJavaTest {
  @ParameterizedTest
  @ValueSource(strings = {"close", "leave", "kill"})
  void leavesNoThreadAndNoProcess(String end) throws Exception {
    String output =
        new ConsumerProject("program")
            .run(
                List.of("compile", "exec:java", "-Dexec.args=" + end, "-Dslipway.archive=prepared"),
                // With more than two processors, the JDK runs asynchronous work in its common pool.
                Map.of("JDK_JAVA_OPTIONS", "-XX:ActiveProcessorCount=4"));

    assertThat(output)
        .contains("Verification of program: passed")
        .doesNotContain("was interrupted but", "threadgroup", "Exception");
    List<Long> children =
        Pattern.compile("child (\\d+)")
            .matcher(output)
            .results()
            .map(pid -> Long.valueOf(pid.group(1)))
            .toList();
    assertThat(children).hasSize(2);
    for (long child : children) {
      // A process that has ended has no command, even before the system removes it.
      Until.met(
          () -> ProcessHandle.of(child).flatMap(process -> process.info().command()).isEmpty());
    }
  }
}
