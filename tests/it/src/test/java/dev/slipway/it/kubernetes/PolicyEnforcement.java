package dev.slipway.it.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.probe.ProbeResult;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Finds out, without Slipway, whether the network of the test cluster enforces NetworkPolicies. */
final class PolicyEnforcement {

  /** The attempts, a second apart, during which a network plug-in may notice a new policy. */
  private static final int ATTEMPTS = 10;

  private PolicyEnforcement() {}

  /** Asserts that the probes of the policies pass where they are enforced, and fail elsewhere. */
  static void assertVerified(KubernetesDeployment kafka, RealCluster real, int probes)
      throws Exception {
    boolean isEnforced = isEnforced(real, kafka.spec().name() + "-enforcement");
    Until.expected(
        Duration.ofSeconds(60),
        kafka::verify,
        report -> {
          List<ProbeResult> ofPolicies =
              report.results().stream()
                  .filter(result -> result.probe().equals("network policy"))
                  .toList();
          assertThat(ofPolicies).hasSize(probes);
          assertThat(report.failures())
              .isEqualTo(isEnforced ? List.of() : ofPolicies)
              .allSatisfy(failure ->
                  assertThat(failure.cause())
                      .contains("the network doesn't enforce NetworkPolicies"));
        });
  }

  private static boolean isEnforced(RealCluster real, String namespace) throws Exception {
    KubernetesClient client = real.client();
    real.createNamespace(namespace);
    Until.met(
        () -> client.serviceAccounts().inNamespace(namespace).withName("default").get() != null);
    String address = start(client, namespace, "server", "nc -lk 8080").getStatus().getPodIP();
    start(client, namespace, "client", "sleep infinity");
    PodShell shell = new PodShell(client, namespace, "client");
    String connect = "nc -z -w 2 " + address + " 8080";
    Until.met(() -> shell.run(connect + " && echo open || true").contains("open"));
    client
        .resource(
            new NetworkPolicyBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName("deny-all")
                .endMetadata()
                .withNewSpec()
                .withNewPodSelector()
                .endPodSelector()
                .endSpec()
                .build())
        .create();
    return shell
        .run(
            "for i in $(seq %d); do %s || { echo blocked; break; }; sleep 1; done"
                .formatted(ATTEMPTS, connect))
        .contains("blocked");
  }

  private static Pod start(KubernetesClient client, String namespace, String name, String command) {
    Pod pod =
        new PodBuilder()
            .withNewMetadata()
            .withNamespace(namespace)
            .withName(name)
            .endMetadata()
            .withNewSpec()
            .withTerminationGracePeriodSeconds(0L)
            .addNewContainer()
            .withName(name)
            .withImage(PodShell.IMAGE)
            .withCommand("sh", "-c", command)
            .endContainer()
            .endSpec()
            .build();
    client.resource(pod).create();
    return client.resource(pod).waitUntilReady(5, TimeUnit.MINUTES);
  }
}
