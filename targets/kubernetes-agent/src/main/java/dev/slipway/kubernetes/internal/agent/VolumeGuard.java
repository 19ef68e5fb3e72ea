package dev.slipway.kubernetes.internal.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Delays the start of a broker with an empty or an outdated volume, while Kafka would make it the
 * leader of a partition whose other replicas would then discard records. The wait ends if somebody
 * deletes the agent's file.
 *
 * @see <a
 *     href="https://cwiki.apache.org/confluence/display/KAFKA/KIP-966%3A+Eligible+Leader+Replicas">KIP-966</a>
 */
final class VolumeGuard {

  private static final long SHORTEST_PAUSE_MILLIS = 250;
  private static final long LONGEST_PAUSE_MILLIS = 2_000;

  private final CatchUpAgent agent;
  private final Path file;
  private final Path marker;

  /** Creates the guard of the broker whose settings are in a file. */
  VolumeGuard(CatchUpAgent agent, Path file, Path marker) {
    this.agent = agent;
    this.file = file;
    this.marker = marker;
  }

  /** Returns when the broker may start. A check that fails is a reason to wait. */
  void await() throws IOException {
    Set<String> withData = brokersWithData();
    if (!withData.removeIf(pod -> file.endsWith(pod + PeerAddresses.SUFFIX))) {
      return;
    }
    // The list keeps the names of removed brokers.
    withData.removeIf(pod -> !Files.exists(file.resolveSibling(pod + PeerAddresses.SUFFIX)));
    // By default, one failed lookup would decide all checks of ten seconds.
    Security.setProperty("networkaddress.cache.negative.ttl", "1");
    Files.writeString(marker, "its volume is not checked yet\n");
    LocalLogs logs = new LocalLogs(agent.setting("log.dirs"));
    GuardDecision decision = new GuardDecision(agent.id(), agent.setting("process.roles"), logs);
    if (!await(decision, !withData.isEmpty())) {
      System.out.println(
          decision.volume().line("WARN", "starts without a comparison, since its wait was ended"));
    }
    logs.unmark();
  }

  /** Repeats the check, and returns false if the wait is ended from outside. */
  private boolean await(GuardDecision decision, boolean othersHaveData) throws IOException {
    long began = System.nanoTime();
    try (AdminReader admin = new AdminReader(agent);
        WaitingVoter voter = new WaitingVoter(agent.controllerPort())) {
      while (Files.exists(marker)) {
        Duration waited = Duration.ofNanos(System.nanoTime() - began);
        Optional<String> reason;
        try (RemotePeers peers =
            new RemotePeers(agent, new PeerAddresses(agent, file), admin, othersHaveData)) {
          reason = decision.whyWait(peers, waited);
        } catch (IOException | RuntimeException e) {
          reason = Optional.of("the files of the other brokers can't be read: " + e);
        }
        System.out.println(decision.line(reason));
        if (reason.isEmpty()) {
          return true;
        }
        voter.open();
        Thread.sleep(Math.min(LONGEST_PAUSE_MILLIS, SHORTEST_PAUSE_MILLIS + waited.toMillis() / 8));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return false;
  }

  private Set<String> brokersWithData() throws IOException {
    Path list = file.resolveSibling("brokers-with-data");
    Set<String> pods = new HashSet<>();
    if (Files.exists(list)) {
      Files.readAllLines(list).forEach(pod -> pods.add(pod.strip()));
    }
    pods.remove("");
    return pods;
  }
}
