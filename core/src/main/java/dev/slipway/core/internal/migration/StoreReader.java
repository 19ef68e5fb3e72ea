package dev.slipway.core.internal.migration;

import dev.slipway.core.internal.migration.KraftMetadata.State;
import dev.slipway.core.internal.probe.SecurityAccess;
import dev.slipway.core.internal.protocol.ControllerLook;
import dev.slipway.core.internal.protocol.MetadataLogClient;
import dev.slipway.core.internal.protocol.ZooKeeperClient;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.migration.MetadataInventory;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.probe.Access;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Connects to ZooKeeper and to the controllers of a running cluster, and reads their metadata. */
record StoreReader(ClusterPlan plan, Access access) {
  private static final Duration INTERVAL = Duration.ofMillis(250);
  private static final Duration RESPONSE = Duration.ofSeconds(5);

  ZooKeeperMetadata readZooKeeper() throws IOException {
    try (ZooKeeperClient client = connect()) {
      return new ZooKeeperMetadata(client.readTrees(ZooKeeperMetadata.ROOTS));
    }
  }

  /**
   * Reads the metadata of the controllers. One that has lost its data joins them again only through
   * brokers in KRaft mode, so it isn't awaited before.
   */
  MetadataInventory readKraft(State expected) throws IOException {
    KraftMetadata metadata = new KraftMetadata();
    MetadataLogClient.read(leader(plan.usesKraft(NodeRole.BROKER)), security(), metadata);
    require(metadata, expected);
    return MetadataEntry.inventory(metadata.values().keySet());
  }

  static void require(KraftMetadata metadata, State expected) throws IOException {
    if (metadata.state() != expected) {
      throw new IOException(
          "the migration state of the controllers is "
              + metadata.state()
              + " (expected: "
              + expected
              + ")");
    }
  }

  /**
   * Reads the log of the controllers before and after ZooKeeper, which shows what clients have
   * changed meanwhile.
   *
   * @param whole whether all controllers have to be in sync
   */
  StoreComparison compare(boolean whole) throws IOException {
    KraftMetadata kraft = new KraftMetadata();
    try (MetadataLogClient log = MetadataLogClient.open(leader(whole), security(), kraft);
        ZooKeeperClient client = connect()) {
      boolean isCurrent = awaitOffset(client, log.catchUp(), kraft);
      kraft.forgetChanges();
      ZooKeeperMetadata znodes = new ZooKeeperMetadata(client.readTrees(ZooKeeperMetadata.ROOTS));
      long committed = log.catchUp();
      return StoreComparison.of(
          kraft, znodes, !isCurrent || !awaitOffset(client, committed, kraft));
    }
  }

  private static boolean awaitOffset(ZooKeeperClient client, long offset, KraftMetadata kraft)
      throws IOException {
    return Deadline.exact(kraft.state() == State.MIGRATION ? RESPONSE : Duration.ZERO)
        .until(
            INTERVAL,
            () ->
                new ZooKeeperMetadata(client.readTrees(List.of(ZooKeeperMetadata.MIGRATION)))
                        .kraftOffset()
                    >= offset);
  }

  private Endpoint leader(boolean whole) throws IOException {
    ControllerLook status =
        ControllerLook.at(plan.voters(), access::controller, security(), RESPONSE);
    Optional<String> reason =
        status.whyNotWhole().filter(incomplete -> whole || status.leader().isEmpty());
    if (reason.isPresent()) {
      throw new IOException(reason.get());
    }
    return plan.voters().stream()
        .filter(voter -> status.leader().equals(OptionalInt.of(voter.id())))
        .findFirst()
        .flatMap(access::controller)
        .orElseThrow(() -> new IOException("the active controller can't be reached"));
  }

  private ListenerSecurity security() {
    return SecurityAccess.of(access).controllerSecurity(plan);
  }

  ZooKeeperClient connect() throws IOException {
    String chroot = plan.quorum().zookeeperConnect().orElseThrow().replaceFirst("^[^/]*", "");
    List<Address> servers = new ArrayList<>();
    plan.servers().forEach(server -> servers.add(() -> access.server(server.id()).orElseThrow()));
    plan.quorum()
        .find(QuorumPlan.Existing.class)
        .ifPresent(existing ->
            existing.servers().forEach(server -> servers.add(() -> access.existing(server))));
    List<IOException> failures = new ArrayList<>();
    for (Address server : servers) {
      try {
        return ZooKeeperClient.open(server.get(), security(), chroot);
      } catch (IOException e) {
        failures.add(e);
      }
    }
    throw new IOException("no ZooKeeper server responds: " + failures);
  }

  private interface Address {
    Endpoint get() throws IOException;
  }
}
