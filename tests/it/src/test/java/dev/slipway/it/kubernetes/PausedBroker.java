package dev.slipway.it.kubernetes;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.PodResource;
import java.util.concurrent.TimeUnit;

/**
 * A broker whose processes are stopped by SIGSTOP until the test continues them. A privileged pod
 * on the same Kubernetes node sends the signals.
 */
final class PausedBroker {
  private static final String POD = "freezer";

  private final KubernetesClient client;
  private final String namespace;

  private PausedBroker(KubernetesClient client, String namespace) {
    this.client = client;
    this.namespace = namespace;
  }

  /** Stops the broker's processes and returns when the pod that does it runs. */
  static PausedBroker pause(KubernetesClient client, String namespace, String broker) {
    Pod brokerPod = client.pods().inNamespace(namespace).withName(broker).get();
    // The brackets keep the script from matching its own command line.
    String file = broker.replaceAll("(\\d)$", "[$1]") + ".properties";
    String script =
        "for process in /proc/[0-9]*; do if grep -qs '"
            + file
            + "' $process/cmdline; then found=\"$found ${process#/proc/}\"; fi; done;"
            + " test -n \"$found\" && kill -STOP $found"
            + " && until test -e /tmp/go-on; do sleep 0.1; done && kill -CONT $found";
    client
        .resource(
            new PodBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(POD)
                .endMetadata()
                .withNewSpec()
                .withNodeName(brokerPod.getSpec().getNodeName())
                .withHostPID(true)
                .withRestartPolicy("Never")
                .withTerminationGracePeriodSeconds(0L)
                .addNewContainer()
                .withName("freeze")
                .withImage(PodShell.IMAGE)
                .withCommand("bash", "-c", script)
                .withNewSecurityContext()
                .withPrivileged(true)
                .endSecurityContext()
                .endContainer()
                .endSpec()
                .build())
        .create();
    client
        .pods()
        .inNamespace(namespace)
        .withName(POD)
        .waitUntilCondition(
            pod -> pod != null && !"Pending".equals(pod.getStatus().getPhase()),
            5,
            TimeUnit.MINUTES);
    return new PausedBroker(client, namespace);
  }

  /** Continues the processes and returns when the pod has done it. */
  void resume() {
    PodResource pausingPod = client.pods().inNamespace(namespace).withName(POD);
    new PodShell(client, namespace, POD).run("touch /tmp/go-on");
    Pod done =
        pausingPod.waitUntilCondition(
            pod -> pod != null && !"Running".equals(pod.getStatus().getPhase()),
            5,
            TimeUnit.MINUTES);
    pausingPod.withGracePeriod(0).delete();
    if (!"Succeeded".equals(done.getStatus().getPhase())) {
      throw new AssertionError("no broker was paused: " + done.getStatus());
    }
  }
}
