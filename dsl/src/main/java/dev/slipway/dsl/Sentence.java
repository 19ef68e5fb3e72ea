package dev.slipway.dsl;

import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.model.NetworkPolicySpec;
import dev.slipway.core.model.PatchOperation;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.target.Deployment;
import dev.slipway.core.target.Target;
import java.util.function.Consumer;

/**
 * A complete cluster description. Further options can be added in any order.
 *
 * <p>Objects are immutable: each method returns a new description.
 */
@CheckReturnValue
public interface Sentence {
  /**
   * Exposes the brokers to external clients with the listener {@value ListenerSpec#DEFAULT_NAME}.
   * If unspecified, external clients can't reach the brokers.
   */
  Sentence expose(ExposureSpec exposure);

  /**
   * Exposes the brokers to external clients with a listener of this name. Call it once for each
   * listener.
   *
   * @throws IllegalArgumentException if the name is blank
   */
  Sentence expose(String listenerName, ExposureSpec exposure);

  /**
   * Adds a listener that is configured with a builder. Without an exposure, it is for pods.
   *
   * @throws IllegalArgumentException if a value is wrong
   * @throws IllegalStateException if it has neither a name nor an exposure, or a value is set twice
   */
  Sentence listener(Consumer<? super ListenerSpec.Builder> described);

  /**
   * Adds a listener for pods. If unspecified, pods have only the listener {@code client}.
   *
   * @throws IllegalArgumentException if the name is blank, or the port is not valid
   */
  default Sentence listener(String name, int port) {
    return listener(listener -> listener.name(name).port(port));
  }

  /**
   * Encrypts all connections, and lets every client do everything, without credentials. If
   * unspecified, listeners use plaintext, unless the cluster is {@link #secured()}.
   */
  default Sentence encrypted() {
    return encrypted(security -> {});
  }

  /**
   * Encrypts connections as {@link #encrypted()} does, with options of the listeners. It is {@link
   * #secured(Consumer)} with {@link SecuritySpec#allowAnonymous()}.
   *
   * @throws IllegalArgumentException if a value is wrong
   * @throws IllegalStateException if the security or a value in it is set twice
   */
  default Sentence encrypted(Consumer<? super SecuritySpec.Builder> described) {
    return secured(security -> described.accept(security.allowAnonymous(true)));
  }

  /**
   * Allows clients with these service accounts to produce and consume inside a mesh, and by their
   * tokens in a secured cluster with Kafka 4.1 or later. If unspecified, no client may. Further
   * calls add more accounts.
   */
  Sentence allow(ServiceAccount... clients);

  /**
   * Secures the cluster: all listeners use TLS, and clients need a certificate that Slipway issues.
   * If unspecified, listeners use plaintext and everybody may do everything.
   */
  Sentence secured();

  /**
   * Secures the cluster, with users and their permissions. In a variation of a specification, it
   * ends the anonymous access of {@link #encrypted()}, and keeps all other options, such as a
   * listener's {@code plaintext(...)}.
   *
   * @throws IllegalArgumentException if a value is wrong
   * @throws IllegalStateException if the security or a value in it is set twice
   */
  Sentence secured(Consumer<? super SecuritySpec.Builder> described);

  /**
   * Enables monitoring: every node exposes metrics, and the configured components collect them. If
   * unspecified, there is no monitoring.
   *
   * @throws IllegalArgumentException if a value is wrong
   * @throws IllegalStateException if monitoring or a value in it is set twice
   */
  Sentence monitoring(Consumer<? super MonitoringSpec.Builder> described);

  /**
   * Adds NetworkPolicies: the ports of ZooKeeper, controllers and replication admit only the pods
   * of the cluster, and those of metrics only Prometheus. Listeners for clients stay open. If
   * unspecified, every pod can connect to every port.
   *
   * @throws IllegalStateException if they are set twice
   */
  Sentence networkPolicies();

  /**
   * Adds NetworkPolicies that also admit only the named clients and scrapers.
   *
   * @throws IllegalArgumentException if a value is wrong
   * @throws IllegalStateException if the policies or a value in them are set twice
   */
  Sentence networkPolicies(Consumer<? super NetworkPolicySpec.Builder> described);

  /**
   * Deploys all nodes to this namespace, and creates it if it does not exist. If unspecified, the
   * namespace has the cluster's name.
   *
   * @throws IllegalArgumentException if the name is blank
   * @throws IllegalStateException if namespaces are set twice
   */
  Sentence inNamespace(String namespace);

  /**
   * Deploys ZooKeeper servers and brokers to separate namespaces, and creates them if they do not
   * exist. If unspecified, both use a namespace with the cluster's name. KRaft controllers run in
   * the brokers' namespace; the first namespace is then not used.
   *
   * @throws IllegalArgumentException if a name is blank
   * @throws IllegalStateException if namespaces are set twice
   */
  Sentence inNamespaces(String zookeeper, String kafka);

  /**
   * Deploys all nodes to an existing namespace. Slipway neither creates nor deletes it, and needs
   * no cluster-scoped permissions.
   *
   * @throws IllegalArgumentException if the name is blank
   * @throws IllegalStateException if namespaces are set twice
   */
  Sentence inExistingNamespace(String namespace);

  /**
   * Deploys ZooKeeper servers and brokers to existing namespaces. Slipway neither creates nor
   * deletes them, and needs no cluster-scoped permissions. KRaft controllers run in the brokers'
   * namespace; the first namespace is then not used.
   *
   * @throws IllegalArgumentException if a name is blank
   * @throws IllegalStateException if namespaces are set twice
   */
  Sentence inExistingNamespaces(String zookeeper, String kafka);

  /**
   * Adds a label to every Kubernetes object. If unspecified, there are only Slipway's labels.
   *
   * @throws IllegalStateException if this label is set twice
   */
  Sentence label(String key, String value);

  /**
   * Adds an annotation to every Kubernetes object. If unspecified, there are only Slipway's
   * annotations.
   *
   * @throws IllegalStateException if this annotation is set twice
   */
  Sentence annotation(String key, String value);

  /**
   * Adds a JSON Patch of a Kubernetes object, for fields that have no option. In a variation of a
   * specification, it replaces the existing patches of this object.
   *
   * @param kind the kind of the object, such as {@code StatefulSet}
   * @throws IllegalArgumentException if the kind or the name is blank, or there is no operation
   */
  Sentence patch(String kind, String name, PatchOperation... operations);

  /** Returns the specification of the cluster. */
  ClusterSpec build();

  /**
   * Deploys the cluster to this target, and returns when the cluster works.
   *
   * @param <D> the type of deployment that the target returns
   * @throws InvalidPlanException if the cluster can't be planned for this target; nothing is
   *     started
   * @throws NotReadyException if the cluster does not become ready. An embedded cluster is then
   *     removed. On Kubernetes the applied objects stay, and a second call continues from there
   */
  <D extends Deployment> D deployTo(Target<D> target);
}
