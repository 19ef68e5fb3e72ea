package dev.slipway.kubernetes.internal.engine.review;

import dev.slipway.core.facts.MachineFacts;
import dev.slipway.core.internal.access.ClientPermissions;
import dev.slipway.core.internal.access.PortAccess;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.text.DocumentPlaces;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.change.detail.FieldPath;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Finds the risks of listeners and exposed ports that admit more clients without credentials. */
public final class AccessRisks {
  private static final Set<NodeAddressType> EXTERNAL =
      Set.of(NodeAddressType.EXTERNAL_IP, NodeAddressType.EXTERNAL_DNS);

  private AccessRisks() {}

  /** The access through a listener, with the name of its protocol. */
  private record Listener(PortAccess access, String protocol) {
    static Map<String, Listener> of(ClusterPlan plan) {
      Map<String, Listener> all = new TreeMap<>();
      for (ListenerPlan listener : plan.listeners()) {
        if (listener.audience() != ListenerPlan.Audience.BROKERS) {
          all.putIfAbsent(
              listener.name(),
              new Listener(PortAccess.of(plan, listener), listener.security().protocol()));
        }
      }
      return all;
    }

    boolean admitsAnonymous() {
      return access.anonymous().isPresent();
    }

    /** Checks whether anonymous clients from the outside get more than at a former listener. */
    boolean isMoreOpenThan(@Nullable Listener former) {
      return admitsAnonymous()
          && access.reach().isOutside()
          && (former == null
              || !former.access.reach().isOutside()
              || extent().compareTo(former.extent()) > 0);
    }

    private ClientPermissions.Extent extent() {
      return access
          .anonymous()
          .map(ClientPermissions::extent)
          .orElse(ClientPermissions.Extent.NOTHING);
    }
  }

  /** Returns the risks of a change of a running cluster. */
  static List<ChangeRisk> ofChange(ClusterPlan deployed, ClusterPlan next) {
    Map<String, Listener> before = Listener.of(deployed);
    boolean wasClosed = before.values().stream().noneMatch(Listener::admitsAnonymous);
    List<ChangeRisk> risks = new ArrayList<>();
    Listener.of(next)
        .forEach((name, listener) -> {
          Listener former = before.get(name);
          Delta cause =
              Delta.of(
                  new Subject.Options(),
                  FieldPath.of("listeners").element(name).toString(),
                  former == null ? null : former.protocol,
                  listener.protocol);
          codes(former, listener, wasClosed)
              .forEach(code -> risks.add(ChangeRisk.ofDeltas(code, List.of(cause), name)));
        });
    return risks;
  }

  private static List<RiskCode> codes(
      @Nullable Listener former, Listener listener, boolean wasClosed) {
    List<RiskCode> codes = new ArrayList<>();
    if (former != null && listener.admitsAnonymous() && !former.admitsAnonymous()) {
      codes.add(RiskCode.REMOVED_AUTHENTICATION);
    } else if (listener.isMoreOpenThan(former)) {
      codes.add(RiskCode.OPEN_LISTENER);
    } else if (wasClosed && listener.admitsAnonymous() && listener.access.exposure().isEmpty()) {
      codes.add(RiskCode.OPEN_POD_LISTENER);
    }
    if (former != null && former.access.encrypts() && !listener.access.encrypts()) {
      codes.add(RiskCode.REMOVED_ENCRYPTION);
    }
    return codes;
  }

  /**
   * Returns the risks of a new cluster: its ports on Kubernetes nodes that need no credentials, if
   * such a node has an external address. The nodes are read only if the plan has such a port.
   */
  public static List<ChangeRisk> ofNewCluster(
      ClusterPlan plan, Supplier<List<MachineFacts>> nodes) {
    List<PortAccess> open =
        PortAccess.of(plan).stream()
            .filter(port -> port.isOpen() && port.reach().dependsOnNodes())
            .toList();
    if (open.isEmpty() || nodes.get().stream().noneMatch(AccessRisks::hasExternalAddress)) {
      return List.of();
    }
    return open.stream()
        .map(port ->
            ChangeRisk.ofDeltas(
                RiskCode.OPEN_EXTERNAL_NODES,
                List.of(
                    Delta.of(
                        new Subject.Options(),
                        DocumentPlaces.of(port.place()),
                        null,
                        port.exposure().orElseThrow().kind())),
                port.server() == PortAccess.Server.KAFKA ? "listener " + port.name() : port.name()))
        .toList();
  }

  private static boolean hasExternalAddress(MachineFacts node) {
    return !Collections.disjoint(node.addresses().keySet(), EXTERNAL);
  }
}
