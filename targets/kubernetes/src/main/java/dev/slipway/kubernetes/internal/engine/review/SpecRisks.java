package dev.slipway.kubernetes.internal.engine.review;

import dev.slipway.core.internal.change.ChangedDefaults;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.internal.user.PlannedUsers;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.MeshSpec;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.call.changeset.PlannedChanges;
import dev.slipway.kubernetes.internal.change.detail.FieldPath;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import dev.slipway.kubernetes.internal.change.risk.RiskContext;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the risks of a change of the plan, on any target. */
public final class SpecRisks {

  private final ClusterPlan deployed;
  private final ClusterPlan next;
  private final SpecChanges changes;
  private final List<ChangeRisk> risks = new ArrayList<>();

  private SpecRisks(ClusterPlan deployed, ClusterPlan next, SpecChanges changes) {
    this.deployed = deployed;
    this.next = next;
    this.changes = changes;
  }

  /** Returns the risks of a change that is only compared with the deployed plan. */
  public static List<ChangeRisk> of(ClusterPlan deployed, ClusterPlan next, SpecJson json) {
    return of(
        deployed,
        next,
        new SpecChanges(deployed.spec(), next.spec(), json),
        PlannedChanges.of(deployed, next),
        RiskContext.of(deployed, next));
  }

  /**
   * Returns the risks of a change.
   *
   * @param inKafka the changes of topics, settings and users
   */
  public static List<ChangeRisk> of(
      ClusterPlan deployed,
      ClusterPlan next,
      SpecChanges changes,
      List<Delta> inKafka,
      RiskContext context) {
    SpecRisks all = new SpecRisks(deployed, next, changes);
    all.addListenerRisks();
    all.addSecurityRisks();
    Set<String> kept = new HashSet<>(ofClients(deployed).keySet());
    kept.retainAll(ofClients(next).keySet());
    all.risks.addAll(
        NetworkPolicyRisks.of(
            deployed.spec(), next.spec(), kept, changes.deltasOf("networkPolicies")));
    List<Delta> options = new ArrayList<>(changes.deltas());
    if (deployed.spec().quorum().getClass() != next.spec().quorum().getClass()) {
      // A migration copies the metadata, and has risks of its own.
      options.removeIf(option ->
          option.path().startsWith("quorum.") && !option.path().startsWith("quorum.exposure."));
    }
    if (deployed.spec().security().isPresent() != next.spec().security().isPresent()) {
      // The options of secured(...) come and go with it, also those that the user has not typed.
      options.removeIf(option -> option.path().startsWith("security."));
      all.add(
          next.spec().security().isPresent()
              ? RiskCode.CREDENTIALS_REQUIRED
              : RiskCode.CREDENTIALS_REMOVED,
          "security");
    }
    List<Delta> defaults = new ArrayList<>(ChangedDefaults.between(deployed, next).deltas());
    // The change of a value that the brokers have had is rated instead.
    defaults.removeIf(changed ->
        inKafka.stream()
            .anyMatch(own ->
                own.subject().equals(changed.subject()) && own.path().equals(changed.path())));
    all.risks.addAll(
        DeltaRisks.of(
            Stream.of(inKafka, defaults, options).flatMap(List::stream).toList(), context));
    return all.risks;
  }

  private void add(RiskCode code, String option) {
    risks.add(ChangeRisk.ofDeltas(code, changes.deltasOf(option)));
  }

  /** Returns the risk of a listener, whose cause has its protocols before and after the change. */
  private static ChangeRisk ofListener(
      RiskCode code, String name, ListenerPlan before, @Nullable ListenerPlan after) {
    Delta cause =
        Delta.of(
            new Subject.Options(),
            FieldPath.of("listeners").element(name).toString(),
            before.security().protocol(),
            after == null ? null : after.security().protocol());
    return ChangeRisk.ofDeltas(code, List.of(cause), name);
  }

  private void addListenerRisks() {
    Map<String, ListenerPlan> after = ofClients(next);

    ofClients(deployed)
        .forEach((name, former) -> {
          ListenerPlan listener = after.get(name);
          if (listener == null) {
            risks.add(ofListener(RiskCode.REMOVED_LISTENER, name, former, null));
            return;
          }
          AddedBootstrap added = new AddedBootstrap(former, listener, changes);
          if (!authentications(listener).containsAll(authentications(former))
              || !former.security().protocol().equals(listener.security().protocol())
              || former.security() instanceof ListenerProtocol.GivenSasl
                  != listener.security() instanceof ListenerProtocol.GivenSasl) {
            risks.add(ofListener(RiskCode.OTHER_PROTOCOL, name, former, listener));
          } else if (former.port() != listener.port() || mayMove(name, added)) {
            risks.add(ofListener(RiskCode.MOVED_LISTENER, name, former, listener));
          }
          if (added.mayAdmitMoreClients()) {
            risks.add(ChangeRisk.ofDeltas(RiskCode.WIDER_ACCESS, added.deltas()));
          }
        });
    risks.addAll(AccessRisks.ofChange(deployed, next));
  }

  private static Map<String, ListenerPlan> ofClients(ClusterPlan plan) {
    return plan.listeners().stream()
        .filter(listener -> listener.audience() != ListenerPlan.Audience.BROKERS)
        .collect(
            Collectors.toMap(
                ListenerPlan::name, listener -> listener, (one, other) -> one, TreeMap::new));
  }

  private static List<Authentication> authentications(ListenerPlan listener) {
    return Stream.of(Authentication.values()).filter(listener.security()::accepts).toList();
  }

  /**
   * Checks whether an exposure changes in more than the clients that it admits, and an added
   * bootstrap Service.
   */
  private boolean mayMove(String listener, AddedBootstrap added) {
    if (exposure(deployed, listener).equals(exposure(next, listener))) {
      return false;
    }
    String exposure = FieldPath.of("listeners").element(listener).property("exposure") + ".";
    List<String> changed =
        changes.deltas().stream()
            .map(Delta::path)
            .filter(path -> path.startsWith(exposure))
            .toList();
    Set<String> harmless = new HashSet<>(Set.of(exposure + "sourceRanges", exposure + "openToAll"));
    added.deltas().forEach(delta -> harmless.add(delta.path()));
    return changed.isEmpty() || !harmless.containsAll(changed);
  }

  /** Checks whether the next plan denies a ServiceAccount that {@code allow(...)} doesn't name. */
  private boolean denies(ServiceAccount account) {
    return next.spec().mesh().isPresent()
        || (next.listeners().stream()
                .anyMatch(
                    listener -> listener.security().accepts(Authentication.SERVICE_ACCOUNT_TOKEN))
            && PlannedUsers.of(next).stream()
                .noneMatch(user -> user.serviceAccount().equals(Optional.of(account))));
  }

  private static Optional<ExposureSpec> exposure(ClusterPlan plan, String listener) {
    return plan.spec().listeners().stream()
        .filter(one -> one.name().equals(listener))
        .map(ListenerSpec::exposure)
        .findFirst();
  }

  private void addSecurityRisks() {
    if (deployed.spec().mesh().isPresent() && next.spec().mesh().isEmpty()) {
      add(RiskCode.LEFT_MESH, "mesh");
    } else if (next.spec().mesh().isPresent()
        && !next.spec()
            .mesh()
            .map(MeshSpec::kind)
            .equals(deployed.spec().mesh().map(MeshSpec::kind))) {
      add(RiskCode.JOINED_MESH, "mesh");
    }
    List<String> removed =
        deployed.spec().clients().stream()
            .filter(client -> !next.spec().clients().contains(client) && denies(client))
            .map(Object::toString)
            .toList();
    if (!removed.isEmpty()) {
      risks.add(
          ChangeRisk.ofDeltas(RiskCode.REMOVED_CLIENTS, changes.deltasOf("clients"))
              .naming(removed));
    }
    if (deployed.spec().networkPolicies().isPresent()
        != next.spec().networkPolicies().isPresent()) {
      add(
          next.spec().networkPolicies().isPresent()
              ? RiskCode.ADDED_NETWORK_POLICIES
              : RiskCode.REMOVED_NETWORK_POLICIES,
          "networkPolicies");
    }
    if (deployed.spec().security().isPresent() && next.spec().security().isEmpty()) {
      add(RiskCode.REMOVED_SECURITY, "security");
    }
  }
}
