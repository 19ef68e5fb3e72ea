package dev.slipway.core.json;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.slipway.core.internal.layout.NodeStorage;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.NodeSpec;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.PortPlan;
import dev.slipway.core.plan.WorkloadPlan;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The part of a workload that a document contains. The nodes are read from the rest of the plan,
 * and their requested properties from the specification.
 */
record WorkloadDocument(
    Set<NodeRole> roles,
    String name,
    String clientService,
    ServiceAccount identity,
    int uid,
    int fewest,
    List<PortPlan> ports,
    String image) {
  private static final String ROLE = "role";
  private static final String ROLES = "roles";

  /** The workloads of a document. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record All(List<WorkloadDocument> workloads) {}

  /**
   * Removes the properties of a workload that are stored elsewhere in the document or in the
   * specification, and shortens a single role.
   */
  static void shorten(JsonNode workload) {
    if (workload instanceof ObjectNode object) {
      object.remove(List.of("asked", "nodes"));
      if (object.path(ROLES).size() == 1) {
        rename(object, ROLES, ROLE, object.path(ROLES).path(0));
      }
    }
  }

  /** Restores the list of roles from a single role. */
  static void lengthen(JsonNode workload) {
    if (workload instanceof ObjectNode object && object.has(ROLE)) {
      object.putArray(ROLES).add(object.remove(ROLE));
    }
  }

  /** Renames a property and keeps its position, so that documents of the same plan stay equal. */
  private static void rename(ObjectNode object, String from, String to, JsonNode value) {
    Map<String, JsonNode> fields = new LinkedHashMap<>();
    object
        .properties()
        .forEach(field -> {
          if (field.getKey().equals(from)) {
            fields.put(to, value);
          } else {
            fields.put(field.getKey(), field.getValue());
          }
        });
    object.removeAll();
    object.setAll(fields);
  }

  /** Returns a plan with its workloads. */
  static ClusterPlan restored(ClusterPlan plan, List<WorkloadDocument> workloads) {
    return new ClusterPlan(
        plan.spec(),
        plan.target(),
        workloads.stream().map(workload -> workload.of(plan)).toList(),
        plan.quorum(),
        plan.brokers(),
        plan.listeners(),
        plan.entrances(),
        plan.topics(),
        plan.traffic(),
        plan.monitoring(),
        plan.mesh(),
        plan.notes(),
        plan.warnings());
  }

  private WorkloadPlan of(ClusterPlan plan) {
    return new WorkloadPlan(
        roles,
        name,
        clientService,
        identity,
        uid,
        plan.target().equals("embedded")
            ? asked(plan.spec())
            : NodeStorage.withDefault(asked(plan.spec())),
        nodes(plan),
        fewest,
        ports,
        image);
  }

  private NodeSpec asked(ClusterSpec spec) {
    if (roles.contains(NodeRole.BROKER)) {
      return spec.kafka();
    }
    if (roles.contains(NodeRole.CONTROLLER) && spec.migration().isPresent()) {
      return spec.migration().get().controllers();
    }
    if (spec.quorum() instanceof NodeSpec launched) {
      return launched;
    }
    throw new MalformedSpecException(
        "$.plan.workloads", name, "only brokers, since the specification has no other nodes");
  }

  private List<NodePlan> nodes(ClusterPlan plan) {
    return switch (Collections.max(roles)) {
      case BROKER -> List.copyOf(plan.brokers());
      case CONTROLLER -> List.copyOf(plan.controllers());
      case ZOOKEEPER -> List.copyOf(plan.servers());
    };
  }
}
