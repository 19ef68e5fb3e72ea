import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs the named test classes, as an IDE does. The exit code is 1 if a test fails or none runs. */
public class Launcher implements TestExecutionListener {
  private boolean hasRun;
  private boolean hasFailed;

  public static void main(String[] classes) {
    Launcher launcher = new Launcher();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(Stream.of(classes).map(DiscoverySelectors::selectClass).toList())
                .build(),
            launcher);
    System.exit(launcher.hasRun && !launcher.hasFailed ? 0 : 1);
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    hasRun |= test.isTest();
    hasFailed |= result.getThrowable().isPresent();
    result.getThrowable().ifPresent(Throwable::printStackTrace);
  }
}
