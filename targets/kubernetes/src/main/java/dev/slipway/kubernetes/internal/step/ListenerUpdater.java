package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.admin.BrokersUnavailableException;
import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.render.DynamicSettings;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.listener.DynamicListeners;
import dev.slipway.kubernetes.internal.step.listener.ListenerMetadata;
import dev.slipway.kubernetes.internal.step.listener.LoadBalancerAwaiter;
import dev.slipway.kubernetes.internal.step.replica.ReplicationThrottle;
import dev.slipway.kubernetes.internal.step.setting.DynamicBrokerConfigs;
import dev.slipway.kubernetes.internal.step.setting.KeptSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Updates running brokers, above all their listeners and the addresses that they advertise to
 * clients.
 */
public final class ListenerUpdater {
  private final TargetContext target;
  private final RequestExecutor requests;
  private final ProgressTracker tracker;

  public ListenerUpdater(TargetContext target, RequestExecutor requests, ProgressTracker tracker) {
    this.target = target;
    this.requests = requests;
    this.tracker = tracker;
  }

  /** Waits until every load balancer has an address. */
  public void awaitAddresses(ClusterPlan plan) {
    requests.run(() -> new LoadBalancerAwaiter(target.client(), tracker).await(plan));
  }

  /**
   * Checks the addresses that brokers get by a restart.
   *
   * @throws NotReadyException if one doesn't lead to its broker in time
   */
  void requireNewAddresses(KubernetesAccess access) {
    try {
      tracker.whenBrokersRespond(
          "advertise",
          () -> {
            changeListeners(access, DynamicListeners::requireNewAddresses);
            return true;
          });
    } catch (BrokersUnavailableException e) {
      throw notUpdated(access, e);
    } catch (KafkaRequestException e) {
      tracker.report(
          "advertise",
          "the new external addresses of the brokers can't be checked: " + e.getMessage());
    }
  }

  /**
   * Fixes the present listeners of running brokers, so that new files don't change them. A later
   * update sets the planned ones.
   */
  void keepCurrentListeners(ClusterPlan plan) {
    try (KubernetesAccess access = new KubernetesAccess(target, plan)) {
      changeListeners(access, DynamicListeners::keepCurrent);
    } catch (KafkaRequestException e) {
      tracker.report(
          "advertise",
          "a broker that restarts now advertises its new addresses unchecked, since the current listeners can't be stored as dynamic configuration: "
              + e.getMessage());
    }
  }

  /**
   * Sets the planned listeners, and returns when clients get the planned addresses.
   *
   * @return whether brokers still have listeners that are missing in the plan
   */
  public boolean update(KubernetesAccess access) {
    AtomicBoolean old = new AtomicBoolean();
    changeListeners(access, live -> old.set(live.advertise()));
    return old.get();
  }

  /** Checks whether running brokers have the planned listeners. Nothing is changed. */
  public boolean areAsPlanned(KubernetesAccess access) {
    AtomicBoolean result = new AtomicBoolean();
    changeListeners(access, live -> result.set(live.areAsPlanned()));
    return result.get();
  }

  /**
   * Returns when every broker advertises the planned addresses at every listener.
   *
   * @return whether brokers still have listeners that the plan does not have
   * @throws NotReadyException if one does not in time
   */
  boolean ensure(KubernetesAccess access) {
    ListenerMetadata metadata = new ListenerMetadata(access, requests);
    AtomicBoolean old = new AtomicBoolean();
    Optional<Map<Integer, String>> differences =
        tracker
            .deadline()
            .poll(
                Duration.ofMillis(200),
                () -> {
                  // Repeated, since a broker that has just started can be missing in the metadata
                  // of others.
                  old.set(updateWhenReady(access));
                  return metadata.differences();
                },
                seen -> seen.filter(Map::isEmpty).isPresent());
    if (differences.filter(Map::isEmpty).isEmpty()) {
      throw new NotReadyException(
          FailureCode.ADDRESS_UNAVAILABLE,
          "Cluster '"
              + access.plan().name()
              + "': brokers don't advertise the planned addresses within "
              + tracker.limit().toSeconds()
              + " s: "
              + differences.map(ListenerUpdater::text).orElse("some brokers don't respond")
              + "\n  fix: check the logs of these brokers, then deploy again",
          List.of());
    }
    return old.get();
  }

  private boolean updateWhenReady(KubernetesAccess access) {
    try {
      return tracker.whenBrokersRespond("advertise", () -> update(access));
    } catch (KafkaRequestException e) {
      throw notUpdated(access, e);
    }
  }

  private static NotReadyException notUpdated(KubernetesAccess access, KafkaRequestException e) {
    return new NotReadyException(
        e.code(),
        "Cluster '"
            + access.plan().name()
            + "': "
            + e.getMessage()
            + "\n  fix: deploy again to continue",
        List.of(),
        e);
  }

  private static String text(Map<Integer, String> differences) {
    return differences.entrySet().stream()
        .map(broker -> "broker " + broker.getKey() + ": " + broker.getValue())
        .collect(Collectors.joining("; "));
  }

  /**
   * Returns the advertised addresses that differ from the plan, by broker id; none unless all
   * brokers respond.
   */
  public Map<Integer, String> addressDrift(Difference difference) {
    if (!difference.brokersAreReady()) {
      return Map.of();
    }
    try (KubernetesAccess access = new KubernetesAccess(target, difference.rendered().plan())) {
      return new ListenerMetadata(access, requests).differences().orElse(Map.of());
    }
  }

  /**
   * Updates the listeners if only addresses have changed. It keeps the listeners, writes the files,
   * then sets the new addresses. All of that uses one admin client, since opening a client takes
   * longer than the requests.
   *
   * @param write applies the files
   */
  public void update(KubernetesAccess access, Runnable write) {
    changeListeners(
        access,
        live -> {
          live.keepCurrent();
          write.run();
          live.advertise();
        });
  }

  /**
   * Waits for the configured time in which former listeners stay open for clients that still use
   * them.
   */
  void keepOld() {
    Duration time = target.options().transition().keepOld();
    if (time.isZero()) {
      return;
    }
    tracker.report("advertise", "old listeners and ports stay open for " + time.toSeconds() + " s");
    requests.run(() -> Deadline.delay(time));
    tracker.beginAnew();
  }

  void closeOld(KubernetesAccess access) {
    try {
      changeListeners(access, DynamicListeners::closeOld);
    } catch (KafkaRequestException e) {
      throw notUpdated(access, e);
    }
  }

  /**
   * Removes the dynamic configuration of brokers before a deletion that keeps their metadata.
   * Otherwise, later brokers with the same ids would use it. A retention or a cleanup policy stays
   * if records depend on it.
   */
  public void deleteDynamicConfig(ClusterPlan plan) {
    try (KubernetesAccess access = new KubernetesAccess(target, plan)) {
      sendRequests(
          access,
          admin -> {
            new DynamicListeners(access, admin, tracker).deleteDynamicConfig();
            Map<String, String> files = plan.brokers().get(0).config().values();
            Set<String> kept = new KeptSettings(admin, target.admission()).protecting(files);
            Set<String> names = new TreeSet<>(DynamicSettings.of(plan).names());
            names.removeAll(kept);
            new DynamicBrokerConfigs(plan, admin, tracker).delete(names);
            if (!kept.isEmpty()) {
              tracker.report(
                  "delete",
                  "these dynamic settings stay, since the brokers would delete records without them: "
                      + String.join(", ", kept));
            }
          });
    } catch (KafkaRequestException e) {
      tracker.report(
          "advertise",
          "the brokers' dynamic configuration can't be removed, so a later cluster with this metadata inherits it: "
              + e.getMessage());
    }
  }

  /**
   * Stores the defaults that running brokers have only from their former files, before a deletion
   * that keeps their records.
   */
  public void keepDefaults(ClusterPlan plan) {
    try (KubernetesAccess access = new KubernetesAccess(target, plan)) {
      sendRequests(
          access,
          admin ->
              new DynamicBrokerConfigs(plan, admin, tracker)
                  .keepDefaults(plan.brokers().get(0).config().values(), target.admission()));
    } catch (KafkaRequestException e) {
      tracker.warn(
          "delete",
          "the retention of the running brokers can't be read, so a later cluster on these volumes has that of its specification: "
              + e.getMessage());
    }
  }

  /**
   * Removes the throttle that an interrupted deployment has left. Otherwise, a later cluster on the
   * same volumes would be throttled, too.
   */
  public void unthrottle(ClusterPlan plan) {
    ReplicationThrottle throttle = ReplicationThrottle.of(target);
    if (throttle.isRecorded()) {
      try (KubernetesAccess access = new KubernetesAccess(target, plan)) {
        sendRequests(access, admin -> throttle.lift(admin));
      } catch (KafkaRequestException e) {
        tracker.report(
            "delete",
            "the replication throttle can't be removed, so a later cluster with this metadata inherits it: "
                + e.getMessage());
      }
    }
  }

  private void changeListeners(KubernetesAccess access, Consumer<DynamicListeners> work) {
    sendRequests(access, admin -> work.accept(new DynamicListeners(access, admin, tracker)));
  }

  private void sendRequests(KubernetesAccess access, Consumer<ClusterAdmin> work) {
    requests.run(() -> {
      try (ClusterAdmin admin = access.admin()) {
        work.accept(admin);
      }
    });
  }
}
