package dev.slipway.backup;

import dev.slipway.backup.ClusterSnapshot.Acl;
import dev.slipway.backup.ClusterSnapshot.Topic;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.internal.write.KafkaWrite;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The changes that follow from a backup. A restore accepts no others. */
final class RestoredChanges {

  private final ClusterSnapshot snapshot;
  private final Map<String, Topic> topics;
  private final Set<AclPlan> acls;
  private final Function<String, Optional<Map<String, String>>> formerSettings;

  /**
   * Creates the changes of one restore.
   *
   * @param acls the ACLs of the backup that this cluster gets
   * @param formerSettings returns the settings that a topic gets back; empty if the restore creates
   *     it
   */
  RestoredChanges(
      ClusterSnapshot snapshot,
      List<Acl> acls,
      Function<String, Optional<Map<String, String>>> formerSettings) {
    this.snapshot = snapshot;
    this.topics = snapshot.topics().stream().collect(Collectors.toMap(Topic::name, topic -> topic));
    this.acls = acls.stream().map(RestoredChanges::plan).collect(Collectors.toSet());
    this.formerSettings = formerSettings;
  }

  private static AclPlan plan(Acl acl) {
    return new AclPlan(
        acl.principal().replaceFirst("^User:", ""),
        acl.resource(),
        acl.name(),
        acl.pattern().equals("PREFIXED"),
        acl.operation(),
        acl.permission().equals("DENY"),
        acl.host());
  }

  /** Returns the kinds of requests without values that the backup needs. */
  Set<KafkaWrite.Kind> requests() {
    Set<KafkaWrite.Kind> kinds = EnumSet.noneOf(KafkaWrite.Kind.class);
    if (!snapshot.offsets().isEmpty()) {
      kinds.add(KafkaWrite.Kind.GROUP_OFFSETS);
    }
    if (!snapshot.resourceSettings().isEmpty()) {
      kinds.add(KafkaWrite.Kind.CLIENT_SETTINGS);
    }
    return kinds;
  }

  /** Checks whether a change with a risk, or a deletion, follows from the backup. */
  boolean contains(Delta delta) {
    Subject subject = delta.subject();
    Optional<String> after = delta.after();
    if (subject instanceof Subject.Acl entry) {
      return after.isPresent() && acls.contains(entry.acl());
    }
    if (subject instanceof Subject.Settings) {
      return after.isPresent() && has(snapshot.brokerSettings(), delta);
    }
    if (!(subject instanceof Subject.Topic)) {
      return false;
    }
    if (delta.path().equals(Subject.Topic.WHOLE)) {
      return subject.name().equals(TopicRestorer.RESTORE_MARKER + snapshot.id());
    }
    Topic topic = topics.get(subject.name());
    return topic != null && isOfTopic(topic, delta);
  }

  private boolean isOfTopic(Topic topic, Delta delta) {
    if (delta.path().equals(Subject.Topic.PARTITIONS)) {
      return isAtMost(delta, topic.partitions().size());
    }
    boolean isReplaced = TopicSettingRules.KEEPING.containsKey(delta.path());
    if (isReplaced && has(TopicSettingRules.KEEPING, delta)) {
      return true;
    }
    Optional<Map<String, String>> former = formerSettings.apply(topic.name());
    if (former.isPresent()) {
      return isReplaced && has(former.get(), delta);
    }
    if (delta.after().isEmpty()) {
      // The backup has no value for the temporary one, or the cluster rejects that value.
      return isReplaced;
    }
    String minimum = topic.settings().get(TopicSettingRules.MINIMUM);
    // A cluster with fewer brokers gets a lower minimum.
    return (minimum != null && delta.path().equals(TopicSettingRules.MINIMUM))
        ? isAtMost(delta, Integer.parseInt(minimum))
        : has(topic.settings(), delta);
  }

  /** Checks whether a change leads to the value in these settings, or to none if they have none. */
  private static boolean has(Map<String, String> settings, Delta delta) {
    return delta.after().equals(Optional.ofNullable(settings.get(delta.path())));
  }

  private static boolean isAtMost(Delta delta, int max) {
    return delta.after().filter(number -> Integer.parseInt(number) <= max).isPresent();
  }
}
