package dev.slipway.strimzi.internal.deploying;

import dev.slipway.core.internal.protocol.ControllerLook;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.Stopwatch;
import dev.slipway.core.internal.time.WaitLimit;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.probe.Access;
import dev.slipway.core.probe.ProbeResult;
import dev.slipway.core.probe.VerificationReport;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Names;
import dev.slipway.strimzi.internal.resource.Resource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Verifies a cluster with the probes of all targets. Its quorum is checked through a broker or by
 * its pods.
 */
public record Verification(TargetContext target, ClusterPlan plan, StrimziAccess access) {
  private static final Duration RESPONSE = Duration.ofSeconds(5);
  private static final Duration RETRY = Duration.ofMillis(200);

  public VerificationReport run(WaitLimit limit) {
    Deadline time = limit.start();
    ExternalAddresses addresses = new ExternalAddresses(target.client(), plan);
    ClusterPlan brokers =
        Plans.withoutQuorum(
            plan, plan.listeners().stream().map(addresses::withBootstrapAddress).toList());
    VerificationReport ofBrokers =
        limit.adapts()
            ? target.verifier().verify(brokers, access)
            : target.verifier().verify(brokers, access, limit.duration());
    List<ProbeResult> results = new ArrayList<>(ofBrokers.results());
    results.add(operator());
    if (!plan.voters().isEmpty()) {
      results.add(time.poll(RETRY, this::quorum, ProbeResult::passed));
    }
    return new VerificationReport(plan.name(), results, ofBrokers.notes(), time.elapsed());
  }

  private ProbeResult operator() {
    Stopwatch time = Stopwatch.start();
    ResourceClient client = ResourceClient.of(target.writer(), Names.of(plan.spec()));
    Set<String> ready =
        client.pods().stream()
            .filter(PodHealth::isReady)
            .map(pod -> pod.getMetadata().getName())
            .collect(Collectors.toSet());
    Optional<Resource> kafka = client.get(Kind.KAFKA, plan.name());
    Completion ofKafka =
        kafka.isEmpty()
            ? Completion.waiting("no Kafka resource")
            : Completion.of(kafka.get(), kafka);
    Stream<Completion> ofPods =
        PodNames.nodes(plan).stream()
            .filter(node -> !ready.contains(node))
            .map(node -> Completion.waiting("pod " + node + " isn't ready"));
    Completion completion = Completion.of(Stream.concat(Stream.of(ofKafka), ofPods));
    String expected = "the Kafka resource and " + plan.nodes().size() + " pods are ready";
    return completion.state() == Completion.State.DONE
        ? ProbeResult.passed("operator", plan.name(), time.elapsed(), expected)
        : ProbeResult.failed(
            "operator",
            plan.name(),
            time.elapsed(),
            completion.reason(),
            expected,
            "the operator is changing the cluster, or a node is down: see diagnose()");
  }

  /**
   * Requests the state of the quorum from brokers, which forward the request to the leading
   * controller.
   */
  private ProbeResult quorum() {
    Stopwatch time = Stopwatch.start();
    Access.Door brokers = access.endpoint(plan.interBrokerListener());
    ControllerLook quorum =
        ControllerLook.at(
            plan.voters(),
            voter ->
                Optional.of(
                    brokers.brokers().get(plan.voters().indexOf(voter) % brokers.brokers().size())),
            brokers.security(),
            RESPONSE);
    String expected = "one leader, " + (plan.voters().size() - 1) + " followers in sync";
    if (quorum.leader().isEmpty()) {
      return ProbeResult.failed(
          "quorum",
          "kafka",
          time.elapsed(),
          "no broker reaches a leader",
          expected,
          "more than half of the controllers must run");
    }
    List<Integer> behind =
        Stream.concat(quorum.behind().stream(), quorum.strangers().stream()).toList();
    return behind.isEmpty()
        ? ProbeResult.passed("quorum", "kafka", time.elapsed(), expected)
        : ProbeResult.failed(
            "quorum",
            "kafka",
            time.elapsed(),
            "controllers that are not in sync: " + ShortList.of(behind, 10),
            expected,
            "these controllers are down, or still copy the leader's data");
  }
}
