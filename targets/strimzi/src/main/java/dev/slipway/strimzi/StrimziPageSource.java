package dev.slipway.strimzi;

import dev.slipway.core.internal.page.PageSource;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.target.ClusterNode;
import dev.slipway.core.target.ClusterStatus;
import java.util.Optional;
import java.util.function.Supplier;

/** Provides the status of a cluster to its page, with the commands that print the nodes' logs. */
record StrimziPageSource(Supplier<ClusterStatus> status) implements PageSource {

  @Override
  public ClusterStatus get() {
    return status.get();
  }

  @Override
  public Optional<String> logLocation(ClusterPlan plan, ClusterNode node) {
    return Optional.of("kubectl logs -n " + plan.spec().namespaces().kafka() + " " + node.name());
  }
}
