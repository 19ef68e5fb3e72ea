package dev.slipway.page.internal;

import dev.slipway.core.internal.page.PageSource;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.target.BrokerNetwork;
import dev.slipway.core.target.ClusterNode;
import dev.slipway.core.target.ClusterStatus.NodeStatus;
import dev.slipway.core.target.Deployment;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;

/** The actions that inject and end the faults of nodes. There are none until they are enabled. */
final class NodeActions {
  private static final Duration DELAY = Duration.ofSeconds(1);

  private final Deployment deployment;
  private final PageSource source;
  private volatile boolean isEnabled;

  NodeActions(Deployment deployment, PageSource source) {
    this.deployment = deployment;
    this.source = source;
  }

  void enable() {
    isEnabled = true;
  }

  boolean isEnabled() {
    return isEnabled;
  }

  Runnable find(String action, NodeStatus node) {
    return Optional.ofNullable(ofProcess(node).get(action))
        .or(() -> Optional.ofNullable(ofNetwork(node.node()).get(action)))
        .orElseThrow(() -> new NoSuchElementException("no such action for " + node.node().name()));
  }

  Map<String, Runnable> ofProcess(NodeStatus status) {
    ClusterNode node = status.node();
    Map<String, Runnable> actions = new LinkedHashMap<>();
    if (isEnabled) {
      actions.put("stop", node::stop);
      if (status.canBeKilled()) {
        actions.put("kill", node::kill);
      }
      if (status.canBePaused()) {
        actions.put("pause", node::pause);
      }
      actions.put("start", status.state() == ClusterNode.State.PAUSED ? node::resume : node::start);
    }
    return actions;
  }

  Map<String, Runnable> ofNetwork(ClusterNode node) {
    Map<String, Runnable> actions = new LinkedHashMap<>();
    if (isEnabled && node.role() == NodeRole.BROKER && source.hasProxies()) {
      BrokerNetwork network = deployment.network(node.id());
      actions.put("cut", network::cut);
      actions.put("delay", () -> network.delay(DELAY));
      actions.put("drop", network::dropResponses);
      actions.put("restore", network::restore);
    }
    return actions;
  }
}
