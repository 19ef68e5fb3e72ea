package dev.slipway.kubernetes.internal.step.preflight;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.version.StoredSettings;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.core.problem.MissingProviderException;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.SkippedEntities;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the stored settings before an upgrade, and passes them to {@link StoredSettingsCheck}. */
public record UpgradePreflight(
    String cluster, KafkaUpgrade upgrade, SkippedEntities warnings, ProgressTracker tracker) {

  /**
   * Checks a deployment, if it gives a broker a later version.
   *
   * @param running the plan that was deployed last
   */
  public static void run(
      TargetContext target, ProgressTracker tracker, Difference difference, ClusterPlan running) {
    if (!difference.changesImage()) {
      return;
    }
    ClusterPlan next = difference.rendered().plan();
    Optional<KafkaUpgrade> upgrade =
        KafkaUpgrade.of(versions(difference, running), KafkaUpgrade.versionOf(next));
    if (upgrade.isPresent()) {
      try (KubernetesAccess access = new KubernetesAccess(target, running)) {
        new UpgradePreflight(next.name(), upgrade.get(), target.skipped(), tracker)
            .run(
                Difference.serves(running, difference::isReady),
                access::admin,
                running.topics().stream()
                    .collect(Collectors.toMap(TopicPlan::name, TopicPlan::settings)));
      }
    }
  }

  /**
   * Refuses the upgrade if the new version can't work with the stored settings, or if a cluster
   * that serves doesn't report them.
   *
   * @param serves whether a broker and the majority of the quorum are ready
   * @param admin opens a client, which this method closes
   * @param specified the settings of each topic in the specification that was deployed last
   */
  public void run(
      boolean serves, Supplier<ClusterAdmin> admin, Map<String, Map<String, String>> specified) {
    if (!serves) {
      // The new image may be the repair.
      warnUnchecked("the cluster doesn't serve");
      return;
    }
    read(admin)
        .map(stored -> new StoredSettingsCheck(upgrade, stored, specified))
        .ifPresent(check -> {
          check.require(cluster);
          check
              .warning()
              .ifPresent(warning -> warn(warning, "correct or delete them with kafka-configs.sh"));
        });
  }

  /**
   * Runs a check for a diff, and returns the part that it can't read. The account of a reviewer may
   * not reach the brokers.
   */
  public static Optional<NotCompared> forDiff(Runnable check) {
    try {
      check.run();
      return Optional.empty();
    } catch (NotReadyException unread) {
      if (unread.code() != FailureCode.TIMED_OUT) {
        throw unread;
      }
      return Optional.of(
          NotCompared.of(
              NotCompared.Kind.STORED_SETTINGS,
              NotCompared.Obstacle.FAILED_REQUEST,
              String.valueOf(unread.getMessage()).lines().findFirst().orElse("")));
    }
  }

  private static List<String> versions(Difference difference, ClusterPlan running) {
    String container = difference.plannedBrokerContainer().getName();
    Map<String, Pod> pods = difference.pods();
    return PodNames.nodes(difference.rendered().plan(), NodeRole.BROKER).stream()
        .flatMap(name -> Stream.ofNullable(pods.get(name)))
        .map(pod ->
            KafkaUpgrade.versionOf(pod, container).orElseGet(() -> KafkaUpgrade.versionOf(running)))
        .toList();
  }

  private Optional<StoredSettings> read(Supplier<ClusterAdmin> admin) {
    try (ClusterAdmin opened = admin.get()) {
      return Optional.of(opened.storedSettings());
    } catch (MissingProviderException e) {
      // Only a diff gets here. A deployment needs that library.
      warnUnchecked("slipway-verify isn't on the class path");
    } catch (KafkaRequestException e) {
      NotReadyException unread =
          new NotReadyException(
              FailureCode.TIMED_OUT,
              "Cluster '%s' can't be upgraded to Kafka %s until its stored settings are checked: %s; nothing was changed\n  fix: repeat the call. If only one topic fails, check its settings with kafka-configs.sh, since an upgraded broker can't describe invalid ones"
                  .formatted(cluster, upgrade.to(), e.getMessage()),
              List.of());
      // A refusal isn't final here, since another broker may respond.
      unread.addSuppressed(e);
      throw unread;
    }
    return Optional.empty();
  }

  private void warnUnchecked(String reason) {
    warn(
        "The settings of topics and brokers are not checked against Kafka %s, since %s."
            .formatted(upgrade.to(), reason),
        "if you can, upgrade while the cluster serves, with slipway-verify on the class path");
  }

  private void warn(String finding, String fix) {
    warnings.addAll(
        List.of(
            new Problem(
                ProblemCode.PART_SKIPPED,
                Severity.WARNING,
                "kafka.version",
                upgrade.to(),
                finding,
                fix)),
        tracker);
  }
}
