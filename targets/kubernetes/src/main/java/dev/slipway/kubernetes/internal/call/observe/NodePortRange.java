package dev.slipway.kubernetes.internal.call.observe;

import dev.slipway.core.facts.PortRange;
import dev.slipway.kubernetes.internal.call.session.TransientErrors;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the range of ports that an API server allocates for NodePorts. The API has no request for
 * it, and a dry run doesn't check the range. But the error message names the range when the server
 * refuses a Service. So this class sends a Service that the server must refuse: it has both the
 * lowest and the highest port number.
 */
public final class NodePortRange {
  private static final Pattern NAMED =
      Pattern.compile("The range of valid ports is (\\d{1,5})-(\\d{1,5})");

  private NodePortRange() {}

  /**
   * Returns the range. It is empty if the server doesn't name it, such as when the account may not
   * create Services in the namespace.
   *
   * @param namespace an existing namespace
   */
  public static Optional<PortRange> request(KubernetesClient client, String namespace) {
    try {
      HasMetadata accepted = client.resource(impossible(namespace)).create();
      client.resource(accepted).delete();
      return Optional.of(PortRange.ALL);
    } catch (KubernetesClientException e) {
      if (TransientErrors.isTransient(e)) {
        throw e;
      }
      return of(String.valueOf(e.getMessage()));
    }
  }

  /** Parses the range from an error message. */
  static Optional<PortRange> of(String refusal) {
    Matcher named = NAMED.matcher(refusal);
    return named.find()
        ? Optional.of(
            new PortRange(Integer.parseInt(named.group(1)), Integer.parseInt(named.group(2))))
        : Optional.empty();
  }

  private static Service impossible(String namespace) {
    return new ServiceBuilder()
        .withNewMetadata()
        .withGenerateName("slipway-question-")
        .withNamespace(namespace)
        .endMetadata()
        .withNewSpec()
        .withType("NodePort")
        .addNewPort()
        .withName("least")
        .withPort(1)
        .withNodePort(PortRange.ALL.first())
        .endPort()
        .addNewPort()
        .withName("greatest")
        .withPort(2)
        .withNodePort(PortRange.ALL.last())
        .endPort()
        .endSpec()
        .build();
  }
}
