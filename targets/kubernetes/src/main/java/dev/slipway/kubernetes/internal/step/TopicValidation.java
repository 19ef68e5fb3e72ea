package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.admin.ClusterAdmin.TopicRefusal;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.change.TopicRequests;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.problem.RequestRefusedException;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import java.util.List;

/**
 * Lets Kafka validate changed topics before their specification is stored. A stored topic that
 * Kafka refuses would fail each later deployment.
 */
public final class TopicValidation {
  private static final int MAX_NAMED = 30;

  private TopicValidation() {}

  /** Checks whether the running brokers judge topics as the planned ones will. */
  static boolean isConclusive(ClusterPlan running, Difference difference) {
    boolean isUnfinished =
        difference
            .observed()
            .state(running.name())
            .filter(state -> state.read(StateField.UNFINISHED).isPresent())
            .isPresent();
    return SettingValues.deltas(
                new Subject.Settings(),
                running.spec().kafka().settings(),
                difference.rendered().plan().spec().kafka().settings())
            .isEmpty()
        && !difference.changesImage()
        && (!isUnfinished || difference.outdated().isEmpty());
  }

  /** Returns the refusals that would remain when all planned brokers run. */
  static List<TopicRefusal> refusals(TopicRequests requests, ClusterAdmin admin) {
    // With ZooKeeper, Kafka checks nothing else of a topic for which too few brokers run.
    int running = admin.racks().size();
    List<TopicPlan> fitting =
        requests.created().stream()
            .map(topic ->
                new TopicPlan(
                    topic.name(),
                    topic.partitions(),
                    Math.min(running, topic.replicas()),
                    topic.replicasAsked(),
                    topic.settings()))
            .toList();
    return admin.validateTopics(fitting, requests.partitions(), requests.settings()).stream()
        // A policy may refuse only the lower number of replicas.
        .filter(refusal ->
            fitting.equals(requests.created()) || !refusal.reason().startsWith("PolicyViolation"))
        .filter(refusal -> !refusal.isTemporary())
        .toList();
  }

  /** Returns all refusals of some requests. Kafka can't validate a reassignment. */
  public static List<TopicRefusal> validate(TopicRequests requests, ClusterAdmin admin) {
    return admin.validateTopics(requests.created(), requests.partitions(), requests.settings());
  }

  /** Throws if Kafka refuses a topic. The failure is retryable if all refusals are temporary. */
  public static void requireNone(String cluster, List<TopicRefusal> refusals) {
    if (refusals.isEmpty()) {
      return;
    }
    String reasons =
        ShortList.lines(
            "\n  - ",
            refusals.stream().map(refusal -> refusal.topic() + ": " + refusal.reason()).toList(),
            MAX_NAMED);
    String message =
        "Cluster '"
            + cluster
            + "': Kafka refuses topics; nothing was changed"
            + reasons
            + "\n  fix: ";
    if (refusals.stream().allMatch(TopicRefusal::isTemporary)) {
      throw new NotReadyException(
          FailureCode.NODES_NOT_READY,
          message + "repeat the call when all brokers are ready and no partition moves",
          List.of());
    }
    throw new NotReadyException(
        FailureCode.KAFKA_REFUSED,
        message
            + "correct these topics; if they need other settings of the brokers, deploy the broker settings first",
        List.of(),
        new RequestRefusedException(reasons.strip()));
  }
}
