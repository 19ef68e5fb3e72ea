package dev.slipway.examples;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;

import dev.slipway.core.model.AntiAffinity;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.strimzi.StrimziDeployment;
import dev.slipway.strimzi.StrimziTarget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;

/**
 * An example of ZooKeeper and Kafka under Strimzi 0.45, described in {@code docs/strimzi.md}. It
 * deploys them to the Kubernetes cluster of the kubeconfig.
 */
public final class DeployUnderStrimzi {
  private DeployUnderStrimzi() {}

  /** Returns a cluster with volumes, metrics, a lag exporter and NodePorts. */
  public static ClusterSpec spec() {
    return cluster("my-cluster")
        .zookeeper(z ->
            z.servers(3)
                .storage(persistent("50Gi"))
                .resources(r -> r.memory("3Gi").cpu("1").heap("2Gi"))
                .placement(p -> p.antiAffinity(AntiAffinity.REQUIRED)))
        .kafka(k ->
            k.brokers(3)
                .storage(persistent("100Gi"))
                .resources(r -> r.memory("16Gi").cpu("4").heap("3Gi"))
                .placement(p -> p.antiAffinity(AntiAffinity.REQUIRED))
                .setting("default.replication.factor", "2"))
        .expose(nodePortPerBroker())
        .monitoring(m -> m.consumerLag())
        .inNamespace("kafka")
        .build();
  }

  /** Deploys and verifies the cluster. */
  public static void main(String[] arguments) {

    try (KubernetesClient client = new KubernetesClientBuilder().build();
        StrimziDeployment kafka = StrimziTarget.of(client).deploy(spec())) {
      System.out.println(kafka.verify().orThrow());
    }
  }
}
