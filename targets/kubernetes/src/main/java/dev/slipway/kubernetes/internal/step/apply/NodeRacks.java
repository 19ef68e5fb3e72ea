package dev.slipway.kubernetes.internal.step.apply;

import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.observe.FactsReader;
import dev.slipway.kubernetes.internal.call.observe.NodeList;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.session.UnrenderedFile;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.render.image.RackLookup;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rack of each Kubernetes node, in the file from which brokers read it if their pods lack the
 * label.
 *
 * @see RackLookup
 */
public final class NodeRacks {
  private final TargetContext target;
  private final ClusterPlan plan;
  private final String label;
  private final UnrenderedFile file;
  private final Set<String> looked = new HashSet<>();

  private NodeRacks(TargetContext target, ClusterPlan plan, String label) {
    this.target = target;
    this.plan = plan;
    this.label = label;
    this.file =
        new UnrenderedFile(
            target.writer(), plan.workload(NodeRole.BROKER).orElseThrow(), RackLookup.FILE);
  }

  /** Returns the racks of a cluster; empty if its brokers have none. */
  public static Optional<NodeRacks> of(TargetContext target, ClusterPlan plan) {
    return plan.spec().kafka().rackLabel().map(label -> new NodeRacks(target, plan, label));
  }

  private boolean isCopied() {
    return RackLookup.isCopied(label, target.version());
  }

  /**
   * Checks that brokers can get racks.
   *
   * @throws ApplyException if no node has the label, or nodes have to be read and may not be
   */
  public void requirePossible() {
    Optional<String> racks = racks();
    if (racks.isEmpty() && !isCopied()) {
      throw forbidden();
    }
    if (racks.filter(String::isEmpty).isPresent()) {
      throw new ApplyException(
          FailureCode.NOT_FOUND,
          "Cluster '"
              + plan.name()
              + "': no Kubernetes node has the label "
              + label
              + " of kafka.rackLabel; nothing was changed\n  fix: label the nodes, or name a label that kubectl get nodes --show-labels shows");
    }
  }

  private ApplyException forbidden() {
    return new ApplyException(
        FailureCode.PERMISSION_DENIED,
        "Cluster '"
            + plan.name()
            + "': the rack label "
            + label
            + " can't be read, because the account may not list Kubernetes nodes."
            + "\n  fix: grant 'list' of nodes to the account that deploys; the pods need no permission");
  }

  /** Returns the text of the file; empty if nodes may not be listed. */
  private Optional<String> racks() {
    try {
      return Optional.of(
          NodeList.read(target.client()).stream()
              .filter(node -> !node.labels().getOrDefault(label, "").isEmpty())
              .map(node -> node.name() + " " + node.labels().get(label) + "\n")
              .collect(Collectors.joining()));
    } catch (KubernetesClientException e) {
      FactsReader.requireForbidden(e);
      return Optional.empty();
    }
  }

  /** Returns the change of the file, if it is needed and outdated. */
  public List<ChangeItem> changes() {
    List<Optional<String>> there = file.read();
    return (isCopied() && there.stream().allMatch(Optional::isEmpty))
            || racks()
                .filter(racks -> !Set.copyOf(there).equals(Set.of(Optional.of(racks))))
                .isEmpty()
        ? List.of()
        : List.of(
            ChangeItem.of(
                Action.PATCH, ChangeSubject.Part.RACKS, ChangeReason.OTHER_RACKS.of(label)));
  }

  /** Returns a refusal if brokers depend on the file, and nodes may not be listed. */
  public List<ChangeItem> refusals() {
    return isCopied() || racks().isPresent()
        ? List.of()
        : List.of(
            ChangeItem.of(
                Action.REFUSE, ChangeSubject.Part.RACKS, ChangeReason.NODES_FORBIDDEN.of()));
  }

  /** Writes the file, if it is needed and outdated. */
  public void update() {
    if (!changes().isEmpty()) {
      racks().ifPresent(file::write);
    }
  }

  /**
   * Writes the file if a broker without the label is on a node that wasn't seen before, such as one
   * from an autoscaler.
   */
  public void updateFor(Map<String, Pod> pods) {
    List<String> nodes =
        PodNames.nodes(plan, NodeRole.BROKER).stream()
            .flatMap(name -> Stream.ofNullable(pods.get(name)))
            .filter(
                pod -> !pod.getMetadata().getLabels().containsKey(label) && !PodHealth.isReady(pod))
            .flatMap(pod -> Stream.ofNullable(pod.getSpec().getNodeName()))
            .toList();
    if (looked.addAll(nodes)) {
      file.write(racks().orElseThrow(this::forbidden));
    }
  }

  /** Returns the rack of each broker whose pod is on a node, by id. */
  public Map<Integer, String> ofBrokers() {
    Map<Integer, String> racks = new TreeMap<>();
    for (BrokerPlan broker : plan.brokers()) {
      Optional.ofNullable(
              target
                  .client()
                  .pods()
                  .inNamespace(PodNames.namespace(plan, NodeRole.BROKER))
                  .withName(broker.name())
                  .get())
          .filter(pod -> pod.getSpec().getNodeName() != null)
          .flatMap(pod ->
              labelOf(pod)
                  .or(() ->
                      Optional.ofNullable(
                              target.client().nodes().withName(pod.getSpec().getNodeName()).get())
                          .flatMap(this::labelOf)))
          .ifPresent(rack -> racks.put(broker.id(), rack));
    }
    return racks;
  }

  private Optional<String> labelOf(HasMetadata object) {
    return Optional.ofNullable(object.getMetadata().getLabels().get(label));
  }
}
