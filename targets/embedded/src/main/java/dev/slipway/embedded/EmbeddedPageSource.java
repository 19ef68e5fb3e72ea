package dev.slipway.embedded;

import dev.slipway.core.internal.page.PageSource;
import dev.slipway.core.internal.security.ClientLogin;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.target.ClusterNode;
import dev.slipway.core.target.ClusterStatus;
import dev.slipway.embedded.internal.network.ClusterProxies;
import dev.slipway.embedded.internal.process.LogTail;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Provides the status, the network faults and the logs of an embedded cluster to its page. */
record EmbeddedPageSource(EmbeddedDeployment deployment, ClusterProxies proxies)
    implements PageSource {

  @Override
  public ClusterStatus get() {
    return deployment.status();
  }

  @Override
  public boolean hasProxies() {
    return deployment.plan().brokerIds().stream().anyMatch(id -> proxies.of(id).isPresent());
  }

  /** {@inheritDoc} The listener between the brokers has no proxy. */
  @Override
  public Optional<Map<String, Object>> settingsWithoutProxies() {
    ClusterPlan plan = deployment.plan();
    return hasProxies()
        ? Optional.of(new LoopbackAccess(plan).settings(ClientLogin.ofAdmin(plan, List.of())))
        : Optional.empty();
  }

  @Override
  public Optional<String> networkFault(int broker) {
    return proxies.describeFault(broker);
  }

  @Override
  public List<String> logLines(ClusterPlan plan, ClusterNode node, int max) {
    return LogTail.of(((EmbeddedNode) node).log(), max);
  }

  @Override
  public Optional<String> logLocation(ClusterPlan plan, ClusterNode node) {
    return Optional.of(((EmbeddedNode) node).log().toString());
  }
}
