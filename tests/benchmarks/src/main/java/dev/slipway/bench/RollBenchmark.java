package dev.slipway.bench;

import static dev.slipway.core.model.StorageSpec.persistent;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.mesh.istio.Istio.istio;

import dev.slipway.bitnami.BitnamiRelease;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.testing.ChartStandIn;
import dev.slipway.testing.TestCluster;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * Measures a deployment that restarts three brokers for a setting which they read only at startup.
 * For comparison three pods are deleted by hand, each once the one before is ready. Both alternate
 * on the {@link TestCluster}, and a migration to KRaft follows. If Istio is installed, this is
 * repeated in it. A writer reports its longest wait, also in a restart and a takeover of two
 * brokers with one controller.
 */
public final class RollBenchmark {
  private static final String NAME = "bench-roll";
  private static final String TOPIC = "orders";
  private static final int BROKERS = 3;

  private RollBenchmark() {}

  /** Runs the benchmark. The argument is the number of runs, 5 by default. */
  public static void main(String[] arguments) throws Exception {
    int runs = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 5;
    ClusterSpec plain =
        cluster(NAME)
            .zookeeper(servers -> servers.servers(3).storage(persistent("1Gi")))
            .kafka(kafka ->
                kafka
                    .brokers(BROKERS)
                    .storage(persistent("1Gi"))
                    .topic(TOPIC, topic -> topic.partitions(30)))
            .expose(nodePortPerBroker())
            .build();
    try (KubernetesClient client = TestCluster.clientBuilder().build()) {
      System.out.println("Without a mesh");
      measure(client, plain, runs);
      if (client.namespaces().withName("istio-system").get() != null) {
        System.out.println("In Istio");
        measure(client, cluster(plain).mesh(istio()).build(), runs);
      }
      System.out.println("Two brokers and one controller");
      restartTwoBrokers(client, plain);
      takeOver(client);
    }
  }

  static void restartTwoBrokers(KubernetesClient client, ClusterSpec plain) {
    ClusterSpec spec =
        cluster(plain)
            .kraft(kraft -> kraft.controllers(1).storage(persistent("1Gi")))
            .kafka(kafka -> kafka.brokers(2))
            .build();
    KubernetesTarget target = KubernetesTarget.of(client);
    try (KubernetesDeployment kafka = target.deploy(spec);
        SteadyWriter writer = new SteadyWriter(kafka.clientSettings(), TOPIC)) {
      target
          .progress(writer::note)
          .deploy(
              cluster(spec)
                  .kafka(brokers ->
                      brokers.setting("queued.max.requests", "400").setting("num.partitions", "2"))
                  .build())
          .close();
      System.out.println("restart of all nodes, longest wait: " + writer.takeLongestWait());
    }
    target.attach(NAME).deleteWithVolumes();
  }

  static void takeOver(KubernetesClient client) throws Exception {
    Resource<Namespace> namespace =
        client.resource(
            new NamespaceBuilder().withNewMetadata().withName("bench-chart").endMetadata().build());
    ChartStandIn chart =
        new ChartStandIn(client, namespace.create().getMetadata().getName(), 31)
            .controllers(1)
            .brokers(2)
            .plaintext()
            .external(ChartStandIn.External.NODE_PORT);
    try {
      Map<String, Object> settings =
          Map.of(
              "bootstrap.servers", String.join(",", chart.install().externalAddresses().values()));
      try (Admin admin = Admin.create(settings)) {
        Until.met(() -> admin.describeCluster().nodes().get().size() == 2);
        admin.createTopics(List.of(new NewTopic(TOPIC, 30, (short) 2))).all().get();
      }
      BitnamiRelease release = BitnamiRelease.of(client, chart.namespace(), ChartStandIn.RELEASE);
      Until.met(() -> release.inspect().obstacles().isEmpty());
      try (SteadyWriter writer = new SteadyWriter(settings, TOPIC)) {
        release.progress(writer::note).takeOver(release.inspect().spec()).close();
        System.out.println("takeover, longest wait: " + writer.takeLongestWait());
      }
    } finally {
      namespace.delete();
    }
  }

  private static void measure(KubernetesClient client, ClusterSpec spec, int runs) {
    KubernetesTarget target = KubernetesTarget.of(client).readyWithin(Duration.ofMinutes(15));
    KubernetesDeployment kafka = target.deploy(spec);
    Medians seconds = new Medians();
    try (SteadyWriter writer = new SteadyWriter(kafka.clientSettings(), TOPIC)) {
      ClusterSpec changed = spec;
      for (int run = 1; run <= runs; run++) {
        String requests = Integer.toString(500 + run);
        changed =
            cluster(spec)
                .kafka(brokers -> brokers.setting("queued.max.requests", requests))
                .build();
        long begin = System.nanoTime();
        target.progress(writer::note).deploy(changed).close();
        seconds.add("deployment", begin);
        System.out.println("  longest wait: " + writer.takeLongestWait());
        begin = System.nanoTime();
        for (int broker = 0; broker < BROKERS; broker++) {
          restart(client.pods().inNamespace(NAME).withName(NAME + "-broker-" + broker));
        }
        seconds.add("by hand", begin);
        System.out.println("  longest wait: " + writer.takeLongestWait());
      }
      seconds.print();
      target.progress(writer::note).deploy(cluster(changed).kraft(1).build()).close();
      System.out.println("migration to kraft(1), longest wait: " + writer.takeLongestWait());
    }
    kafka.close();
    target.attach(NAME).deleteWithVolumes();
  }

  /** Deletes a pod, and returns when its successor is ready. */
  static void restart(PodResource pod) {
    String before = pod.get().getMetadata().getUid();
    pod.delete();
    pod.waitUntilCondition(
        now ->
            now != null && !now.getMetadata().getUid().equals(before) && Readiness.isPodReady(now),
        5,
        TimeUnit.MINUTES);
  }
}
