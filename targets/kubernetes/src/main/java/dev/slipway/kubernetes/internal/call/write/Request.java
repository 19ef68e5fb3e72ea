package dev.slipway.kubernetes.internal.call.write;

import dev.slipway.core.internal.plan.ClientNamespaces;
import dev.slipway.core.plan.ClusterPlan;
import java.util.List;
import java.util.Optional;

/**
 * The purpose, the scope and the consent of a call that changes a cluster. A new request permits
 * changes without an {@link Effect} in the namespace of the brokers.
 *
 * @param purpose describes the change; two processes that make the same change have equal purposes
 * @param steps the titles that the Lease has when it is taken
 * @param namespaces the cluster, and the namespaces in which the call may write
 * @param scope the topics and users that the call compares and changes
 * @param consent the deletions and risks that the caller has accepted
 * @param handChanges what the call does with changes by hand; empty if it has no specification to
 *     compare them with. It then removes no DENY ACL.
 */
public record Request(
    String purpose,
    List<String> steps,
    WriteScope namespaces,
    UpdateScope scope,
    Acceptance consent,
    Optional<HandChanges> handChanges) {
  /** Returns the request for the cluster whose brokers are in a namespace. */
  public static Request of(String cluster, String namespace, String purpose) {
    return new Request(
        purpose,
        List.of(),
        WriteScope.of(cluster, namespace),
        UpdateScope.ALL,
        Acceptance.nothing(),
        Optional.empty());
  }

  public String cluster() {
    return namespaces.cluster();
  }

  /** Returns the namespace of the brokers, as the caller has named it. */
  public String namespace() {
    return namespaces.namespace();
  }

  public Request withPurpose(String other) {
    return new Request(other, steps, namespaces, scope, consent, handChanges);
  }

  public Request withSteps(List<String> titles) {
    return new Request(purpose, List.copyOf(titles), namespaces, scope, consent, handChanges);
  }

  /**
   * Returns a copy with the namespaces of ZooKeeper and of clients, if the plan is that of the
   * named cluster.
   */
  public Request including(ClusterPlan plan) {
    return new Request(
        purpose,
        steps,
        namespaces.with(plan.spec(), ClientNamespaces.of(plan)),
        scope,
        consent,
        handChanges);
  }

  public Request limitedTo(UpdateScope entities) {
    return new Request(purpose, steps, namespaces, entities, consent, handChanges);
  }

  /** Returns a copy that accepts these effects, and no others. */
  public Request accepting(Acceptance effects) {
    return new Request(purpose, steps, namespaces, scope, effects, handChanges);
  }

  public Request with(HandChanges decisions) {
    return new Request(purpose, steps, namespaces, scope, consent, Optional.of(decisions));
  }
}
