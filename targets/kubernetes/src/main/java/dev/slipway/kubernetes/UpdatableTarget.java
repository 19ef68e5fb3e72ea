package dev.slipway.kubernetes;

import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.update.UpdatableCluster;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.target.Deployment;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.internal.engine.UpdateKey;
import java.util.Collection;
import java.util.function.UnaryOperator;

/**
 * The calls that a service makes for the tenants of a running cluster. A {@link KubernetesTarget}
 * has them, and {@link #embedded} provides them for a test without Kubernetes. Both are safe for
 * use by several threads.
 */
public interface UpdatableTarget {

  /**
   * Returns a target that changes the topics and users of one embedded cluster. It compares, rates
   * and refuses changes as a {@link KubernetesTarget} does. Any other change fails with {@code
   * UNSUPPORTED_CHANGE}, as does a new user with a ServiceAccount.
   *
   * <p>The calls take the name and the namespace of the specification; the namespace is by default
   * the name. Afterwards, {@code spec()} and {@code clientSettingsAs(user)} of the deployment have
   * the change. The changes list no Kubernetes objects, and passwords are always random.
   *
   * @param deployment a cluster of {@code EmbeddedTarget} that no other test uses
   * @throws IllegalArgumentException if the deployment is of another target, or is reused
   */
  static UpdatableTarget embedded(Deployment deployment) {
    return new EmbeddedUpdatableTarget(
        UpdatableCluster.of(deployment)
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "Cluster '"
                        + deployment.spec().name()
                        + "' is not an embedded cluster of this JVM alone."
                        + "\n  fix: pass the result of EmbeddedTarget.deploy(...), without reused(). For a cluster on Kubernetes, use its KubernetesTarget")));
  }

  /**
   * Applies a function to the specification of a cluster, and makes the changes. The function runs
   * once, and callers take turns. Kafka validates changed topics before anything is changed. Topics
   * and users that the function doesn't change stay as they are, with any changes by hand.
   *
   * <p>An accepted risk covers only the difference that the function makes. {@code
   * docs/update-topics-and-users.md} has the rules for risks, and {@code docs/retries.md} those for
   * repeated calls.
   *
   * @param name the cluster's name
   * @param namespace the namespace of its brokers
   * @param change returns the new specification, such as by {@link ClusterSpec#editTopic}. It
   *     should be idempotent. An exception that it throws ends the call without a change.
   * @param acceptedRisks the risks that the change may have, among {@code DELETES_DATA}, {@code
   *     IRREVERSIBLE} and {@code UNDOES_PATCH}. {@code WEAKENS_SECURITY} is needed only to change a
   *     user who has a DENY ACL that was added by hand, which removes that ACL. Other risks are
   *     only reported.
   * @return the changes that were made
   * @throws ApplyException with the code {@code NOT_APPROVED} if the change has a risk that isn't
   *     accepted
   * @throws NotReadyException with the code {@code KAFKA_REFUSED} if Kafka refuses a topic
   */
  Changes update(
      String name, String namespace, UnaryOperator<ClusterSpec> change, Risk.Kind... acceptedRisks);

  /**
   * Makes an {@linkplain #update(String, String, UnaryOperator, Risk.Kind...) update} with a key,
   * by which its repetition is recognized. A repeated call then continues only the unfinished
   * updates with this key. Pass the same key from the first attempt on.
   *
   * <p>The default implementation only checks the key. That suits a target that keeps no unfinished
   * updates, such as an embedded one. A wrapper of another target should pass the key on.
   *
   * @param name the cluster's name
   * @param namespace the namespace of its brokers
   * @param key any text that identifies the caller or its request, such as the name of a tenant.
   *     Only its digest is stored.
   * @param change returns the new specification
   * @param acceptedRisks the risks that the change may have
   * @return the changes that were made
   * @throws IllegalArgumentException if the key is blank
   */
  default Changes update(
      String name,
      String namespace,
      String key,
      UnaryOperator<ClusterSpec> change,
      Risk.Kind... acceptedRisks) {
    UpdateKey unused = UpdateKey.of(key);
    return update(name, namespace, change, acceptedRisks);
  }

  /**
   * Deletes topics with all their records, and removes them from the specification. Topics that
   * don't exist are skipped. The call takes turns with others like {@link #update}.
   *
   * @param name the cluster's name
   * @param namespace the namespace of its brokers
   * @throws ApplyException if there is no such cluster, or a topic is an internal one; nothing was
   *     changed
   */
  void deleteTopics(String name, String namespace, Collection<String> topics);

  /**
   * Returns the status of a cluster.
   *
   * <p>If the process that deletes a cluster is killed, the cluster has the phase {@code DEGRADED}.
   *
   * @param name the cluster's name
   * @param namespace the namespace of its brokers
   * @throws ApplyException with the code {@code NOT_FOUND} if there is no such cluster
   */
  @CheckReturnValue
  ManagedClusterStatus status(String name, String namespace);
}
