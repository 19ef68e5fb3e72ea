package dev.slipway.verify.internal.probe;

import dev.slipway.admin.internal.request.KafkaErrors;
import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.core.internal.admin.BrokersUnavailableException;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.Stopwatch;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.probe.ProbeResult;
import dev.slipway.core.problem.RequestRefusedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.jspecify.annotations.Nullable;

/**
 * Probes for the registration of the brokers, the controller and the replication, through one
 * listener.
 */
final class BrokerProbes {
  private final BrokerAddresses brokers;
  private final KafkaRequests kafka;

  BrokerProbes(BrokerAddresses brokers, KafkaRequests kafka) {
    this.brokers = brokers;
    this.kafka = kafka;
  }

  /**
   * Checks that exactly the planned brokers are registered, with exactly their planned addresses.
   */
  List<ProbeResult> registration(Deadline deadline) {
    return deadline.check(
        () -> registrationNow(deadline), results -> results.stream().allMatch(ProbeResult::passed));
  }

  private List<ProbeResult> registrationNow(Deadline deadline) {
    Stopwatch begin = Stopwatch.start();
    Map<Integer, Endpoint> registered = new TreeMap<>();
    Optional<Throwable> failure = Optional.empty();
    try {
      Collection<Node> nodes = kafka.within(deadline).brokers();
      nodes.forEach(node -> registered.put(node.id(), new Endpoint(node.host(), node.port())));
    } catch (RequestRefusedException | BrokersUnavailableException e) {
      failure = Optional.of(e);
    }
    Duration took = begin.elapsed();
    List<ProbeResult> results = new ArrayList<>();
    for (int id : brokers.ids()) {
      results.add(registration(id, registered.remove(id), failure, took));
    }
    registered.forEach((id, endpoint) ->
        results.add(
            ProbeResult.failed(
                "registration",
                brokers.subject(id),
                took,
                endpoint.toString(),
                "no such broker",
                "a broker of another cluster uses the same ZooKeeper chroot")));
    return results;
  }

  private ProbeResult registration(
      int id, @Nullable Endpoint seen, Optional<Throwable> failure, Duration took) {
    Endpoint planned = brokers.address(id);
    String subject = brokers.subject(id);
    if (planned.equals(seen)) {
      return ProbeResult.passed("registration", subject, took, planned.toString());
    }
    if (seen != null) {
      return ProbeResult.failed(
          "registration",
          subject,
          took,
          seen.toString(),
          planned.toString(),
          "the broker's advertised address was changed, or is overridden by a dynamic setting");
    }
    return ProbeResult.failed(
        "registration",
        subject,
        took,
        failure.map(KafkaErrors::seen).orElse("not registered"),
        planned.toString(),
        failure
            .map(KafkaErrors::cause)
            .orElse("the broker is down, or can't connect to ZooKeeper or the controllers"));
  }

  /** Checks that one broker is the elected controller. */
  ProbeResult controller(Deadline deadline) {
    return deadline.check(() -> controllerNow(deadline), ProbeResult::passed);
  }

  private ProbeResult controllerNow(Deadline deadline) {
    Stopwatch begin = Stopwatch.start();
    try {
      Optional<Integer> controller = kafka.within(deadline).controller();
      if (controller.isPresent()) {
        return ProbeResult.passed(
            "controller", "kafka", begin.elapsed(), "broker " + controller.get());
      }
      return noController(begin, "none", "no broker was elected as the controller");
    } catch (RequestRefusedException | BrokersUnavailableException e) {
      return noController(begin, KafkaErrors.seen(e), KafkaErrors.cause(e));
    }
  }

  private static ProbeResult noController(Stopwatch begin, String seen, String cause) {
    return ProbeResult.failed(
        "controller", "kafka", begin.elapsed(), seen, "one broker is the controller", cause);
  }

  /** Checks that every partition has a leader, and that all its replicas are in sync. */
  ProbeResult replication(Deadline deadline) {
    return deadline.check(() -> replicationNow(deadline), ProbeResult::passed);
  }

  private ProbeResult replicationNow(Deadline deadline) {
    Stopwatch begin = Stopwatch.start();
    try {
      Map<TopicPartition, TopicPartitionInfo> all =
          new TopicReader(kafka.within(deadline)).partitions();
      int partitions = all.size();
      // Kafka keeps the last replica in the ISR of a partition that has no leader.
      List<String> offline =
          all.entrySet().stream()
              .filter(partition -> TopicReader.leader(partition.getValue()) < 0)
              .map(partition -> partition.getKey().toString())
              .sorted()
              .toList();
      if (!offline.isEmpty()) {
        return ProbeResult.failed(
            "replication",
            "kafka",
            begin.elapsed(),
            offline.size()
                + " of "
                + partitions
                + " partitions without a leader: "
                + ShortList.of(offline, 5),
            "every partition has a leader",
            "the last replica in sync is down, or has lost its data");
      }
      all.values().removeIf(partition -> partition.isr().size() >= partition.replicas().size());
      List<String> lagging = all.keySet().stream().map(TopicPartition::toString).sorted().toList();
      if (partitions == 0) {
        // Right after the first start, the probe topic can be missing, because it is created in
        // parallel.
        return ProbeResult.inconclusive(
            "replication",
            "kafka",
            begin.elapsed(),
            "no partition to check",
            "every partition in sync",
            "no topic exists: the probe topic was not created in time");
      }
      return lagging.isEmpty()
          ? ProbeResult.passed(
              "replication",
              "kafka",
              begin.elapsed(),
              Quantities.count(partitions, "partition") + " in sync")
          : ProbeResult.failed(
              "replication",
              "kafka",
              begin.elapsed(),
              lagging.size()
                  + " of "
                  + partitions
                  + " partitions under-replicated: "
                  + ShortList.of(lagging, 5),
              "every partition in sync",
              "a broker is down, or still replicates missing records");
    } catch (RequestRefusedException | BrokersUnavailableException e) {
      return unknownReplication(begin, e);
    }
  }

  private static ProbeResult unknownReplication(Stopwatch begin, Exception failure) {
    return ProbeResult.failed(
        "replication",
        "kafka",
        begin.elapsed(),
        KafkaErrors.seen(failure),
        "every partition in sync",
        KafkaErrors.cause(failure));
  }
}
