package consumer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs the classes that a list {@code IN_ORDER} has, and writes the verdict of each test and class into a file. */
final class Verdicts implements TestExecutionListener {
  private final List<String> lines = new ArrayList<>();

  public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
    List<?> classes = (List<?>) Class.forName(arguments[1]).getDeclaredField("IN_ORDER").get(null);
    Verdicts verdicts = new Verdicts();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .configurationParameter("junit.jupiter.testmethod.order.default", "org.junit.jupiter.api.MethodOrderer$MethodName")
                .selectors(classes.stream().map(type -> DiscoverySelectors.selectClass((Class<?>) type)).toList())
                .build(),
            verdicts);
    Files.write(Path.of(arguments[0]), verdicts.lines);
    System.exit(0);
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    lines.add(test.getUniqueId() + " " + result.getStatus());
    result.getThrowable().ifPresent(Throwable::printStackTrace);
  }
}
