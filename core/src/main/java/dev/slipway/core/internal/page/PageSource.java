package dev.slipway.core.internal.page;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.target.ClusterNode;
import dev.slipway.core.target.ClusterStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The status of a cluster for its page, with the details that only Slipway's targets provide. */
public interface PageSource extends Supplier<ClusterStatus> {

  /** Returns the source itself, or one without further details. */
  static PageSource of(Supplier<ClusterStatus> status) {
    return status instanceof PageSource source ? source : status::get;
  }

  /** Checks whether clients connect through proxies that can inject network faults. */
  default boolean hasProxies() {
    return false;
  }

  /** Returns the settings of a client that no injected fault affects; empty without proxies. */
  default Optional<Map<String, Object>> settingsWithoutProxies() {
    return Optional.empty();
  }

  /** Describes the network fault of a broker; empty if it has none. */
  default Optional<String> networkFault(int broker) {
    return Optional.empty();
  }

  /** Returns the last lines of a node's log, at most this many. */
  default List<String> logLines(ClusterPlan plan, ClusterNode node, int max) {
    return node.lastLogLines();
  }

  /** Returns the file that has the whole log of a node, or the command that prints the log. */
  default Optional<String> logLocation(ClusterPlan plan, ClusterNode node) {
    return Optional.empty();
  }

  /** Returns why the last change is unfinished; empty if it is complete or still running. */
  default Optional<String> unfinishedChange() {
    return Optional.empty();
  }
}
