package dev.slipway.it.simulation;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The running server of a pod, with the files that it has read at its start. */
final class ServerProcess {
  static final String PROTOCOL = "inter.broker.protocol.version";

  final String pod;
  final String version;
  final Map<String, String> file = new TreeMap<>();

  /** The files of the pod's volumes. A reload of certificates replaces them. */
  Map<String, String> mounted;

  final Supplier<Map<String, String>> volumes;
  boolean isRegistered;

  /** The users whose passwords it has lost at its start, until they are set again. */
  final Set<String> lostPasswords = new TreeSet<>();

  boolean refusesLogins;

  /** True for a controller that joins the quorum whenever it is no voter. */
  boolean autoJoins;

  ServerProcess(
      String pod,
      String version,
      Map<String, String> mounted,
      Supplier<Map<String, String>> volumes) {
    this.pod = pod;
    this.version = version;
    this.volumes = volumes;
    this.mounted = mounted;
    Properties settings = new Properties();
    try {
      settings.load(
          new StringReader(
              mounted.getOrDefault(pod + ".properties", mounted.getOrDefault(pod + ".cfg", ""))));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    settings.forEach((name, value) -> file.put((String) name, (String) value));
  }

  /** Checks whether the pod's volumes had a file for it. Without one, the container ends. */
  boolean isConfigured() {
    return !file.isEmpty();
  }

  boolean isZooKeeper() {
    return file.containsKey("dataDir");
  }

  boolean isBroker() {
    return !isZooKeeper() && file.getOrDefault("process.roles", "broker").contains("broker");
  }

  boolean isController() {
    return file.getOrDefault("process.roles", "").contains("controller");
  }

  boolean usesKraft() {
    return file.containsKey("process.roles");
  }

  boolean migrates() {
    return "true".equals(file.get("zookeeper.metadata.migration.enable"));
  }

  int id() {
    return Integer.parseInt(
        isZooKeeper()
            ? mounted.getOrDefault(pod + ".myid", "").strip()
            : file.getOrDefault("node.id", file.getOrDefault("broker.id", "")));
  }

  /** Returns the ids of the ZooKeeper servers or controllers that its files list. */
  Set<Integer> members() {
    Stream<String> ids =
        isZooKeeper()
            ? file.keySet().stream()
                .filter(key -> key.startsWith("server."))
                .map(key -> key.substring(7))
            : Stream.of(
                    mounted
                        .getOrDefault("members", file.getOrDefault("controller.quorum.voters", ""))
                        .split(",", -1))
                .map(member -> member.replaceFirst("(?s)@.*", ""));
    return ids.map(Integer::valueOf).collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the highest level of {@code metadata.version} that it supports. */
  short metadataVersion() {
    return version.startsWith("3.8")
        ? (short) 20
        : version.startsWith("3.9") ? (short) 21 : (short) 30;
  }

  /** Returns its version without the patch release. */
  String release() {
    return version.substring(0, 3);
  }
}
