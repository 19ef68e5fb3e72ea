package dev.slipway.core.planning.internal.setting;

import dev.slipway.core.internal.advice.Option;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The settings that Slipway derives from the specification, so that users can't set them. */
public final class ReservedSettings {
  private static final String PROTOCOLS =
      "remove the setting; Slipway sets the protocol of all listeners";

  private ReservedSettings() {}

  /** Returns the alternative to a reserved broker setting; empty if the setting isn't reserved. */
  public static Optional<String> insteadForBroker(String key) {
    return Optional.ofNullable(broker().get(key));
  }

  /**
   * Returns the alternative to a reserved ZooKeeper setting; empty if the setting isn't reserved.
   */
  public static Optional<String> insteadForServer(String key) {
    if (key.startsWith("server.") || key.startsWith("weight.") || key.startsWith("group.")) {
      return Optional.of(
          "remove the setting; every server is a voter of equal weight; use " + Option.SERVERS);
    }
    return Optional.ofNullable(server().get(key));
  }

  /** Returns whether a setting belongs to KRaft mode, so that it has no effect with ZooKeeper. */
  public static boolean isOfKraft(String key) {
    return key.equals("process.roles")
        || key.equals("node.id")
        || key.equals("metadata.log.dir")
        || key.equals("zookeeper.metadata.migration.enable")
        || key.startsWith("controller.quorum.")
        || key.startsWith("controller.listener.")
        || key.startsWith("metadata.log.")
        || key.startsWith("metadata.max.")
        || key.startsWith("initial.broker.registration.")
        || key.startsWith("broker.heartbeat.")
        || key.startsWith("broker.session.");
  }

  /** Returns whether a setting belongs to ZooKeeper mode, so that it has no effect with KRaft. */
  public static boolean isOfZooKeeper(String key) {
    return key.startsWith("zookeeper.")
        || key.equals("control.plane.listener.name")
        || key.equals("broker.id.generation.enable");
  }

  /**
   * Returns whether a setting gives a node a part in KRaft. Kafka ignores all other settings of the
   * mode that it doesn't run in.
   */
  public static boolean choosesKraft(String key) {
    return Set.of(
            "process.roles",
            "node.id",
            "controller.listener.names",
            "zookeeper.metadata.migration.enable")
        .contains(key);
  }

  /** Returns whether a setting is reserved only for the sake of upgrades and rolling restarts. */
  public static boolean isReservedForProduction(String key) {
    return key.equals("inter.broker.protocol.version")
        || key.equals("metadata.max.idle.interval.ms");
  }

  /**
   * Returns the alternative to a setting that is reserved in KRaft mode only; empty if it isn't
   * reserved.
   */
  public static Optional<String> insteadForKraft(String key) {
    return switch (key) {
      case "process.roles", "controller.listener.names" ->
          Optional.of("remove the setting; Slipway derives it from " + Option.KRAFT);
      case "node.id" -> Optional.of(ids());
      case "controller.quorum.voters", "controller.quorum.bootstrap.servers" ->
          Optional.of("remove the setting; Slipway derives the voters from " + Option.KRAFT);
      case "inter.broker.protocol.version" ->
          Optional.of("remove the setting; with KRaft, the feature metadata.version replaces it");
      case "metadata.log.dir" -> Optional.of(folders());
      case "metadata.max.idle.interval.ms" ->
          Optional.of(
              "remove the setting; health checks need the records that idle controllers write");
      default -> Optional.empty();
    };
  }

  private static Map<String, String> broker() {
    Map<String, String> owned = new TreeMap<>();
    for (String key :
        new String[] {
          "listeners",
          "advertised.listeners",
          "inter.broker.listener.name",
          "control.plane.listener.name",
          "early.start.listeners"
        }) {
      owned.put(
          key, "use " + Option.EXPOSE + ", " + Option.CLIENT_PORT + " or " + Option.INTERNAL_PORT);
    }
    owned.put("listener.security.protocol.map", PROTOCOLS);
    owned.put("security.inter.broker.protocol", PROTOCOLS);
    owned.put("broker.id", ids());
    owned.put("broker.id.generation.enable", ids());
    owned.put("log.dir", folders());
    owned.put("log.dirs", folders());
    owned.put(
        "zookeeper.connect",
        "use " + Option.ZOOKEEPER.with(Option.EXISTING) + " or " + Option.CHROOT);
    return Map.copyOf(owned);
  }

  private static Map<String, String> server() {
    Map<String, String> owned = new TreeMap<>();
    owned.put("dataDir", folders());
    owned.put("dataLogDir", folders());
    for (String key : new String[] {"clientPort", "clientPortAddress", "dynamicConfigFile"}) {
      owned.put(
          key, "remove the setting; Slipway derives addresses and members from " + Option.SERVERS);
    }
    owned.put(
        "standaloneEnabled", "remove the setting; Slipway runs even a single server as a quorum");
    owned.put("quorumListenOnAllIPs", "remove the setting; Slipway derives it from the mesh");
    return Map.copyOf(owned);
  }

  private static String ids() {
    return "remove the setting; to choose the ids, use " + Option.FIRST_ID;
  }

  private static String folders() {
    return "remove the setting, and configure the volume with " + Option.STORAGE;
  }
}
