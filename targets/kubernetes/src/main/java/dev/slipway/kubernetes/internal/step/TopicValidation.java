package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.core.probe.BrokersUnavailableException;
import dev.slipway.core.probe.ClusterAdmin;
import dev.slipway.core.probe.ClusterAdmin.TopicRefusal;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.problem.RequestRefusedException;
import dev.slipway.kubernetes.internal.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.difference.Difference;
import dev.slipway.kubernetes.internal.observe.DeployedSpec;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations.AnnotationKey;
import dev.slipway.kubernetes.internal.setting.TopicSettings;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Lets Kafka validate changed topics before their specification is stored. A stored topic that
 * Kafka refuses would fail each later deployment.
 */
public final class TopicValidation {
  private static final int MAX_NAMED = 30;

  private TopicValidation() {}

  /** Checks whether the running brokers judge topics as the planned ones will. */
  public static boolean isConclusive(ClusterPlan running, Difference difference) {
    boolean isUnfinished =
        DeployedSpec.owner(running.name(), difference.observed().all(ConfigMap.class))
            .filter(state -> !AnnotationKey.UNFINISHED.of(state).isEmpty())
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
  public static List<TopicRefusal> refusals(
      List<TopicPlan> topics, List<Delta> changes, ClusterAdmin admin) {
    if (changes.isEmpty()) {
      return List.of();
    }
    // With ZooKeeper, Kafka checks nothing else of a topic for which too few brokers run.
    int running = admin.replicas().racks().size();
    List<TopicPlan> fitting =
        topics.stream()
            .map(
                topic ->
                    new TopicPlan(
                        topic.name(),
                        topic.partitions(),
                        Math.min(running, topic.replicas()),
                        topic.replicasAsked(),
                        topic.settings()))
            .toList();
    return validate(fitting, changes, admin).stream()
        // A policy may refuse only the lower number of replicas.
        .filter(
            refusal -> fitting.equals(topics) || !refusal.reason().startsWith("PolicyViolation"))
        .filter(refusal -> !refusal.isTemporary())
        .toList();
  }

  /** Returns all refusals of the changes of these topics. */
  public static List<TopicRefusal> validate(
      List<TopicPlan> topics, List<Delta> changes, ClusterAdmin admin) {
    Set<String> created = new HashSet<>();
    Map<String, Integer> partitions = new TreeMap<>();
    Map<String, Map<String, Optional<String>>> settings = new TreeMap<>();
    for (Delta change : changes) {
      String topic = change.subject().name();
      switch (change.path()) {
        case Subject.Topic.WHOLE -> created.add(topic);
        case Subject.Topic.PARTITIONS ->
            partitions.put(topic, Integer.valueOf(change.after().orElseThrow()));
        // Kafka can't validate a reassignment.
        case Subject.Topic.REPLICAS -> {}
        default ->
            settings
                .computeIfAbsent(topic, first -> new TreeMap<>())
                .put(change.path(), change.after());
      }
    }
    return admin.validateTopics(
        topics.stream().filter(topic -> created.contains(topic.name())).toList(),
        partitions,
        settings);
  }

  /**
   * Validates the topics of a deployment.
   *
   * @param isRequired whether topics may change only if the running brokers accept them. Otherwise
   *     the deployment may be what repairs or prepares the brokers.
   */
  public static void run(Rollout rollout, boolean isRequired) {
    Optional<ClusterPlan> deployed = rollout.serving(pod -> true);
    if (deployed.isEmpty()) {
      return;
    }
    ClusterPlan running = deployed.get();
    Set<TopicSpec> stored = new HashSet<>(running.spec().kafka().topics());
    Set<String> names =
        rollout.plan().spec().kafka().topics().stream()
            .filter(topic -> !stored.contains(topic))
            .map(TopicSpec::name)
            .collect(Collectors.toSet());
    if (names.isEmpty()
        || !(isRequired
            || (rollout.serving().isPresent() && isConclusive(running, rollout.difference())))) {
      return;
    }
    DeployContext context = rollout.context();
    List<TopicPlan> changed =
        rollout.plan().topics().stream().filter(topic -> names.contains(topic.name())).toList();
    context
        .requests()
        .run(
            () -> {
              try (KubernetesAccess access = new KubernetesAccess(context.target(), running);
                  ClusterAdmin admin = access.admin()) {
                List<Delta> deltas =
                    TopicSettings.compare(
                            running.spec(),
                            rollout.plan(),
                            changed,
                            admin,
                            new DeploymentAnnotations(context.target(), running))
                        .deltas();
                requireNone(running.name(), refusals(changed, deltas, admin));
              } catch (BrokersUnavailableException e) {
                if (isRequired) {
                  throw e;
                }
                context
                    .tracker()
                    .warn("topics", "Kafka can't validate the topics: " + e.getMessage());
              }
            });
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
