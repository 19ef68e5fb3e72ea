package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.user.PlannedUsers;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.core.plan.AclPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.kubernetes.internal.detail.ResourceRef;
import dev.slipway.kubernetes.internal.session.ClusterClaims;
import dev.slipway.kubernetes.internal.write.Acceptance;
import dev.slipway.kubernetes.internal.write.Effect;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The acceptance of one stage of a deployment without an approval: the changes that end at the
 * values of its plan.
 */
final class SpecifiedChanges implements Acceptance {

  private final ClusterPlan plan;
  private final Map<String, TopicPlan> topics;
  private final Map<String, String> settings;
  private final Set<AclPlan> acls;
  private final Set<ResourceRef> leftovers;
  private final boolean removesBrokers;
  private final boolean finalizes;

  /**
   * Creates the acceptance.
   *
   * @param settings the settings in the planned files of the brokers
   * @param leftovers the objects that the stage deletes
   * @param removesBrokers whether replicas have to leave removed brokers
   * @param finalizes whether the caller has asked to finalize an upgrade
   */
  SpecifiedChanges(
      ClusterPlan plan,
      Map<String, String> settings,
      Set<ResourceRef> leftovers,
      boolean removesBrokers,
      boolean finalizes) {
    this.plan = plan;
    this.topics = plan.topics().stream().collect(Collectors.toMap(TopicPlan::name, topic -> topic));
    this.settings = settings;
    this.acls = PlannedUsers.aclsInKafka(plan);
    this.leftovers = leftovers;
    this.removesBrokers = removesBrokers;
    this.finalizes = finalizes;
  }

  @Override
  public boolean covers(Effect effect) {
    if (effect instanceof Effect.Deletion deletion) {
      return !Acceptance.holdsData(deletion.object())
          || leftovers.contains(ResourceRef.of(deletion.object()))
          || (MigrationSpec.phaseOf(plan.spec())
                  .equals(Optional.of(MigrationSpec.Phase.CONTROLLER_REMOVAL))
              && ClusterClaims.isOfControllers(plan.spec(), deletion.object()));
    }
    if (effect instanceof Effect.Expansion expansion) {
      return ClusterClaims.isOfNodes(plan.spec(), (PersistentVolumeClaim) expansion.claim());
    }
    if (effect instanceof Effect.Value value) {
      return isPlanned(value.delta());
    }
    return switch (((Effect.Operation) effect).kind()) {
      case FEATURES -> finalizes;
      case ZNODES -> plan.spec().migration().isPresent();
      default -> false;
    };
  }

  private boolean isPlanned(Delta change) {
    Subject subject = change.subject();
    if (subject instanceof Subject.Acl entry) {
      return acls.contains(entry.acl()) == change.after().isPresent();
    }
    if (subject instanceof Subject.Password) {
      return PlannedUsers.of(plan).stream()
          .noneMatch(
              user ->
                  subject.name().equals("User:" + user.name())
                      && user.authentications().contains(Authentication.SCRAM_SHA_512));
    }
    if (subject instanceof Subject.Settings) {
      // Without its dynamic value, a broker has that of its file.
      return change.after().isEmpty() || endsAt(change, settings.get(change.path()));
    }
    if (change.path().equals(Subject.Topic.REPLICAS) && removesBrokers) {
      return true;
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
