package dev.slipway.it.kubernetes;

import dev.slipway.testing.Until;
import io.fabric8.kubernetes.client.KubernetesClient;

/** Waits for the Events of pods, which have the messages of failed probes. */
final class PodEvents {
  private PodEvents() {}

  /**
   * Waits until a pod has an Event with a text.
   *
   * @param former the uid of an earlier pod of this name, whose Events don't count; may be empty
   */
  static void await(
      KubernetesClient client, String namespace, String pod, String former, String text)
      throws Exception {
    Until.met(() ->
        client
            .v1()
            .events()
            .inNamespace(namespace)
            .withField("involvedObject.name", pod)
            .list()
            .getItems()
            .stream()
            .anyMatch(event ->
                !former.equals(event.getInvolvedObject().getUid())
                    && String.valueOf(event.getMessage()).contains(text)));
  }
}
