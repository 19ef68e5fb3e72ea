package dev.slipway.kubernetes.internal.render.image;

import dev.slipway.core.internal.sasl.SaslUsers;
import dev.slipway.core.model.SaslSpec;
import dev.slipway.core.model.SaslUser;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.spi.Contribution;
import dev.slipway.kubernetes.spi.WorkloadContribution;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The Secret with the passwords of given SASL, which Kafka's nodes read into variables when they
 * start.
 */
public record SaslSecret(ClusterPlan plan, SaslSpec sasl) {
  private static final String FOLDER = "/etc/slipway-sasl";

  /** Returns the Secret of a cluster; empty if its nodes need none. */
  public static Optional<SaslSecret> of(ClusterPlan plan) {
    return plan.spec()
        .kafka()
        .sasl()
        .filter(sasl -> !plan.listener("internal").security().encrypts())
        .map(sasl -> new SaslSecret(plan, sasl));
  }

  /** Returns the volume and the commands of brokers and controllers. */
  public Contribution contribution() {
    SaslUsers users = new SaslUsers(sasl);
    WorkloadContribution.Builder added =
        WorkloadContribution.builder()
            .volume(
                "slipway-sasl",
                new WorkloadContribution.Mount(
                    new WorkloadContribution.Mount.Source.OfSecret(sasl.source()), FOLDER));
    for (SaslUser user : users.all()) {
      String file = FOLDER + "/" + user.key();
      String variable = users.variable(user);
      added.preparation(
          user.index().isEmpty()
              ? variable + "=$(<" + file + ")"
              : "IFS=, read -ra passwords <<<\"$(<%s)\"; %s=${passwords[%s]:-}"
                  .formatted(file, variable, user.index().getAsInt()),
          "export %s=${%s:?the Secret %s has no password of %s}"
              .formatted(variable, variable, sasl.source(), user.name()));
    }
    Map<NodeRole, WorkloadContribution> pods = new EnumMap<>(NodeRole.class);
    plan.workloads().stream()
        .map(WorkloadPlan::role)
        .filter(role -> role != NodeRole.ZOOKEEPER)
        .forEach(role -> pods.put(role, added.build()));
    return new Contribution(List.of(), pods);
  }
}
