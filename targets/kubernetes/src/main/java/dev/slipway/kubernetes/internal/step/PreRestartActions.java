package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.plan.LiveListeners;
import dev.slipway.core.internal.protocol.ControllerLook;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.session.Failures;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.step.listener.AddressVerifier;
import dev.slipway.kubernetes.internal.step.listener.DynamicListeners;
import dev.slipway.kubernetes.internal.step.replica.AddedReplicas;
import dev.slipway.kubernetes.internal.step.replica.ReplicationThrottle;
import dev.slipway.kubernetes.internal.step.replica.TemporaryReplicas;
import dev.slipway.kubernetes.internal.step.restart.PreRestartHook;
import dev.slipway.kubernetes.internal.step.setting.DynamicBrokerConfigs;
import dev.slipway.kubernetes.internal.step.setting.PlannedSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The preparation of restarts, so that no data is lost and topics accept records meanwhile:
 *
 * <ul>
 *   <li>Every controller becomes a member of the quorum, so that the others have the metadata, too.
 *   <li>Topics get enough replicas to accept records while one broker is down.
 *   <li>Partitions that only one broker has are copied to another one if brokers have no volumes.
 *   <li>A retention that brokers have only from their former files becomes a dynamic setting.
 *   <li>A broker gets the passwords back that it has lost at its start, before any login.
 *   <li>New addresses of the brokers must work before the next one gives up its old address.
 *   <li>If a broker's external address works, the addresses of the other brokers must work before
 *       its restart, and its own address afterwards.
 *   <li>The dynamic listeners of a broker are deleted if it has to start with those in its new
 *       file. Otherwise, it could advertise an address that another broker has meanwhile, and Kafka
 *       refuses to start that one.
 * </ul>
 *
 * @param versionCheck runs before the restart of a broker, and throws if the new image is wrong
 * @param isOnlyRestart whether topics keep their replicas, and brokers their dynamic settings
 * @param onDelay runs repeatedly while a node may not restart
 */
record PreRestartActions(
    KubernetesAccess access,
    PlannedSettings settings,
    Consumer<BrokerPlan> versionCheck,
    boolean isOnlyRestart,
    ControllerRemoval controllers,
    ReplicationThrottle throttle,
    ListenerUpdater listeners,
    PasswordRepair passwords,
    RequestExecutor requests,
    ProgressTracker tracker,
    Consumer<NodePlan> onDelay)
    implements PreRestartHook {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration REGISTRATION = Duration.ofSeconds(30);

  @Override
  public Map<NodePlan, String> unreachableOthers(NodePlan node) {
    if (!(node instanceof BrokerPlan broker)) {
      return Map.of();
    }
    passwords.repairUnchecked();
    return new AddressVerifier(access, tracker).unreachableOthers(broker);
  }

  @Override
  public void whileDelayed(NodePlan node) {
    onDelay.accept(node);
  }

  @Override
  public void beforeRestart(WorkloadPlan workload) {
    if (workload.roles().contains(NodeRole.CONTROLLER) && areControllersMissing()) {
      controllers.updateMembers(access, requests, tracker);
    }
    boolean withoutVolumes = workload.spec().storage() instanceof StorageSpec.Ephemeral;
    if (workload.role() == NodeRole.BROKER && workload.replicas() > 1) {
      prepare(admin -> copy(admin, withoutVolumes));
    } else if (workload.role() == NodeRole.BROKER && !withoutVolumes) {
      prepare(this::keepDefaults);
    }
  }

  @Override
  public void runRestart(NodePlan node, Runnable restart) {
    if (node instanceof BrokerPlan broker) {
      versionCheck.accept(broker);
      passwords.repairUnchecked();
      beforeRestart(broker);
      new AddressVerifier(access, tracker)
          .keepReachable(broker, () -> passwords.keepPasswords(broker, restart));
    } else {
      restart.run();
    }
  }

  private void beforeRestart(BrokerPlan node) {
    ClusterPlan plan = access.plan();
    if (!LiveListeners.canChange(plan)
        && plan.listeners().stream().anyMatch(ListenerPlan::opensOutside)) {
      listeners.requireNewAddresses(access);
    }
    if (!plan.usesKraft(NodeRole.BROKER) && !LiveListeners.canChange(plan)) {
      requests.run(() -> {
        try (ClusterAdmin admin = access.admin()) {
          new DynamicListeners(access, admin, tracker).deleteDynamicConfig(node.id());
        } catch (KafkaRequestException e) {
          tracker.report(
              "restart",
              node.name()
                  + " may advertise its old addresses after the restart, since its dynamic listener configuration can't be removed: "
                  + e.getMessage());
        }
      });
    }
  }

  /**
   * Checks whether controllers are missing in the quorum. Either a deployment was interrupted
   * before they joined, or they have lost their data and the quorum still expects their former
   * directories.
   */
  private boolean areControllersMissing() {
    ClusterPlan plan = access.plan();
    if (!UpdateVoters.canChangeMembers(plan)) {
      return false;
    }
    ControllerLook status = access.quorum(plan.voters(), RESPONSE_TIMEOUT);
    return !status.strangers().isEmpty() || !status.behind().isEmpty();
  }

  private void copy(ClusterAdmin admin, boolean singleReplicas) {
    // The wait is limited, since a broker may need this restart to be registered again.
    Deadline.exact(REGISTRATION)
        .until(
            Duration.ofMillis(200),
            () -> admin.whyNotComplete(access.plan().brokers().size()).isEmpty());
    if (isOnlyRestart) {
      keepDefaults(admin);
    } else {
      tracker.whenBrokersRespond(
          "restart",
          () -> {
            new AddedReplicas(access.plan(), admin, throttle, tracker).addAndSetMinimum();
            new DynamicBrokerConfigs(access.plan(), admin, tracker)
                .prepareRestarts(settings, throttle.annotations());
            return true;
          });
    }
    if (singleReplicas) {
      new TemporaryReplicas(admin, throttle, tracker).add(access.plan().brokerIds());
    }
  }

  private void keepDefaults(ClusterAdmin admin) {
    tracker.whenBrokersRespond(
        "restart",
        () -> {
          new DynamicBrokerConfigs(access.plan(), admin, tracker)
              .keepDefaults(settings.all(), throttle.annotations().admission());
          return true;
        });
  }

  private void prepare(Consumer<ClusterAdmin> work) {
    requests.run(() -> withAdmin(work));
  }

  private void withAdmin(Consumer<ClusterAdmin> work) {
    try (ClusterAdmin admin = access.admin()) {
      work.accept(admin);
    } catch (KafkaRequestException | IllegalArgumentException e) {
      throw new NotReadyException(
          Failures.codeOfMove(e),
          "Cluster '"
              + access.plan().name()
              + "': replicas and dynamic settings can't be prepared for the restart of a broker: "
              + e.getMessage()
              + "\n  fix: repeat the call to continue",
          List.of(),
          e);
    }
  }
}
