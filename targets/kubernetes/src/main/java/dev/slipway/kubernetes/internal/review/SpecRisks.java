package dev.slipway.kubernetes.internal.review;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.MeshSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.kubernetes.change.Risk;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the risks of a change of the plan, on any target. */
public final class SpecRisks {
  private static final int MAX_NAMES = 10;
  private final ClusterPlan deployed;
  private final ClusterPlan next;
  private final List<Risk> risks = new ArrayList<>();

  private SpecRisks(ClusterPlan deployed, ClusterPlan next) {
    this.deployed = deployed;
    this.next = next;
  }

  /** Returns the risks of a change that is only compared with the deployed plan. */
  public static List<Risk> of(ClusterPlan deployed, ClusterPlan next, SpecJson json) {
    return of(
        deployed,
        next,
        new SpecChanges(deployed.spec(), next.spec(), json),
        PlannedChanges.of(deployed, next));
  }

  /**
   * Returns the risks of a change.
   *
   * @param inKafka the changes of topics, settings and users
   */
  public static List<Risk> of(
      ClusterPlan deployed, ClusterPlan next, SpecChanges changes, List<Delta> inKafka) {
    SpecRisks all = new SpecRisks(deployed, next);
    all.addListenerRisks();
    all.addSecurityRisks();
    deployed
        .spec()
        .networkPolicies()
        .ifPresent(
            before ->
                next.spec()
                    .networkPolicies()
                    .ifPresent(after -> all.risks.addAll(NetworkPolicyRisks.of(before, after))));
    List<Delta> options = new ArrayList<>(changes.deltas());
    if (deployed.spec().quorum().getClass() != next.spec().quorum().getClass()) {
      // A migration copies the metadata, and has risks of its own.
      options.removeIf(
          option ->
              option.path().startsWith("quorum.") && !option.path().startsWith("quorum.exposure."));
    }
    if (deployed.spec().security().isPresent() != next.spec().security().isPresent()) {
      // The options of secured(...) come and go with it, also those that the user has not typed.
      options.removeIf(option -> option.path().startsWith("security."));
      all.risks.add(
          new Risk(
              Risk.Kind.INTERRUPTS_CLIENTS,
              "clients may need other credentials, since secured(...) is "
                  + (next.spec().security().isPresent() ? "added" : "left out")));
    }
    all.risks.addAll(DeltaRisks.of(Stream.concat(inKafka.stream(), options.stream()).toList()));
    return all.risks;
  }

  private void add(Risk.Kind kind, String what, List<String> items) {
    if (!items.isEmpty()) {
      risks.add(new Risk(kind, what + ShortList.of(items, MAX_NAMES)));
    }
  }

  private void addListenerRisks() {
    Map<String, ListenerPlan> after = ofClients(next);
    List<String> others = new ArrayList<>();
    List<String> weaker = new ArrayList<>();
    ofClients(deployed)
        .forEach(
            (name, former) -> {
              ListenerPlan listener = after.remove(name);
              if (listener == null) {
                others.add(name + " is removed");
                return;
              }
              if (!authentications(listener).containsAll(authentications(former))
                  || !former.security().protocol().equals(listener.security().protocol())
                  || former.security() instanceof ListenerSecurity.GivenSasl
                      != listener.security() instanceof ListenerSecurity.GivenSasl) {
                others.add(name + " gets another protocol");
              } else if (former.port() != listener.port()
                  || !exposure(deployed, name).equals(exposure(next, name))) {
                others.add(name + " may get other addresses");
              }
              if (isOpen(listener) && !isOpen(former)) {
                weaker.add(name + " loses authentication");
              } else if (isOpen(listener) && listener.opensOutside() && !former.opensOutside()) {
                weaker.add(name + " is opened to the outside without authentication");
              }
              if (former.security().encrypts() && !listener.security().encrypts()) {
                weaker.add(name + " loses encryption");
              }
            });
    after.values().stream()
        .filter(listener -> listener.opensOutside() && isOpen(listener))
        .forEach(
            listener ->
                weaker.add(listener.name() + " is opened to the outside without authentication"));
    add(Risk.Kind.INTERRUPTS_CLIENTS, "", others.stream().map(text -> "listener " + text).toList());
    add(Risk.Kind.WEAKENS_SECURITY, "", weaker.stream().map(text -> "listener " + text).toList());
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

  private static boolean isOpen(ListenerPlan listener) {
    return listener.security().accepts(Authentication.NONE);
  }

  private static Optional<ExposureSpec> exposure(ClusterPlan plan, String listener) {
    return plan.spec().listeners().stream()
        .filter(one -> one.name().equals(listener))
        .map(ListenerSpec::exposure)
        .findFirst();
  }

  private void addSecurityRisks() {
    if (deployed.spec().mesh().isPresent() && next.spec().mesh().isEmpty()) {
      risks.add(new Risk(Risk.Kind.WEAKENS_SECURITY, "the cluster leaves its mesh"));
    } else if (next.spec().mesh().isPresent()
        && !next.spec()
            .mesh()
            .map(MeshSpec::kind)
            .equals(deployed.spec().mesh().map(MeshSpec::kind))) {
      risks.add(
          new Risk(Risk.Kind.INTERRUPTS_CLIENTS, "the mesh denies clients that aren't allowed"));
    }
    add(
        Risk.Kind.INTERRUPTS_CLIENTS,
        "ServiceAccounts are no longer allowed: ",
        deployed.spec().clients().stream()
            .filter(client -> !next.spec().clients().contains(client))
            .map(Object::toString)
            .toList());
    if (deployed.spec().networkPolicies().isPresent()
        != next.spec().networkPolicies().isPresent()) {
      risks.add(
          next.spec().networkPolicies().isPresent()
              ? new Risk(
                  Risk.Kind.INTERRUPTS_CLIENTS, "NetworkPolicies deny clients that aren't allowed")
              : new Risk(
                  Risk.Kind.WEAKENS_SECURITY,
                  "networkPolicies(...) is left out: every pod can connect"));
    }
    if (deployed.spec().security().isPresent() && next.spec().security().isEmpty()) {
      risks.add(
          new Risk(
              Risk.Kind.WEAKENS_SECURITY,
              "secured(...) is left out: TLS, authentication and all permissions are removed"));
    }
  }
}
