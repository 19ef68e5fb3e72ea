package dev.slipway.strimzi.internal.deploying;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.internal.admin.Retentions;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.internal.settings.ProtocolSetting;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.call.changeset.PlannedChanges;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import dev.slipway.kubernetes.internal.change.risk.RiskContext;
import dev.slipway.kubernetes.internal.engine.review.DeltaRisks;
import dev.slipway.kubernetes.internal.engine.review.SpecChanges;
import dev.slipway.kubernetes.internal.engine.review.SpecRisks;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Resource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Rates a deployment by the settings and ACLs that the resources have, and by the two
 * specifications for everything else.
 *
 * @param deployed the plan of the stored specification
 */
record LiveRisks(ManualChanges changes, Optional<ClusterPlan> deployed) {

  private ResourceDifference difference() {
    return changes.difference();
  }

  /** Returns the changes of topics, settings and ACLs. */
  List<Delta> deltas() {
    List<Delta> planned =
        deployed.map(before -> PlannedChanges.of(before, difference().plan())).orElse(List.of());
    Set<String> ofBrokers = new HashSet<>(changes.brokers().before().keySet());
    ofBrokers.addAll(changes.brokers().after().keySet());
    Set<Subject> topics =
        changes.topics().stream().map(ConfigChange::subject).collect(Collectors.toSet());
    Set<String> users = users().map(Resource::name).collect(Collectors.toSet());
    List<Delta> deltas = new ArrayList<>(planned);
    deltas.removeIf(delta -> {
      if (delta.subject() instanceof Subject.Acl entry) {
        // Anonymous clients have no KafkaUser. Without security, they had every permission.
        return users.contains(entry.acl().user())
            || deployed.flatMap(before -> before.spec().security()).isEmpty();
      }
      return delta.subject() instanceof Subject.Settings
          ? ofBrokers.contains(delta.path())
          : topics.contains(delta.subject()) && !delta.path().equals(Subject.Topic.REPLICAS);
    });
    changes.topics().forEach(topic -> deltas.addAll(ofTopic(topic)));
    deltas.addAll(ofBrokers(planned));
    if (difference().plan().spec().security().isPresent()) {
      deltas.addAll(Delta.ofAcls(acls(existingUsers()), acls(resultingUsers())));
    }
    return deltas;
  }

  private Stream<Resource> users() {
    return Stream.concat(existingUsers().stream(), difference().rendered(Kind.USER).stream());
  }

  /** Returns the users after the deployment. One that isn't applied keeps the rules of others. */
  private List<Resource> resultingUsers() {
    Set<Resource> changed = Set.copyOf(difference().changed(Kind.USER));
    return difference().rendered(Kind.USER).stream()
        .map(user -> changed.contains(user) ? user : difference().existing(user).orElse(user))
        .toList();
  }

  private List<Resource> existingUsers() {
    return difference().observed().of(Kind.USER).stream()
        .filter(user -> user.isManagedFor(difference().plan().name()))
        .toList();
  }

  private static Set<AclPlan> acls(List<Resource> users) {
    return users.stream()
        .flatMap(user -> AclChange.acls(user).stream())
        .collect(Collectors.toSet());
  }

  private static List<Delta> ofTopic(ConfigChange topic) {
    List<Delta> deltas =
        new ArrayList<>(SettingValues.deltas(topic.subject(), topic.before(), topic.after()));
    int before = topic.present().json().at("/spec/partitions").asInt();
    int after = topic.desired().json().at("/spec/partitions").asInt();
    if (before < after) {
      deltas.add(Delta.of(topic.subject(), Subject.Topic.PARTITIONS, before, after));
    }
    return deltas;
  }

  /** Leaves out the defaults that only follow the number of brokers. */
  private List<Delta> ofBrokers(List<Delta> planned) {
    ConfigChange brokers = changes.brokers();
    Set<String> names = new HashSet<>(Retentions.OF_BROKERS);
    names.addAll(brokers.present().foreignFields());
    names.addAll(difference().plan().spec().kafka().settings().keySet());
    planned.stream()
        .filter(delta -> delta.subject() instanceof Subject.Settings)
        .forEach(delta -> names.add(delta.path()));
    return SettingValues.deltas(brokers.subject(), brokers.before(), brokers.after()).stream()
        .filter(delta -> names.contains(delta.path()))
        .toList();
  }

  List<ChangeRisk> risks(SpecJson json) {
    List<Delta> rated = new ArrayList<>(deltas());
    // The plans lack the defaults that stay, so retentions are rated by their effective values.
    rated.removeIf(delta ->
        delta.subject() instanceof Subject.Settings
            ? Retentions.OF_BROKERS.contains(delta.path())
            : Retentions.settingOf(delta.subject(), delta.path()).isPresent());
    changes
        .configs()
        .flatMap(change ->
            Retentions.OF_TOPICS.stream()
                .filter(change::changes)
                .map(name -> change.effective(name, changes.brokers())))
        .filter(Retentions::deletesRecords)
        .forEach(rated::add);
    ClusterPlan next = difference().plan();
    List<ChangeRisk> risks =
        new ArrayList<>(
            deployed
                .map(before ->
                    SpecRisks.of(
                        before,
                        next,
                        new SpecChanges(before.spec(), next.spec(), json),
                        rated,
                        RiskContext.of(before, next)))
                .orElseGet(() -> DeltaRisks.of(rated, RiskContext.UNKNOWN)));
    Optional<BrokerProtocol> planned = ProtocolSetting.effective(next.spec().kafka());
    Optional<BrokerProtocol> present =
        difference().observed().kafkaVersion().flatMap(BrokerProtocol::of);
    if (planned.isPresent() && present.isPresent() && present.get().compareTo(planned.get()) < 0) {
      Delta version =
          Delta.of(new Subject.Options(), "kafka.version", present.get(), planned.get());
      risks.add(
          ChangeRisk.ofDeltas(RiskCode.FINALIZED_BY_OPERATOR, List.of(version), planned.get()));
    }
    risks.addAll(ofRestoredAcls(rated));
    risks.addAll(new BrokerRestart(difference()).risks());
    return risks;
  }

  /** Rates the ALLOW ACLs that the stored specification has, and the resources have lost. */
  private List<ChangeRisk> ofRestoredAcls(List<Delta> deltas) {
    Set<AclPlan> stored =
        deployed.stream()
            .flatMap(plan -> UserPlan.of(plan.spec(), plan.listeners()).stream())
            .flatMap(user ->
                user.acls().stream()
                    .filter(acl -> !acl.isDenied())
                    .map(acl ->
                        new AclPlan(
                            user.name(),
                            acl.resource(),
                            acl.name(),
                            acl.isPrefix(),
                            acl.operation(),
                            false,
                            acl.host())))
            .collect(Collectors.toSet());
    return ChangeRisk.ofRestoredAcls(deltas, stored::contains);
  }
}
