package dev.slipway.verify.internal.probe;

import dev.slipway.core.internal.text.BrokerSubject;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.probe.Access.Door;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A listener with the ids of its brokers.
 *
 * @param ids the ids in the order of the listener's addresses
 */
record BrokerAddresses(Door door, List<Integer> ids) {
  /**
   * Returns the brokers of a plan. The last ones are missing if the listener lacks their addresses.
   */
  static BrokerAddresses of(ClusterPlan plan, Door door) {
    int first = plan.brokerIds().get(0);
    return new BrokerAddresses(
        door, IntStream.range(first, first + door.brokers().size()).boxed().toList());
  }

  Endpoint address(int id) {
    return door.brokers().get(ids.indexOf(id));
  }

  /** Returns the subject of a probe of one broker. */
  String subject(int id) {
    return new BrokerSubject(door.listener(), id).toString();
  }

  /** Checks whether the subject of a probe is this listener, or one broker at it. */
  boolean hasSubject(String subject) {
    return subject.equals(door.listener())
        || ids.stream().map(this::subject).anyMatch(subject::equals);
  }
}
