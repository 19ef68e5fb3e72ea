package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.internal.user.PlannedUsers;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.kubernetes.internal.call.write.Acceptance;
import dev.slipway.kubernetes.internal.call.write.Effect;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The acceptance of one stage of a deployment without an approval: the changes in Kafka that end at
 * the values of its plan.
 */
final class SpecifiedChanges implements Acceptance {

  private final ClusterPlan plan;
  private final Map<String, TopicPlan> topics;
  private final Map<String, String> settings;
  private final Set<AclPlan> acls;

  /**
   * Creates the acceptance.
   *
   * @param settings the settings in the planned files of the brokers
   */
  SpecifiedChanges(ClusterPlan plan, Map<String, String> settings) {
    this.plan = plan;
    this.topics = plan.topics().stream().collect(Collectors.toMap(TopicPlan::name, topic -> topic));
    this.settings = settings;
    this.acls = PlannedUsers.aclsInKafka(plan);
  }

  @Override
  public boolean covers(Effect effect) {
    return effect instanceof Effect.Value value && isPlanned(value.delta());
  }

  private boolean isPlanned(Delta change) {
    Subject subject = change.subject();
    if (subject instanceof Subject.Acl entry) {
      return acls.contains(entry.acl()) == change.after().isPresent();
    }
    if (subject instanceof Subject.Password) {
      return PlannedUsers.of(plan).stream()
          .noneMatch(user ->
              subject.name().equals("User:" + user.name())
                  && user.authentications().contains(Authentication.SCRAM_SHA_512));
    }
    if (subject instanceof Subject.Settings) {
      // Without its dynamic value, a broker has that of its file.
      return change.after().isEmpty() || endsAt(change, settings.get(change.path()));
    }
    TopicPlan topic = topics.get(subject.name());
    return topic != null
        && switch (change.path()) {
          case Subject.Topic.WHOLE -> false;
          case Subject.Topic.PARTITIONS -> endsAt(change, Integer.toString(topic.partitions()));
          case Subject.Topic.REPLICAS -> endsAt(change, Integer.toString(topic.replicas()));
          default -> endsAt(change, topic.settings().get(change.path()));
        };
  }

  private static boolean endsAt(Delta change, @Nullable String planned) {
    return planned == null
        ? change.after().isEmpty()
        : change
            .after()
            .filter(value -> SettingValues.areSame(change.path(), value, planned))
            .isPresent();
  }
}
