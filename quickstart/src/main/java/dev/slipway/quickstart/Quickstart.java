package dev.slipway.quickstart;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.probe.VerificationReport;
import dev.slipway.core.target.Deployment;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.PrintStream;

/**
 * A demo that starts three ZooKeeper servers and three brokers, uses them as an external client and
 * verifies them. It runs on this machine, or with {@code -Dtarget=kubernetes} on the cluster that
 * the kubeconfig selects.
 */
public final class Quickstart {
  private static final ClusterSpec SPEC =
      cluster("quickstart")
          .zookeeper(3)
          .kafka(
              kafka -> kafka.brokers(3).topic(MessageRoundTrip.TOPIC, topic -> topic.partitions(3)))
          .expose(nodePortPerBroker())
          .build();

  private Quickstart() {}

  /** Runs the demo and prints its steps. */
  public static void main(String[] arguments) throws InterruptedException {
    String target = System.getProperty("target", "embedded");
    switch (target) {
      case "embedded" -> onEmbeddedTarget(System.out);
      case "kubernetes" -> {
        try (KubernetesClient client = new KubernetesClientBuilder().build()) {
          onKubernetes(client, System.out);
        }
      }
      default ->
          throw new IllegalArgumentException(
              "target: " + target + " (expected: embedded or kubernetes)");
    }
  }

  private static void onEmbeddedTarget(PrintStream out) throws InterruptedException {
    StepDurations durations = new StepDurations();
    out.println("Starting three ZooKeeper servers and three brokers on this computer.");
    try (EmbeddedDeployment kafka = EmbeddedTarget.create().deploy(SPEC)) {
      durations.lap("start");
      use(kafka, out, durations);
    }
    durations.lap("delete");
    printEnd(out, durations);
  }

  /** Runs the demo on Kubernetes, in its own namespace that is deleted at the end. */
  public static void onKubernetes(KubernetesClient client, PrintStream out)
      throws InterruptedException {
    StepDurations durations = new StepDurations();
    out.println("Starting three ZooKeeper servers and three brokers on the kubeconfig's cluster.");
    KubernetesTarget target = KubernetesTarget.of(client).progress(out::println);
    try (KubernetesDeployment kafka = target.deploy(SPEC)) {
      durations.lap("start");
      use(kafka, out, durations);
      kafka.deleteWithVolumes();
    }
    durations.lap("delete");
    printEnd(out, durations);
  }

  private static void use(Deployment kafka, PrintStream out, StepDurations durations)
      throws InterruptedException {
    VerificationReport report = kafka.verify().orThrow();
    durations.lap("verify");
    out.println();
    out.println(new TopologyTable(kafka.plan(), report));

    out.println();
    out.println("Writing two records to each broker, and reading them back.");
    new MessageRoundTrip(kafka.plan(), "EXTERNAL").exchange(out);
    durations.lap("records");

    out.println();
    out.println(report.toString().lines().findFirst().orElseThrow());
    out.println(
        "  verify() checked the quorum and the replicas, and sent a record through each listener.");
  }

  private static void printEnd(PrintStream out, StepDurations durations) {
    out.println();
    out.println("The cluster is deleted. Time: " + durations);

    TextTable next = new TextTable();
    next.add("Use Kafka in a JUnit test", "docs/tutorial-test.md");
    next.add("Deploy on Kubernetes", "docs/tutorial-kubernetes.md");
    next.add(
        "Read this program", "quickstart/src/main/java/dev/slipway/quickstart/Quickstart.java");
    out.println();
    out.println("Next steps");
    out.println(next);
  }
}
