package dev.slipway.it.parts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Checks that Surefire runs the methods of a test class on Kubernetes concurrently. The budgets in
 * {@code .ci/parts} depend on it. The tag puts this class into the execution of those tests.
 */
@Tag("api-server")
class ConcurrentMethodsTest {
  private final List<ExtensionContext> contexts = new ArrayList<>();

  @RegisterExtension final BeforeEachCallback recorder = contexts::add;

  @Test
  void runsMethodsConcurrently() {
    assumeTrue(System.getProperty("surefire.test.class.path") != null, "Surefire runs this test");

    assertThat(contexts)
        .extracting(ExtensionContext::getExecutionMode)
        .containsExactly(ExecutionMode.CONCURRENT);
  }
}
