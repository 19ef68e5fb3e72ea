package dev.slipway.kubernetes.internal.review;

import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.MeshSpec;
import dev.slipway.core.plan.AclPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.internal.json.JsonLeaves;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the risks that follow from two plans alone, on any target. */
public final class SpecRisks {
  private static final int MOST_NAMES = 10;
  private static final Pattern RETENTION =
      Pattern.compile(
          "(log\\.)?retention\\.(ms|minutes|hours|bytes)|offsets\\.retention\\.minutes");
  private static final Pattern POLICY = Pattern.compile("(log\\.)?cleanup\\.policy");

  private final ClusterPlan deployed;
  private final ClusterPlan next;
  private final List<Risk> risks = new ArrayList<>();

  private SpecRisks(ClusterPlan deployed, ClusterPlan next) {
    this.deployed = deployed;
    this.next = next;
  }

  /**
   * Returns the risks of a change.
   *
   * @param partitions the numbers of partitions that were read from Kafka, by topic
   */
  public static List<Risk> of(
      ClusterPlan deployed, ClusterPlan next, Map<String, Integer> partitions) {
    SpecRisks all = new SpecRisks(deployed, next);
    all.topics(partitions);
    all.listeners();
    all.security();
    return all.risks;
  }

  private void add(Risk.Kind kind, String what, List<String> items) {
    if (!items.isEmpty()) {
      risks.add(new Risk(kind, what + ShortList.of(items, MOST_NAMES)));
    }
  }

  private void topics(Map<String, Integer> partitions) {
    Map<String, TopicPlan> before =
        deployed.topics().stream().collect(Collectors.toMap(TopicPlan::name, topic -> topic));
    List<String> grown = new ArrayList<>();
    List<String> shorter =
        new ArrayList<>(
            keepLess(deployed.spec().kafka().settings(), next.spec().kafka().settings()));
    for (TopicPlan topic : next.topics()) {
      Optional<TopicPlan> former = Optional.ofNullable(before.get(topic.name()));
      Optional<Integer> count =
          Optional.ofNullable(partitions.get(topic.name()))
              .or(() -> former.map(TopicPlan::partitions));
      count
          .filter(present -> present < topic.partitions())
          .ifPresent(
              present ->
                  grown.add(
                      topic.name()
                          + " "
                          + JsonLeaves.change(
                              present.toString(), Integer.toString(topic.partitions()), false)));
      if (count.isPresent()) {
        keepLess(former.map(TopicPlan::settings).orElse(Map.of()), topic.settings())
            .forEach(change -> shorter.add(topic.name() + " " + change));
      }
    }
    add(
        Risk.Kind.IRREVERSIBLE,
        "partitions can't be removed again, and keys go to other ones: ",
        grown);
    add(Risk.Kind.DELETES_DATA, "Kafka may delete records that it keeps now: ", shorter);
  }

  /** Returns the settings of retention that change, unless they certainly keep more. */
  private static List<String> keepLess(Map<String, String> before, Map<String, String> after) {
    return JsonLeaves.differing(before, after).stream()
        .filter(
            key ->
                POLICY.matcher(key).matches()
                    || (RETENTION.matcher(key).matches()
                        && amount(after.get(key), 0) < amount(before.get(key), Long.MAX_VALUE)))
        .map(key -> key + " " + JsonLeaves.change(before.get(key), after.get(key), false))
        .toList();
  }

  private static long amount(@Nullable String value, long unknown) {
    if (value == null || !value.strip().matches("-?\\d{1,18}")) {
      return unknown;
    }
    return value.strip().startsWith("-") ? Long.MAX_VALUE : Long.parseLong(value.strip());
  }

  private void listeners() {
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
    add(Risk.Kind.INTERRUPTS_CLIENTS, "listener ", others);
    add(Risk.Kind.WEAKENS_SECURITY, "listener ", weaker);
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

  private void security() {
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
    if (deployed.spec().security().isEmpty()) {
      return;
    }
    if (next.spec().security().isEmpty()) {
      risks.add(
          new Risk(
              Risk.Kind.WEAKENS_SECURITY,
              "secured(...) is left out: TLS, authentication and all permissions are removed"));
      return;
    }
    AclChanges acls = AclChanges.of(Optional.of(deployed), next);
    add(
        Risk.Kind.WEAKENS_SECURITY,
        "wide permissions are given: ",
        texts(
            acls.added(),
            acl ->
                !acl.isDenied()
                    && (acl.name().equals("*")
                        || acl.user().equals("*")
                        || acl.resource().equals("CLUSTER"))));
    add(
        Risk.Kind.WEAKENS_SECURITY,
        "denials are removed: ",
        texts(acls.removed(), AclPlan::isDenied));
    add(
        Risk.Kind.INTERRUPTS_CLIENTS,
        "permissions are removed: ",
        texts(acls.removed(), acl -> !acl.isDenied()));
    add(
        Risk.Kind.INTERRUPTS_CLIENTS,
        "denials are added: ",
        texts(acls.added(), AclPlan::isDenied));
  }

  private static List<String> texts(List<AclPlan> acls, Predicate<AclPlan> which) {
    return acls.stream()
        .filter(which)
        .map(acl -> acl.user() + " (" + AclChanges.text(acl) + ")")
        .toList();
  }
}
