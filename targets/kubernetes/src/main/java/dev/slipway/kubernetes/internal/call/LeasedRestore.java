package dev.slipway.kubernetes.internal.call;

import dev.slipway.core.backup.BackupProgress;
import dev.slipway.core.backup.BackupReport;
import dev.slipway.core.backup.BackupStore;
import dev.slipway.core.backup.Restore;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.restore.ExtendedRestore;
import dev.slipway.core.internal.restore.RestoreAdmission;
import dev.slipway.core.internal.write.KafkaWrite;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.BackupException;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.kubernetes.internal.call.session.ChangeEvent;
import dev.slipway.kubernetes.internal.call.session.Failures;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.write.Acceptance;
import dev.slipway.kubernetes.internal.call.write.WriteAdmission;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A restore that holds the cluster's Lease, and submits its requests to the admission of its call.
 *
 * <p>It is no {@code ClusterCall}: a {@link Restore} runs on the caller's thread until the cluster
 * has the whole backup, and fails with {@link BackupException}.
 */
public final class LeasedRestore implements Restore {

  /** The action in the Event of a restore. */
  public static final String ACTION = "Restore";

  private static final String PURPOSE = "a restore of a backup";

  private final TargetContext target;
  private final ChangeEvent event;
  private final Supplier<ClusterPlan> plan;
  private final Function<ClusterPlan, Restore> restore;

  /**
   * Creates a restore that isn't started yet.
   *
   * @param plan returns the present plan, which can change until the Lease is held
   * @param restore returns the provider's restore for a plan
   */
  public LeasedRestore(
      TargetContext target,
      ChangeEvent event,
      Supplier<ClusterPlan> plan,
      Function<ClusterPlan, Restore> restore) {
    this.target = target;
    this.event = event;
    this.plan = plan;
    this.restore = restore;
  }

  @Override
  public Restore progress(Consumer<BackupProgress> listener) {
    return new LeasedRestore(target, event, plan, restore.andThen(own -> own.progress(listener)));
  }

  @Override
  public Restore acceptRetentionLoss() {
    return new LeasedRestore(target, event, plan, restore.andThen(Restore::acceptRetentionLoss));
  }

  @Override
  public BackupReport from(Path folder) {
    return run(own -> own.from(folder));
  }

  @Override
  public BackupReport from(BackupStore store) {
    return run(own -> own.from(store));
  }

  @Override
  public List<String> differencesTo(BackupStore store) {
    return translating(() -> restore.apply(plan.get()).differencesTo(store));
  }

  private BackupReport run(Function<Restore, BackupReport> work) {
    TargetContext call = target.newCall();
    return translating(() -> ChangeEvent.around(call, () -> event, () -> runWithLease(call, work)));
  }

  private BackupReport runWithLease(TargetContext call, Function<Restore, BackupReport> work) {
    return Call.run(
        call,
        call.request(PURPOSE).withSteps(List.of(PURPOSE)),
        call.begin(),
        locked -> {
          Restore own = restore.apply(plan.get());
          return work.apply(
              own instanceof ExtendedRestore extended
                  ? extended.subjectTo(new Admission(locked, locked.target().admission()))
                  : own);
        });
  }

  /** Converts failures of the Lease, the admission and the API server. They remain as the cause. */
  private <T> T translating(Supplier<T> work) {
    try {
      return work.get();
    } catch (BackupException e) {
      throw e;
    } catch (RuntimeException e) {
      if (Failures.translate(target.cluster(), e) instanceof ProvisioningException known) {
        throw new BackupException(String.valueOf(known.getMessage()), known);
      }
      throw e;
    }
  }

  private record Admission(Locked locked, WriteAdmission ofCall) implements RestoreAdmission {
    @Override
    public RestoreAdmission accepting(Predicate<Delta> changes, Set<KafkaWrite.Kind> requests) {
      Acceptance consent =
          requests.stream()
              .map(Acceptance::of)
              .reduce(Acceptance.changing(changes), Acceptance::or);
      return new Admission(locked, locked.target(locked.request().accepting(consent)).admission());
    }

    @Override
    public void admit(KafkaWrite write) {
      ofCall.admit(write);
    }

    @Override
    public void requireLease() {
      ofCall.requireLease();
    }
  }
}
