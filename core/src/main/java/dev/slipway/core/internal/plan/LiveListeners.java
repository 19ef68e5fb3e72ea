package dev.slipway.core.internal.plan;

import dev.slipway.core.internal.quorum.Migrations;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.core.plan.AddressSource;
import dev.slipway.core.plan.ClusterPlan;
import java.util.Optional;

/** Decides whether the listeners of running brokers can change. */
public final class LiveListeners {
  private LiveListeners() {}

  /**
   * Returns whether the external listeners and advertised addresses of running brokers can be
   * changed without a restart. They can't if brokers read the address of their Kubernetes node at
   * startup, since the changed setting would override that address. They can't in KRaft mode
   * either, since Kafka rejects such a change, nor in a secured cluster, whose listeners have
   * settings of their own.
   *
   * @see <a href="https://kafka.apache.org/39/documentation.html#dynamicbrokerconfigs">Kafka:
   *     updating broker configs</a>
   */
  public static boolean canChange(ClusterPlan plan) {
    return (plan.voters().isEmpty()
            || Migrations.phaseOf(plan.spec()).equals(Optional.of(MigrationSpec.Phase.CONTROLLERS)))
        && SecurityPlan.of(plan).isEmpty()
        && plan.spec().kafka().sasl().isEmpty()
        && plan.brokers().stream()
            .flatMap(broker -> broker.listeners().stream())
            .noneMatch(listener -> listener.advertised().source() == AddressSource.OWN_MACHINE);
  }
}
