package dev.slipway.verify.internal.probe;

import dev.slipway.admin.internal.request.KafkaErrors;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.Stopwatch;
import dev.slipway.core.internal.topic.TopicSettingsLog;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.probe.Access;
import dev.slipway.core.probe.Access.Door;
import dev.slipway.core.probe.ProbeResult;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/** Checks that no broker in KRaft mode applies the settings of a deleted topic to a new one. */
record TopicSettingsProbe(ClusterPlan plan, Access access, Door door, Queue<String> notes) {
  static final String NAME = "topic settings";
  private static final Duration RESPONSE = Duration.ofSeconds(10);
  private static final int MAX_NAMES = 5;

  /** Returns the result; none if nodes don't respond, which other probes report. */
  List<ProbeResult> run(Deadline deadline) {
    ProbeResult result = deadline.check(() -> now(deadline), ProbeResult::passed);
    if (result.outcome() == ProbeResult.Outcome.INCONCLUSIVE) {
      notes.add("the settings of topics are not compared between the nodes: " + result.seen());
      return List.of();
    }
    return List.of(result);
  }

  private ProbeResult now(Deadline deadline) {
    Stopwatch begin = Stopwatch.start();
    List<String> wrong = new ArrayList<>();
    try {
      TopicSettingsLog log = TopicSettingsLog.read(plan, access);
      BrokerAddresses brokers = BrokerAddresses.of(plan, door);
      for (int broker : brokers.ids()) {
        for (var topic :
            log.onlyOn(brokers.address(broker), door.security(), deadline.attemptLimit(RESPONSE))
                .entrySet()) {
          wrong.add(topic.getKey() + " has " + topic.getValue() + " on broker " + broker);
        }
      }
    } catch (IOException e) {
      if (wrong.isEmpty()) {
        return ProbeResult.inconclusive(
            NAME, "kafka", begin.elapsed(), KafkaErrors.seen(e), "a response", "a node is down");
      }
    }
    return wrong.isEmpty()
        ? ProbeResult.passed(
            NAME, "kafka", begin.elapsed(), "the same on the brokers as in the metadata log")
        : ProbeResult.failed(
            NAME,
            "kafka",
            begin.elapsed(),
            ShortList.of(wrong, MAX_NAMES),
            "only the topic settings in the controllers' metadata log",
            "the broker has stale settings from a deleted topic of this name. Don't copy these values, which can delete records. Set each setting on the topic to the value that it should have; you can then remove the override");
  }
}
