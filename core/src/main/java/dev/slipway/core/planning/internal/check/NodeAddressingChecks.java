package dev.slipway.core.planning.internal.check;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.MachineFacts;
import dev.slipway.core.internal.layout.NodeSelection;
import dev.slipway.core.model.AntiAffinity;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.problem.ProblemCode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks exposures that identify brokers by their Kubernetes nodes.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/security/pod-security-standards/#baseline">
 *     Kubernetes: Pod Security Standards, host ports</a>
 */
final class NodeAddressingChecks {
  private static final Set<String> WITHOUT_HOST_PORTS = Set.of("baseline", "restricted");

  private NodeAddressingChecks() {}

  static void run(PlanningContext inputs, ProblemList problems) {
    if (!(inputs.facts() instanceof KubernetesFacts facts)) {
      return;
    }
    List<ListenerSpec> listeners = inputs.spec().listeners();
    for (int i = 0; i < listeners.size(); i++) {
      ExposureNeeds needs = inputs.needs().needs().get(i);
      String place = "listeners[" + listeners.get(i).name() + "].exposure";
      if (needs.hostPort()) {
        allowed(inputs, facts, place, listeners.get(i), problems);
        if (needs.ownNodeAddress().isPresent()) {
          advertised(inputs, place, needs.ownNodeAddress().get(), problems);
        }
        if (needs.ownNodeAddress().isPresent() && facts.machines().isEmpty()) {
          problems.error(
              ProblemCode.NODE_ADDRESS_UNKNOWN,
              place + ".prefer",
              needs.ownNodeAddress().get(),
              "an address of a node, but no node is known",
              "grant 'list' on nodes, or leave prefer(...) out: brokers then advertise the"
                  + " status.hostIP of their pods");
        }
      }
      if (needs.machineOfOwn()) {
        apart(inputs, listeners.get(i), problems);
        enough(inputs, facts, place, needs.machineLabels(), problems);
      }
    }
  }

  private static void allowed(
      PlanningContext inputs,
      KubernetesFacts facts,
      String place,
      ListenerSpec listener,
      ProblemList problems) {
    facts
        .podSecurity()
        .filter(WITHOUT_HOST_PORTS::contains)
        .ifPresent(
            level ->
                problems.error(
                    ProblemCode.HOST_PORT_FORBIDDEN,
                    place,
                    listener.exposure().kind()
                        + " in namespace "
                        + inputs.spec().namespaces().kafka(),
                    "a namespace whose Pod Security level is privileged; it enforces "
                        + level
                        + ", which refuses pods with host ports",
                    "use sharedNodePort(), which needs no host port, or label the namespace"
                        + " pod-security.kubernetes.io/enforce=privileged"));
  }

  /**
   * Checks that no other listener reads the address of the Kubernetes node when a broker starts.
   * The advertised addresses of such a broker can't be changed at run time.
   */
  private static void advertised(
      PlanningContext inputs, String place, NodeAddressType preferred, ProblemList problems) {
    for (int i = 0; i < inputs.needs().needs().size(); i++) {
      ExposureNeeds other = inputs.needs().needs().get(i);
      if (other.machineOfOwn() && other.ownNodeAddress().isEmpty()) {
        problems.error(
            ProblemCode.NODE_ADDRESS_UNTOLD,
            place + ".prefer",
            preferred + " with listener " + inputs.needs().names().get(i),
            "no other listener whose address brokers read only at their start: it can't be changed"
                + " while they run",
            "leave prefer(...) out, or set it for that listener too; sharedNodePort() doesn't"
                + " support it");
        return;
      }
    }
  }

  private static void apart(PlanningContext inputs, ListenerSpec listener, ProblemList problems) {
    if (inputs.spec().kafka().placement().antiAffinity() == AntiAffinity.NONE) {
      problems.error(
          ProblemCode.NODE_SHARED,
          "kafka.placement.antiAffinity",
          AntiAffinity.NONE,
          "a separate Kubernetes node for each broker, since "
              + listener.exposure().kind()
              + " identifies brokers by their nodes",
          "leave it out: then no two brokers share a Kubernetes node");
    }
  }

  private static void enough(
      PlanningContext inputs,
      KubernetesFacts facts,
      String place,
      Map<String, String> pinned,
      ProblemList problems) {
    if (facts.machines().isEmpty()) {
      return;
    }
    Map<String, String> labels = new TreeMap<>(inputs.spec().kafka().placement().nodeSelector());
    labels.putAll(pinned);
    List<MachineFacts> ready =
        facts.machines().stream()
            .filter(node -> node.state() == MachineFacts.State.READY)
            .filter(
                node ->
                    node.bears(labels)
                        && NodeSelection.matches(inputs.spec().kafka().placement(), node.labels()))
            .toList();
    List<MachineFacts> fit =
        ready.stream()
            .filter(node -> node.admits(inputs.spec().kafka().placement().tolerations()))
            .toList();
    if (fit.size() < inputs.brokers()) {
      problems.warning(
          ProblemCode.NODES_TOO_FEW,
          place,
          fit.size()
              + " nodes that are ready"
              + (fit.size() < ready.size() ? " and have no untolerated taint" : "")
              + (labels.isEmpty() ? "" : " and labelled " + labels),
          inputs.brokers() + ", one for each broker; the rest can't be scheduled",
          (fit.size() < ready.size() ? "tolerate the taints with toleration(...), " : "")
              + (labels.isEmpty()
                  ? "add nodes, or deploy fewer brokers"
                  : "label another node, or deploy without these labels: brokers can then run on"
                      + " any node and advertise it"));
    }
  }
}
