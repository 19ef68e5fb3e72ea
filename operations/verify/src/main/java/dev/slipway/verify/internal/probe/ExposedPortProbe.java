package dev.slipway.verify.internal.probe;

import dev.slipway.admin.internal.request.KafkaErrors;
import dev.slipway.core.internal.protocol.FourLetterWord;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.Stopwatch;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.EntrancePlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.Party;
import dev.slipway.core.probe.Access;
import dev.slipway.core.probe.ProbeResult;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Checks whether external clients can reach an exposed port, such as JMX or ZooKeeper. */
final class ExposedPortProbe {
  static final String NAME = "entrance";

  private static final Duration ANSWER = Duration.ofSeconds(3);

  private final EntrancePlan exposedPort;
  private final Access access;

  ExposedPortProbe(EntrancePlan exposedPort, Access access) {
    this.exposedPort = exposedPort;
    this.access = access;
  }

  List<ProbeResult> run(Deadline deadline) {
    return deadline.check(
        () -> check(deadline.attemptLimit(ANSWER)),
        results -> results.stream().allMatch(ProbeResult::passed));
  }

  private List<ProbeResult> check(Duration limit) {
    List<ProbeResult> results = new ArrayList<>();
    Stopwatch begin = Stopwatch.start();
    try {
      List<Endpoint> addresses = access.exposedPortAddresses(exposedPort);
      for (int i = 0; i < addresses.size(); i++) {
        results.add(answer(exposedPort.gates().get(i).pod(), addresses.get(i), limit));
      }
    } catch (IOException e) {
      results.add(failed(exposedPort.name() + " of " + exposedPort.of(), begin, "no address", e));
    }
    return results;
  }

  private ProbeResult answer(String pod, Endpoint address, Duration limit) {
    Stopwatch begin = Stopwatch.start();
    String subject = pod + " " + exposedPort.name();
    try {
      if (exposedPort.of() instanceof Party.Nodes nodes && nodes.role() == NodeRole.ZOOKEEPER) {
        if (!FourLetterWord.status(address, limit).serves()) {
          throw new IOException("the ZooKeeper server responds, but has no quorum");
        }
      } else {
        try (Socket socket = new Socket()) {
          socket.connect(
              new InetSocketAddress(address.host(), address.port()), Deadline.toMillis(limit));
        }
      }
      return ProbeResult.passed(NAME, subject, begin.elapsed(), address.toString());
    } catch (IOException e) {
      return failed(subject, begin, address.toString(), e);
    }
  }

  private static ProbeResult failed(
      String subject, Stopwatch begin, String address, IOException failure) {
    return ProbeResult.failed(
        NAME,
        subject,
        begin.elapsed(),
        KafkaErrors.seen(failure),
        "a response from " + address,
        "a firewall blocks the connection, or the pod is not ready");
  }
}
