package dev.slipway.it.simulation;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/**
 * The model of ZooKeeper and Kafka: the running servers, their quorums and the metadata. It knows
 * the servers only by their files. {@link ModelContractTest} compares it with real servers.
 */
final class KafkaModel {
  static final String MINIMUM = "min.insync.replicas";

  /** The settings of topics that the model knows, with their defaults. */
  private static final Map<String, String> TOPIC_DEFAULTS =
      Map.of(
          "retention.ms",
          "604800000",
          "retention.bytes",
          "-1",
          "cleanup.policy",
          "delete",
          MINIMUM,
          "1",
          "unclean.leader.election.enable",
          "false");

  static final String AUTO_JOIN = "controller.quorum.auto.join.enable";
  static final String FETCHERS = "num.replica.fetchers";
  static final String CLEANER_BUFFER = "log.cleaner.dedupe.buffer.size";

  /** The settings of brokers that the model reports without a value in a file. */
  static final Map<String, String> BROKER_DEFAULTS =
      Map.of(
          "queued.max.requests",
          "500",
          "log.retention.hours",
          "168",
          "log.cleanup.policy",
          "delete",
          FETCHERS,
          "1",
          CLEANER_BUFFER,
          "134217728");

  /** The names of the pods whose voters don't follow their leader until they restart. */
  final Set<String> laggingVoters = new HashSet<>();

  /** The names of the pods whose brokers have a new volume, and haven't started with it. */
  final Set<String> empty = new HashSet<>();

  /** The names of the pods whose controllers have got a new volume in the last ten minutes. */
  final Set<String> rejoining = new HashSet<>();

  /** The names of the pods whose agents have marked their volumes as outdated. */
  final Set<String> markedOutdated = new HashSet<>();

  /** The names of the pods of combined nodes whose agents wait. */
  final Set<String> waitingVoters = new HashSet<>();

  /** The seconds after which the next start of a pod has its network, as behind a sidecar. */
  final Map<String, Integer> networkDelays = new HashMap<>();

  /**
   * The starts after which a running replica would discard records, although the agent has checked.
   */
  final List<String> harmfulStarts = new ArrayList<>();

  /** The number of further requests for the status of voters that get no response. */
  int unansweredRequests;

  GuardModel.Fault guardFault = GuardModel.Fault.NONE;

  /** The last line of the agent in each pod. */
  final Map<String, String> guardLines = new HashMap<>();

  /** The racks of the brokers that have one. */
  final Map<Integer, String> racks = new HashMap<>();

  /** The bytes of each replica of some topics. */
  final Map<String, Long> sizes = new HashMap<>();

  /** The free bytes of each broker's disk; -1 if brokers don't report them. */
  long freeBytes = -1;

  final Map<String, ServerProcess> running = new TreeMap<>();

  /** The names of the pods whose brokers don't catch up. */
  final Set<String> lagging = new HashSet<>();

  /** The ids of the brokers that have long not fetched the metadata log. */
  final Set<Integer> uninformed = new HashSet<>();

  final Map<String, TopicModel> topics = new TreeMap<>();

  /** The dynamic settings by broker id. The empty id stands for all brokers. */
  private final Map<String, Map<String, String>> dynamic = new TreeMap<>();

  final Set<AclBinding> acls = new HashSet<>();
  final Map<String, String> passwords = new TreeMap<>();
  final Map<String, Integer> iterations = new TreeMap<>();
  final Map<ClientQuotaEntity, Map<String, Double>> quotas = new HashMap<>();

  /** Makes a server start without the passwords that exist by then. */
  boolean losesPasswordsAtStart;

  /** Makes a server that starts refuse even the passwords that it has. */
  boolean refusesLoginsAtStart;

  /** The brokers that KRaft controllers know, also if they are down. */
  final Set<Integer> known = new TreeSet<>();

  final Set<Integer> voters = new TreeSet<>();
  final Map<Integer, Set<RaftVoterEndpoint>> voterEndpoints = new TreeMap<>();
  final Map<String, Short> features = new TreeMap<>();

  /** The topics whose settings the brokers fail to describe. */
  final Set<String> undescribable = new HashSet<>();

  /** True once the KRaft controllers have the metadata of the brokers. */
  boolean isLedByKraft;

  private int leadingServer = -1;
  private int leadingController = -1;

  /** The ids of the brokers that have run, by the names of their pods. */
  private final Map<String, Integer> brokerIds = new HashMap<>();

  /** The records that brokers have deleted because of their settings. */
  final List<Expiry> expiries = new ArrayList<>();

  /** The deletion of a record on one broker. */
  record Expiry(
      String topic,
      TopicModel.Partition partition,
      StoredRecord record,
      int broker,
      Cleanup cause) {}

  void start(ServerProcess process) {
    if (losesPasswordsAtStart) {
      process.lostPasswords.addAll(passwords.keySet());
    }
    process.refusesLogins = refusesLoginsAtStart;
    if (GuardModel.guards(process)
        && partitions().anyMatch(partition -> discardsRecords(process.id(), partition))) {
      harmfulStarts.add(process.pod);
    }
    Stream.of(markedOutdated, waitingVoters, networkDelays.keySet())
        .forEach(pods -> pods.remove(process.pod));
    if (process.mounted.getOrDefault("leaving", "").lines().anyMatch(process.pod::equals)) {
      rejoining.remove(process.pod);
    }
    process.autoJoins =
        rejoining.contains(process.pod)
            && process.mounted.getOrDefault("start.sh", "").contains(AUTO_JOIN);
    running.put(process.pod, process);
    if (process.isBroker()) {
      brokerIds.put(process.pod, process.id());
    }
    laggingVoters.remove(process.pod);
    if (empty.remove(process.pod)) {
      partitions()
          .filter(partition -> partition.dependsOn(process.id()))
          .forEach(partition -> partition.isTruncated = true);
    }
    if (process.isController() && voters.isEmpty()) {
      voters.addAll(process.members());
      features.put("metadata.version", process.metadataVersion());
    }
    if (process.isController()) {
      voterEndpoints.putIfAbsent(process.id(), endpoints(process));
    }
  }

  private boolean discardsRecords(int broker, TopicModel.Partition partition) {
    return partition.dependsOn(broker)
        && partition.replicas.stream()
            .anyMatch(other ->
                broker(other).isPresent()
                    && partition.ends.getOrDefault(other, 0L)
                        > partition.ends.getOrDefault(broker, 0L));
  }

  Set<RaftVoterEndpoint> endpoints(ServerProcess controller) {
    Set<RaftVoterEndpoint> endpoints = new HashSet<>();
    listeners(controller, "listeners")
        .forEach((name, address) ->
            endpoints.add(new RaftVoterEndpoint(name, controller.pod, port(address))));
    return endpoints;
  }

  void stop(String pod) {
    waitingVoters.remove(pod);
    ServerProcess process = running.remove(pod);
    if (process != null && process.isBroker()) {
      partitions().forEach(partition -> partition.lose(process.id()));
    }
  }

  /** Empties the volume of a node that isn't running. */
  void loseVolume(String pod) {
    rejoining.add(pod);
    Integer broker = brokerIds.get(pod);
    if (broker != null) {
      empty.add(pod);
      markedOutdated.remove(pod);
      partitions().forEach(partition -> partition.truncate(broker, 0));
    }
  }

  /**
   * Replaces the volume of a broker that isn't running by a copy that lacks the last record of each
   * log.
   */
  void restoreCopy(String pod) {
    Integer broker = brokerIds.get(pod);
    if (broker != null) {
      markedOutdated.remove(pod);
      partitions()
          .forEach(
              partition -> partition.truncate(broker, partition.ends.getOrDefault(broker, 0L) - 1));
    }
  }

  /** Forgets everything, since the last volume is gone. */
  void loseMetadata() {
    Stream.of(topics, dynamic, passwords, iterations, quotas, voterEndpoints, features)
        .forEach(Map::clear);
    Stream.of(acls, known, voters, empty, rejoining, markedOutdated).forEach(Set::clear);
    isLedByKraft = false;
  }

  /** Lets each running broker delete the records that its effective settings don't keep. */
  void deleteExpired() {
    if (partitions().allMatch(partition -> partition.nextOffset == 0)) {
      return;
    }
    for (ServerProcess broker : brokers()) {
      Map<String, String> ofBroker = settings(broker);
      topics.forEach((name, topic) -> {
        Cleanup cleanup = Cleanup.of(ofBroker, topic.settings);
        topic.partitions.forEach(one -> deleteExpired(name, one, broker.id(), cleanup));
      });
    }
  }

  private void deleteExpired(
      String topic, TopicModel.Partition partition, int broker, Cleanup cleanup) {
    for (StoredRecord record : cleanup.expired(partition.logs.getOrDefault(broker, List.of()))) {
      expiries.add(new Expiry(topic, partition, record, broker, cleanup));
      partition.log(broker).remove(record);
      if (broker == partition.leader) {
        // Followers adopt the first offset of their leader.
        partition.inSync.forEach(follower -> partition.log(follower).remove(record));
      }
    }
  }

  ModelAuthorizer authorizer(ServerProcess broker) {
    return new ModelAuthorizer(acls, settings(broker));
  }

  /** Registers brokers, or else lets replicas catch up. Returns whether anything has changed. */
  boolean step() {
    if (leadingController().isPresent()
        && voters.addAll(
            processes(process -> process.autoJoins).stream().map(ServerProcess::id).toList())) {
      return true;
    }
    List<ServerProcess> started =
        processes(process -> process.isBroker() && !process.isRegistered && hasQuorum(process));
    for (ServerProcess broker : started) {
      broker.isRegistered = true;
      known.add(broker.id());
    }
    List<ServerProcess> brokers = brokers();
    isLedByKraft |=
        leadingController().isPresent()
            && !brokers.isEmpty()
            && brokers.stream().allMatch(broker -> broker.usesKraft() || broker.migrates());
    Set<Integer> fetching =
        brokers.stream()
            .filter(broker -> !lagging.contains(broker.pod))
            .map(ServerProcess::id)
            .collect(Collectors.toSet());
    return !started.isEmpty()
        || partitions()
            .map(partition -> partition.catchUp(fetching))
            .reduce(false, Boolean::logicalOr);
  }

  /** Checks whether the probe of a server passes. */
  boolean isReady(ServerProcess process) {
    return hasQuorum(process)
        && (process.isBroker() || !lagging.contains(process.pod))
        && (!process.isBroker()
            || (process.isRegistered
                && partitions()
                    .noneMatch(partition ->
                        partition.leader >= 0
                            && partition.replicas.contains(process.id())
                            && !partition.adding.contains(process.id())
                            && !partition.inSync.contains(process.id()))));
  }

  /** Checks whether the quorum serves that a server uses or belongs to. */
  boolean hasQuorum(ServerProcess process) {
    if (process.usesKraft()) {
      return leadingController().isPresent();
    }
    return process.isZooKeeper() ? hasMajority(process) : leadingServer().isPresent();
  }

  private boolean hasMajority(ServerProcess server) {
    Set<Integer> members = server.members();
    return members.isEmpty()
        || 2
                * processes(other ->
                        other.isZooKeeper() && members.contains(other.id()) && follows(other))
                    .size()
            > members.size();
  }

  /** Returns the leader of ZooKeeper. The server with the highest id wins an election. */
  OptionalInt leadingServer() {
    OptionalInt leader =
        elected(
            processes(process -> process.isZooKeeper() && hasMajority(process) && follows(process)),
            leadingServer);
    leadingServer = leader.orElse(-1);
    return leader;
  }

  OptionalInt leadingController() {
    List<ServerProcess> members =
        processes(
            process -> process.isController() && voters.contains(process.id()) && follows(process));
    OptionalInt leader =
        2 * members.size() > voters.size()
            ? elected(members, leadingController)
            : OptionalInt.empty();
    leadingController = leader.orElse(-1);
    return leader;
  }

  private static OptionalInt elected(List<ServerProcess> candidates, int former) {
    return candidates.stream().anyMatch(candidate -> candidate.id() == former)
        ? OptionalInt.of(former)
        : candidates.stream().mapToInt(ServerProcess::id).max();
  }

  List<ServerProcess> processes(Predicate<ServerProcess> which) {
    return running.values().stream().filter(which).toList();
  }

  /** Returns the registered brokers. */
  List<ServerProcess> brokers() {
    return processes(process -> process.isRegistered);
  }

  Optional<ServerProcess> broker(int id) {
    return brokers().stream().filter(broker -> broker.id() == id).findFirst();
  }

  Stream<TopicModel.Partition> partitions() {
    return topics.values().stream().flatMap(topic -> topic.partitions.stream());
  }

  Map<String, String> dynamic(String broker) {
    return dynamic.computeIfAbsent(broker, first -> new TreeMap<>());
  }

  /** Returns the effective settings of a server. */
  Map<String, String> settings(ServerProcess process) {
    Map<String, String> settings = new TreeMap<>(process.file);
    if (process.isBroker()) {
      settings.putAll(dynamic(""));
      settings.putAll(dynamic(Integer.toString(process.id())));
    }
    return settings;
  }

  /** Checks whether a voter has the latest metadata. */
  boolean follows(ServerProcess voter) {
    return !laggingVoters.contains(voter.pod);
  }

  /** Checks whether a broker needs more than its heap, which is 512 MiB. */
  boolean exhaustsHeap(ServerProcess process) {
    return process.isBroker()
        && Long.parseLong(settings(process).getOrDefault(CLEANER_BUFFER, "0")) >= 512L << 20;
  }

  /** Returns the line with which the agent in a broker delays its start; empty if it doesn't. */
  Optional<String> waitingLine(ServerProcess process) {
    Optional<String> line =
        GuardModel.guards(process) ? new GuardModel(this, process).waitingLine() : Optional.empty();
    if (line.isPresent() && process.isController()) {
      waitingVoters.add(process.pod);
    }
    return line;
  }

  /** Returns the settings of a topic that has none of its own. */
  Map<String, String> topicDefaults() {
    return topicDefaults(brokers().stream().findFirst().map(this::settings).orElse(Map.of()));
  }

  /** Returns the settings that topics inherit from a broker with these settings. */
  static Map<String, String> topicDefaults(Map<String, String> ofBroker) {
    Map<String, String> settings = new TreeMap<>(TOPIC_DEFAULTS);
    for (TimeUnit unit : List.of(TimeUnit.HOURS, TimeUnit.MINUTES)) {
      Optional.ofNullable(ofBroker.get("log.retention." + unit.name().toLowerCase(Locale.ROOT)))
          .map(value -> Math.max(-1, unit.toMillis(Long.parseLong(value))))
          .ifPresent(millis -> settings.put("retention.ms", millis.toString()));
    }
    settings.replaceAll(
        (name, value) -> ofBroker.getOrDefault(name, ofBroker.getOrDefault("log." + name, value)));
    return settings;
  }

  /** Returns the effective settings of a topic. */
  Map<String, String> settings(TopicModel topic) {
    Map<String, String> settings = topicDefaults();
    settings.putAll(topic.settings);
    return settings;
  }

  /** Returns the parts of a setting such as {@code listeners}, by the name of the listener. */
  Map<String, String> listeners(ServerProcess process, String setting) {
    Map<String, String> parts = new TreeMap<>();
    for (String part : settings(process).getOrDefault(setting, "").split(",", -1)) {
      String[] words = part.split(":(//)?", 2);
      if (words.length == 2) {
        parts.put(words[0], words[1]);
      }
    }
    return parts;
  }

  /** Returns the name of the listener that a server has at a port. */
  Optional<String> listenerAt(ServerProcess process, int port) {
    return listeners(process, "listeners").entrySet().stream()
        .filter(listener -> port(listener.getValue()) == port)
        .map(Map.Entry::getKey)
        .findFirst();
  }

  String protocol(ServerProcess process, String listener) {
    return listeners(process, "listener.security.protocol.map").getOrDefault(listener, "");
  }

  /** Returns the certificate that a listener presents; empty without TLS. */
  Optional<X509Certificate> certificate(ServerProcess process, String listener) {
    String path =
        process.file.getOrDefault(
            "listener.name." + listener.toLowerCase(Locale.ROOT) + ".ssl.keystore.location", "");
    String pem = process.mounted.getOrDefault(path.substring(path.lastIndexOf('/') + 1), "");
    int begin = pem.indexOf("-----BEGIN CERTIFICATE");
    if (begin < 0 || !protocol(process, listener).endsWith("SSL")) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          (X509Certificate)
              CertificateFactory.getInstance("X.509")
                  .generateCertificate(
                      new ByteArrayInputStream(
                          pem.substring(begin).getBytes(StandardCharsets.UTF_8))));
    } catch (CertificateException e) {
      throw new AssertionError(path, e);
    }
  }

  /** Checks whether a client that connects to a host accepts the listener's certificate. */
  boolean isTrusted(ServerProcess process, String listener, String host) {
    try {
      Optional<X509Certificate> certificate = certificate(process, listener);
      return certificate.isEmpty()
          ? !protocol(process, listener).endsWith("SSL")
          : Stream.ofNullable(certificate.get().getSubjectAlternativeNames())
              .flatMap(Collection::stream)
              .anyMatch(name -> name.get(1).equals(host));
    } catch (CertificateException e) {
      throw new AssertionError(host, e);
    }
  }

  private static int port(String address) {
    return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
  }

  /** Counts a request for the status of a voter, and returns whether it gets a response. */
  boolean responds() {
    unansweredRequests = Math.max(-1, unansweredRequests - 1);
    return unansweredRequests < 0;
  }
}
