package dev.slipway.kubernetes.internal.step.setting;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.change.TopicRequests;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.RequestRefusedException;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.StateStore;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.TopicSetting;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The changes of topics and dynamic settings that the running brokers can make while a deployment
 * waits for something else. They are often the remedy: a shorter retention for a full disk, or more
 * fetchers for a slow follower.
 *
 * <p>No replica moves, and no {@code min.insync.replicas} rises, since both need all brokers. No
 * setting of a topic is deleted, since the brokers may not have their new default yet. The
 * specification isn't stored yet, so each setting is recorded first: a later deployment that lacks
 * it deletes it.
 *
 * @param deployed the plan of the running brokers
 */
public record EarlyChanges(
    ClusterPlan deployed, ClusterAdmin admin, StateStore annotations, ProgressTracker tracker) {
  private static final Pattern CLEANUP =
      Pattern.compile("(log\\.)?(retention\\..*|cleanup\\.policy)");
  private static final String MINIMUM = "min.insync.replicas";

  /** Sets the live settings of these files, then changes the topics of a plan. */
  public void apply(Map<String, String> files, ClusterPlan plan) {
    DynamicBrokerConfigs configs = new DynamicBrokerConfigs(deployed, admin, tracker);
    Map<String, Optional<String>> others =
        new TreeMap<>(
            configs.others(new KeptSettings(admin, annotations.admission()).ofBrokers(files)));
    TopicComparison topics =
        TopicComparison.of(Optional.of(deployed.spec()), plan, plan.topics(), admin, annotations);
    String policy = "log." + TopicProtection.POLICY;
    if (!configs.others(Map.of(policy, files.getOrDefault(policy, "delete"))).isEmpty()
        || topics.deltas().stream()
            .anyMatch(delta ->
                delta.path().equals(TopicProtection.POLICY)
                    && !delta.before().equals(delta.after()))) {
      // One specification's retention with the other's policy could delete what both keep.
      others.keySet().removeIf(CLEANUP.asMatchPredicate());
      topics = topics.only(delta -> !CLEANUP.matcher(delta.path()).matches());
    }
    applySettings(configs, files, others);
    applyTopics(
        topics.only(delta ->
            delta.after().isPresent()
                && !delta.path().equals(Subject.Topic.REPLICAS)
                && !mayRaiseMinimum(delta)));
    annotations.write(StateField.REQUESTED, annotations.admission().unappliedChanges());
  }

  private void applySettings(
      DynamicBrokerConfigs configs,
      Map<String, String> files,
      Map<String, Optional<String>> others) {
    others
        .entrySet()
        .removeIf(setting ->
            mayRaiseMinimum(
                Delta.of(
                    new Subject.Settings(),
                    setting.getKey(),
                    setting.getValue().orElse(null),
                    files.get(setting.getKey()))));
    annotations.add(StateField.REMOVED_SETTINGS, others.keySet());
    for (String name : others.keySet()) {
      attempt(
          name,
          () -> configs.set(Map.of(name, Objects.requireNonNull(files.get(name))), timeout()));
    }
  }

  /** Changes settings first, since new partitions may have to wait for their leaders. */
  private void applyTopics(TopicComparison topics) {
    TopicRequests requests = topics.requests();
    Set<TopicSetting> recorded = TopicProtection.keys(requests.settings());
    requests.created().stream().flatMap(TopicSettings::configured).forEach(recorded::add);
    annotations.add(StateField.TOPIC_SETTINGS, recorded);
    Predicate<Delta> addsPartitions =
        delta -> Set.of(Subject.Topic.WHOLE, Subject.Topic.PARTITIONS).contains(delta.path());
    attempt("settings of topics", topics.only(addsPartitions.negate()));
    attempt("topics and partitions", topics.only(addsPartitions));
  }

  private void attempt(String what, TopicComparison topics) {
    if (!topics.deltas().isEmpty()) {
      attempt(what, () -> topics.apply(admin, timeout()));
    }
  }

  private static boolean mayRaiseMinimum(Delta delta) {
    return delta.path().equals(MINIMUM)
        && SettingValues.limit(delta.after(), Long.MAX_VALUE)
            > SettingValues.limit(delta.before(), 0);
  }

  /** Returns the limit of a change. The rest of the deployment may be what repairs the cluster. */
  private Duration timeout() {
    return tracker.left().dividedBy(4);
  }

  /** Makes a change. After a refusal the others are still tried, but not after a time-out. */
  private void attempt(String what, Runnable change) {
    try {
      change.run();
      tracker.report("settings", "changed " + what + " through the running brokers");
    } catch (RequestRefusedException e) {
      tracker.report(
          "settings",
          "the change of "
              + what
              + " is tried again later. Kafka has refused it: "
              + e.getMessage());
    }
  }
}
