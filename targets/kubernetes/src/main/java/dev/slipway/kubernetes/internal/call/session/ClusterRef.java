package dev.slipway.kubernetes.internal.call.session;

import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.call.state.ClusterState;
import dev.slipway.kubernetes.internal.call.state.StateCodec;
import dev.slipway.kubernetes.internal.render.OwnerObject;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;
import java.util.regex.Pattern;

/** The name of a cluster, and the namespace of its brokers. */
public record ClusterRef(String name, String namespace) {
  /** The reference of a call that concerns no single cluster. */
  public static final ClusterRef NONE = new ClusterRef("", "");

  private static final Pattern NAME = Pattern.compile("[a-z0-9]([-.a-z0-9]{0,61}[a-z0-9])?");

  public static ClusterRef of(ClusterSpec spec) {
    return new ClusterRef(spec.name(), spec.namespaces().kafka());
  }

  /** Returns the reference to an existing cluster, whose names become part of request paths. */
  public static ClusterRef existing(String name, String namespace) {
    if (!NAME.matcher(name).matches() || !NAME.matcher(namespace).matches()) {
      throw new ApplyException(
          FailureCode.NOT_FOUND,
          "Cluster '%s' can't exist in namespace '%s'. Both names must have only lower-case letters, digits and hyphens.\n  fix: correct the names"
              .formatted(PrintableText.of(name), PrintableText.of(namespace)));
    }
    return new ClusterRef(name, namespace);
  }

  /** Reads the stored state. */
  public Optional<ClusterState> state(KubernetesClient client) {
    return Optional.ofNullable(
            client.configMaps().inNamespace(namespace).withName(OwnerObject.name(name)).get())
        .map(StateCodec::read);
  }

  public ApplyException notFound() {
    return new ApplyException(
        FailureCode.NOT_FOUND,
        prefix()
            + "the cluster is not in namespace "
            + namespace
            + ". The ConfigMap "
            + OwnerObject.name(name)
            + ", which every deployed cluster has, is missing\n  fix: if it runs in another namespace, pass the namespace of its brokers, which "
            + Operation.LIST
            + " shows. Otherwise deploy the cluster");
  }

  /** Returns the beginning of a message about the cluster. */
  public String prefix() {
    return name.isEmpty() ? "" : "Cluster '" + name + "': ";
  }
}
