package dev.slipway.kubernetes.internal.render;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.kubernetes.manifest.ServerVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Renders the header of manifests, which lists what is left to do after applying them. */
final class ManifestHeader {
  private ManifestHeader() {}

  static List<String> of(ClusterPlan plan, ServerVersion version) {
    List<String> lines = new ArrayList<>();
    lines.add("Cluster '" + plan.name() + "', rendered by Slipway for Kubernetes " + version + ".");
    lines.add("Apply with: kubectl apply --server-side -f <this>");
    lines.add("");
    lines.add("What Slipway's deploy does beyond applying these objects:");
    lines.add(
        "- It reads the NodePorts that the API server assigned before any broker starts, since"
            + " brokers advertise them.");
    lines.add(
        "- It restarts pods after a change, one at a time, and waits for quorum and in-sync"
            + " replicas in between: updateStrategy is OnDelete, so Kubernetes does not.");
    lines.add("- It creates the topics" + topics(plan) + ".");
    lines.add("- It removes objects that are no longer part of the cluster.");
    lines.add("- It verifies that the cluster works, through every listener.");
    if (SecurityPlan.of(plan).isPresent()) {
      lines.add(
          "- It adds certificates and passwords to the empty Secrets, and creates the users. No node can start without them.");
    }
    addIncompleteNote(plan, lines);
    return lines;
  }

  private static String topics(ClusterPlan plan) {
    return plan.topics().isEmpty()
        ? ""
        : ": " + plan.topics().stream().map(TopicPlan::name).collect(Collectors.joining(", "));
  }

  private static void addIncompleteNote(ClusterPlan plan, List<String> lines) {
    List<String> services =
        plan.brokers().stream()
            .flatMap(broker -> broker.listeners().stream())
            .flatMap(endpoints -> endpoints.advertised().awaitedService().stream())
            .toList();
    if (!services.isEmpty()) {
      lines.add("");
      lines.add(
          "INCOMPLETE: these Services have no NodePort yet: " + String.join(", ", services) + ".");
      lines.add(
          "The configuration files of their brokers are missing, and these brokers can't start without them. Set the ports, as in "
              + Option.NODE_PORT_PER_BROKER.and(Option.FROM.with(30093))
              + ", or deploy with Slipway.");
    }
  }
}
