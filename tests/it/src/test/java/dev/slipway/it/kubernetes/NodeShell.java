package dev.slipway.it.kubernetes;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A root shell on every Kubernetes node, in its network and its file system. Each is a privileged
 * pod, which is deleted with its namespace.
 */
final class NodeShell {
  private static final String NAME = "shell-";

  private final Map<String, PodShell> shells = new LinkedHashMap<>();

  /** Creates the pods and returns when all are running. */
  NodeShell(KubernetesClient client, String namespace) {
    for (Node kubernetesNode : client.nodes().list().getItems()) {
      String node = kubernetesNode.getMetadata().getName();
      client
          .resource(
              new PodBuilder()
                  .withNewMetadata()
                  .withNamespace(namespace)
                  .withName(NAME + node)
                  .endMetadata()
                  .withNewSpec()
                  .withNodeName(node)
                  .withHostNetwork(true)
                  .withTerminationGracePeriodSeconds(0L)
                  .addNewContainer()
                  .withName("shell")
                  .withImage(PodShell.IMAGE)
                  .withCommand("sleep", "infinity")
                  .withNewSecurityContext()
                  .withPrivileged(true)
                  .endSecurityContext()
                  .addNewVolumeMount()
                  .withName("machine")
                  .withMountPath("/machine")
                  .endVolumeMount()
                  .endContainer()
                  .addNewVolume()
                  .withName("machine")
                  .withNewHostPath("/", "Directory")
                  .endVolume()
                  .endSpec()
                  .build())
          .create();
      shells.put(node, new PodShell(client, namespace, NAME + node));
    }
    for (String node : shells.keySet()) {
      client
          .pods()
          .inNamespace(namespace)
          .withName(NAME + node)
          .waitUntilReady(5, TimeUnit.MINUTES);
    }
  }

  /** Runs a script as root on every Kubernetes node. */
  void run(String script) {
    shells.values().forEach(shell -> shell.run("chroot /machine sh -e", script));
  }
}
