package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.embedded.Reuse;
import dev.slipway.junit5.SlipwayCluster;
import dev.slipway.testkit.TestTopic;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** A test run that executes the commands of its standard input, and responds with a line each. */
final class WarmServerProgram {
  private WarmServerProgram() {}

  private static ClusterSpec spec(String kind) {
    return switch (kind) {
      case "zookeeper" -> cluster().zookeeper(1).kafka(k -> k.brokers(1).topic("own")).build();
      case "ensemble" -> cluster().zookeeper(3).kafka(k -> k.brokers(2).topic("own")).build();
      case "kraft" -> cluster().kraft().kafka(k -> k.brokers(1).topic("own")).build();
      case "kafka4" ->
          cluster().kraft().kafka(k -> k.version("4.3.1").brokers(2).topic("own")).build();
      case "failing" -> withSetting("metric.reporters", "com.example.None");
      case "environment" -> withSetting("ssl.truststore.location", "trust.p12");
      case "large" -> withSetting("message.max.bytes", "100000000");
      case "port" ->
          cluster()
              .zookeeper(1)
              .kafka(1)
              .expose(nodePortPerBroker().from(FreePorts.base(1)))
              .build();
      default -> throw new IllegalArgumentException(kind);
    };
  }

  private static ClusterSpec withSetting(String key, String value) {
    return cluster().kraft().kafka(k -> k.brokers(1).topic("own").setting(key, value)).build();
  }

  /**
   * Executes commands until the end of the input.
   *
   * @param args nothing, or {@code build} to pass the input to a run in a CI job, and to stay
   */
  public static void main(String[] args) throws Exception {
    if (args.length > 0) {
      runInCi();
      return;
    }
    Deque<EmbeddedDeployment> clusters = new ArrayDeque<>();
    BufferedReader input =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      try {
        System.out.println(execute(List.of(line.split(" ", -1)), clusters));
      } catch (RuntimeException e) {
        System.out.println("failed: " + e.toString().replace('\n', ' '));
      }
    }
  }

  private static void runInCi() throws Exception {
    ProcessBuilder run =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-Dslipway.archive=prepared",
            "-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir"),
            "-Duser.dir=" + System.getProperty("user.dir"),
            WarmServerProgram.class.getName());
    run.environment().put("CI", "true");
    run.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    run.inheritIO().start().waitFor();
    System.out.println("the run has ended");
    new CountDownLatch(1).await();
  }

  private static String execute(List<String> command, Deque<EmbeddedDeployment> clusters) {
    switch (command.get(0)) {
      case "deploy", "reuse" -> {
        clusters.push(
            new FixtureRun(System.getProperties())
                .deploy(spec(command.get(1)), command.get(0).equals("reuse")));
        return describe(clusters.element());
      }
      case "program" -> {
        clusters.push(EmbeddedTarget.create().deploy(spec(command.get(1))));
        return describe(clusters.element());
      }
      case "reuse-briefly" -> {
        clusters.push(
            EmbeddedTarget.create().reused(Duration.ofSeconds(1)).deploy(spec(command.get(1))));
        return describe(clusters.element());
      }
      case "close" -> clusters.pop().close();
      case "keep" -> {
        return clusters.pop().closeAndKeep();
      }
      case "kill" -> clusters.element().broker(0).kill();
      case "start" -> clusters.element().broker(0).start();
      case "log" -> {
        return clusters.element().broker(0).lastLogLines().toString().replace('\n', ' ');
      }
      case "verify" -> clusters.element().verify().orThrow();
      case "junit" -> {
        SummaryGeneratingListener tests = new SummaryGeneratingListener();
        LauncherFactory.create()
            .execute(
                LauncherDiscoveryRequestBuilder.request()
                    .selectors(DiscoverySelectors.selectClass(Orders.class))
                    .build(),
                tests);
        return tests.getSummary().getTestsSucceededCount() + " passed";
      }
      case "write-at-exit" -> writeAtExit(clusters.element());
      case "list", "stop" -> Reuse.main(new String[] {command.get(0)});
      default -> throw new IllegalArgumentException(command.toString());
    }
    return "done";
  }

  private static void writeAtExit(EmbeddedDeployment kafka) {
    Runnable write =
        () -> {
          kafka.broker(0).stop();
          kafka.broker(0).start();
          System.out.println(kafka.verify().passed());
        };
    Runtime.getRuntime().addShutdownHook(new Thread(write));
  }

  private static String describe(EmbeddedDeployment kafka) {
    return String.join(
        "\t",
        kafka.folder().toString(),
        kafka.bootstrapServers(),
        kafka.bootstrapServers(kafka.plan().interBrokerListener().name()),
        kafka.plan().quorum().zookeeperConnect().orElse("none"),
        Boolean.toString(kafka.phases().size() == 1),
        Long.toString(ProcessHandle.current().children().count()));
  }

  /** A test with all defaults. */
  @SlipwayCluster
  static class Orders {
    @Test
    void deliversAnOrder(TestTopic<String, String> orders) {
      orders.send("tea");
      orders.awaitValues(1);
    }
  }
}
