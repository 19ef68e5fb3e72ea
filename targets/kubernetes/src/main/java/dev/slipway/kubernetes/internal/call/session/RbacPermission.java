package dev.slipway.kubernetes.internal.call.session;

import dev.slipway.kubernetes.manifest.ServerVersion;
import io.fabric8.kubernetes.api.model.authorization.v1.NonResourceAttributes;
import io.fabric8.kubernetes.api.model.authorization.v1.ResourceAttributes;
import io.fabric8.kubernetes.api.model.authorization.v1.ResourceAttributesBuilder;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReviewSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.stream.Stream;

/**
 * A permission in Kubernetes: a verb on a resource. The namespace is empty for cluster-scoped
 * resources.
 *
 * @param resource the resource with its subresource, as in {@code pods/log}, or the path of a URL
 *     that is no resource
 */
public record RbacPermission(String verb, String group, String resource, String namespace) {
  /**
   * Returns the permissions for forwarding ports of pods. The WebSocket is opened by a GET request,
   * for which API servers from 1.35 on also require {@code create}.
   *
   * @see <a
   *     href="https://kubernetes.io/docs/reference/command-line-tools-reference/feature-gates/">Kubernetes:
   *     AuthorizePodWebsocketUpgradeCreatePermission</a>
   */
  public static List<RbacPermission> toForwardPorts(ServerVersion version, String namespace) {
    return Stream.of("get", "create")
        .filter(verb -> verb.equals("get") || version.atLeast(1, 35))
        .map(verb -> new RbacPermission(verb, "", "pods/portforward", namespace))
        .toList();
  }

  /** Checks whether the account of this client has the permission. */
  public boolean isGrantedTo(KubernetesClient client) {
    String[] parts = resource.split("/", -1);
    ResourceAttributes attributes =
        new ResourceAttributesBuilder()
            .withVerb(verb)
            .withGroup(group)
            .withResource(parts[0])
            .withSubresource(parts.length > 1 ? parts[1] : null)
            .withNamespace(namespace.isEmpty() ? null : namespace)
            .build();
    SelfSubjectAccessReviewSpec access = new SelfSubjectAccessReviewSpec();
    if (isUrl()) {
      access.setNonResourceAttributes(new NonResourceAttributes(resource, verb));
    } else {
      access.setResourceAttributes(attributes);
    }
    return Boolean.TRUE.equals(
        client
            .resource(new SelfSubjectAccessReviewBuilder().withSpec(access).build())
            .create()
            .getStatus()
            .getAllowed());
  }

  /** Checks whether an account that only compares clusters needs such a permission too. */
  public boolean isForReading() {
    return List.of("get", "list", "watch").contains(verb) || resource.equals("pods/portforward");
  }

  private boolean isUrl() {
    return resource.startsWith("/");
  }

  @Override
  public String toString() {
    if (isUrl()) {
      return verb + " " + resource + " (a non-resource URL, cluster-scoped)";
    }
    return verb
        + " "
        + resource
        + (group.isEmpty() ? "" : "." + group)
        + (namespace.isEmpty() ? " (cluster-scoped)" : " in namespace " + namespace);
  }
}
