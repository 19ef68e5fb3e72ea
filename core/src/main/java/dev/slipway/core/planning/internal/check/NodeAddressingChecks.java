package dev.slipway.core.planning.internal.check;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.MachineFacts;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.layout.NodeSelection;
import dev.slipway.core.internal.machine.KubernetesNodes;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.text.Quantities;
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
        checkHostPortsAllowed(inputs, facts, place, listeners.get(i), problems);
        if (needs.ownNodeAddress().isPresent()) {
          checkAdvertised(inputs, place, needs.ownNodeAddress().get(), problems);
        }
        if (needs.ownNodeAddress().isPresent() && facts.machines().isEmpty()) {
          problems.error(
              ProblemCode.NODE_ADDRESS_UNKNOWN,
              place + ".prefer",
              needs.ownNodeAddress().get(),
              "Each broker should advertise the "
                  + needs.ownNodeAddress().get()
                  + " of its Kubernetes node, but Slipway can't see any node.",
              "grant 'list' on nodes, or leave "
                  + Option.PREFER
                  + " out: brokers then advertise the status.hostIP of their pods");
        }
      }
      if (needs.machineOfOwn()) {
        checkAntiAffinity(inputs, listeners.get(i), problems);
        checkNodeCount(inputs, facts, place, needs.machineLabels(), problems);
      }
    }
  }

  private static void checkHostPortsAllowed(
      PlanningContext inputs,
      KubernetesFacts facts,
      String place,
      ListenerSpec listener,
      ProblemList problems) {
    facts
        .podSecurity()
        .filter(WITHOUT_HOST_PORTS::contains)
        .ifPresent(level ->
            problems.error(
                ProblemCode.HOST_PORT_FORBIDDEN,
                place,
                listener.exposure().kind() + " in namespace " + inputs.spec().namespaces().kafka(),
                "The exposure "
                    + listener.exposure().kind()
                    + " needs host ports, which the Pod Security level "
                    + level
                    + " of namespace "
                    + PrintableText.of(inputs.spec().namespaces().kafka())
                    + " forbids.",
                "use "
                    + Option.SHARED_NODE_PORT
                    + ", which needs no host port, or label the namespace pod-security.kubernetes.io/enforce=privileged"));
  }

  /**
   * Checks that no other listener reads the address of the Kubernetes node when a broker starts.
   * The advertised addresses of such a broker can't be changed at run time.
   */
  private static void checkAdvertised(
      PlanningContext inputs, String place, NodeAddressType preferred, ProblemList problems) {
    for (int i = 0; i < inputs.needs().needs().size(); i++) {
      ExposureNeeds other = inputs.needs().needs().get(i);
      if (other.machineOfOwn() && other.ownNodeAddress().isEmpty()) {
        problems.error(
            ProblemCode.NODE_ADDRESS_UNTOLD,
            place + ".prefer",
            preferred + " with listener " + inputs.needs().names().get(i),
            "With "
                + Option.PREFER
                + ", the advertised addresses are set while the brokers run. Listener "
                + PrintableText.of(inputs.needs().names().get(i))
                + " prevents this, since brokers read its address only when they start.",
            "remove "
                + Option.PREFER
                + ", or set it for both listeners; "
                + Option.SHARED_NODE_PORT
                + " doesn't support "
                + Option.PREFER);
        return;
      }
    }
  }

  private static void checkAntiAffinity(
      PlanningContext inputs, ListenerSpec listener, ProblemList problems) {
    if (inputs.spec().kafka().placement().antiAffinity() == AntiAffinity.NONE) {
      problems.error(
          ProblemCode.NODE_SHARED,
          "kafka.placement.antiAffinity",
          AntiAffinity.NONE,
          "With NONE, brokers may share a Kubernetes node, but "
              + listener.exposure().kind()
              + " needs a separate node for each broker.",
          "remove " + Option.ANTI_AFFINITY);
    }
  }

  private static void checkNodeCount(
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
            .filter(node ->
                KubernetesNodes.hasLabels(node, labels)
                    && NodeSelection.matches(inputs.spec().kafka().placement(), node.labels()))
            .toList();
    List<MachineFacts> fit =
        ready.stream()
            .filter(node ->
                KubernetesNodes.admits(node, inputs.spec().kafka().placement().tolerations()))
            .toList();
    if (fit.size() < inputs.brokers()) {
      problems.warning(
          ProblemCode.NODES_TOO_FEW,
          place,
          fit.size()
              + " nodes that are ready"
              + (fit.size() < ready.size() ? " and have no untolerated taint" : "")
              + (labels.isEmpty() ? "" : " and labelled " + labels),
          "Each broker needs its own Kubernetes node, but Kubernetes has "
              + Quantities.count(fit.size(), "ready node")
              + (labels.isEmpty() ? "" : " labelled " + PrintableText.of(labels.toString()))
              + (fit.size() < ready.size() ? " without untolerated taints" : "")
              + " for "
              + Quantities.count(inputs.brokers(), "broker")
              + ". Brokers without a node can't be scheduled.",
          (fit.size() < ready.size() ? "tolerate the taints with " + Option.TOLERATION + ", " : "")
              + (labels.isEmpty()
                  ? "add nodes, or deploy fewer brokers"
                  : "label another node, or deploy without these labels, so that brokers can"
                      + " run on any node"));
    }
  }
}
