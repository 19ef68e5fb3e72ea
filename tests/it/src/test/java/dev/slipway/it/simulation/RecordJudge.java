package dev.slipway.it.simulation;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.TopicSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The invariant that an acknowledged record is lost only by a step by hand, or by a value that a
 * caller has changed or named. It knows the model and the specifications, and no diff.
 */
final class RecordJudge {

  /** The name that stands for all brokers in place of a topic. */
  static final String BROKERS = "";

  static final List<String> SETTINGS = List.of("retention.ms", "retention.bytes", "cleanup.policy");

  private final Simulation simulation;
  private final KafkaModel kafka;

  /** The stored specification, and the one of the running call. */
  private ClusterSpec stored;

  private ClusterSpec given;

  /** The settings that the running call asks for. */
  private final Set<Setting> requested = new HashSet<>();

  /** The settings that unfinished calls have stored, each with the values that it replaces. */
  private final Map<Setting, Set<String>> unfinished = new HashMap<>();

  /** The records that the present settings, or the requested ones, don't keep. */
  private final Set<StoredRecord> expendable = identitySet();

  /** The records that somebody has given up for good. */
  private final Set<StoredRecord> givenUp = identitySet();

  private IdentityHashMap<StoredRecord, String> present = new IdentityHashMap<>();

  /** The records that have expired during the running restore; empty if none runs. */
  private Optional<List<KafkaModel.Expiry>> duringRestore = Optional.empty();

  private Set<String> deleted = Set.of();

  RecordJudge(Simulation simulation, ClusterSpec spec) {
    this.simulation = simulation;
    this.kafka = simulation.kafka;
    this.stored = spec;
    this.given = spec;
  }

  /** A setting of a topic, or the default of the brokers for it. */
  record Setting(String topic, String name) {

    /** Returns the settings that decide which records the topics of some specifications keep. */
    static Stream<Setting> of(ClusterSpec... specs) {
      return Stream.concat(
              Stream.of(BROKERS),
              Stream.of(specs).flatMap(spec -> spec.kafka().topics().stream()).map(TopicSpec::name))
          .distinct()
          .flatMap(topic -> SETTINGS.stream().map(name -> new Setting(topic, name)));
    }

    Optional<String> in(ClusterSpec spec) {
      if (topic.equals(BROKERS)) {
        return spec.kafka().settings().keySet().stream().anyMatch(this::isSetBy)
            ? Optional.ofNullable(KafkaModel.topicDefaults(spec.kafka().settings()).get(name))
            : Optional.empty();
      }
      return spec.kafka().topics().stream()
          .filter(one -> one.name().equals(topic))
          .flatMap(one -> Stream.ofNullable(one.settings().get(name)))
          .findFirst();
    }

    /** Checks whether a setting of brokers is this default, in any unit. */
    boolean isSetBy(String ofBroker) {
      return ofBroker.replaceFirst("(hours|minutes)$", "ms").equals("log." + name);
    }

    /** Checks whether a specification has the topic. One that is left out stays as it is. */
    boolean isManagedBy(ClusterSpec spec) {
      return topic.equals(BROKERS)
          || spec.kafka().topics().stream().anyMatch(one -> one.name().equals(topic));
    }
  }

  private static Set<StoredRecord> identitySet() {
    return Collections.newSetFromMap(new IdentityHashMap<>());
  }

  /**
   * Notes that a caller asks for the values in which a specification differs from the stored one.
   */
  void request(ClusterSpec spec, Predicate<Setting> isNamed) {
    given = spec;
    Setting.of(stored, spec)
        .filter(setting -> setting.isManagedBy(spec))
        .filter(setting -> !setting.in(stored).equals(setting.in(spec)) || isNamed.test(setting))
        .forEach(setting -> {
          requested.add(setting);
          Set<String> former = unfinished.computeIfAbsent(setting, first -> new HashSet<>());
          former.addAll(setting.in(stored).stream().toList());
          former.add(inForce(setting));
        });
    findExpendable();
  }

  private String inForce(Setting setting) {
    TopicModel topic = kafka.topics.getOrDefault(setting.topic(), new TopicModel());
    return kafka.settings(topic).getOrDefault(setting.name(), "");
  }

  /**
   * Notes the end of a call. What a failed call has stored stays requested.
   *
   * @param isComplete whether the call has made all changes that it has asked for
   */
  void end(ClusterSpec nowStored, boolean isComplete) {
    if (isComplete) {
      unfinished.keySet().removeAll(requested);
    }
    stored = nowStored;
    given = nowStored;
    requested.clear();
    findExpendable();
  }

  /**
   * Notes a value that is set by hand. It replaces an earlier request, unless it looks unchanged.
   */
  void overrule(Setting setting, String value) {
    if (!unfinished.getOrDefault(setting, Set.of()).contains(value)) {
      unfinished.remove(setting);
    }
  }

  /** Gives up the records of some topics. */
  void giveUp(Predicate<String> topics) {
    present.forEach((record, topic) -> {
      if (topics.test(topic)) {
        givenUp.add(record);
      }
    });
  }

  /** Sets the topics that the running call deletes, with the records that they get meanwhile. */
  void setDeleted(Set<String> topics) {
    deleted = topics;
  }

  /** Gives up the records that no replica in sync has. A failure by hand has left them so. */
  void giveUpOutOfSync() {
    for (TopicModel.Partition partition : kafka.partitions().toList()) {
      Set<StoredRecord> safe = identitySet();
      partition.inSync.forEach(
          broker -> safe.addAll(partition.logs.getOrDefault(broker, List.of())));
      partition.logs.values().stream()
          .flatMap(List::stream)
          .filter(record -> !safe.contains(record))
          .forEach(givenUp::add);
    }
  }

  /** Finds the records that may expire. A broker that is down starts with the stored settings. */
  void findExpendable() {
    expendable.clear();
    Set<Setting> earlier = new HashSet<>(unfinished.keySet());
    Set<Setting> all = new HashSet<>(earlier);
    all.addAll(requested);
    for (int id = 0; id < Math.max(stored.kafka().brokers(), given.kafka().brokers()); id++) {
      findExpendable(id, Set.of(), stored);
      findExpendable(id, earlier, stored);
      findExpendable(id, requested, given);
      findExpendable(id, all, given);
    }
  }

  private void findExpendable(int broker, Set<Setting> asked, ClusterSpec spec) {
    Map<String, String> ofBroker =
        new HashMap<>(kafka.broker(broker).map(one -> one.file).orElse(spec.kafka().settings()));
    ofBroker.putAll(kafka.dynamic(""));
    for (Setting setting : asked) {
      if (setting.topic().equals(BROKERS)) {
        ofBroker.keySet().removeIf(setting::isSetBy);
        setting.in(spec).ifPresent(value -> ofBroker.put("log." + setting.name(), value));
      }
    }
    ofBroker.putAll(kafka.dynamic(Integer.toString(broker)));
    kafka.topics.forEach((name, topic) -> {
      Map<String, String> own = new HashMap<>(topic.settings);
      asked.stream()
          .filter(setting -> setting.topic().equals(name) && setting.isManagedBy(spec))
          .forEach(one -> own.compute(one.name(), (key, former) -> one.in(spec).orElse(null)));
      Cleanup cleanup = Cleanup.of(ofBroker, own);
      topic.partitions.stream()
          .flatMap(partition -> partition.logs.values().stream())
          .forEach(log -> expendable.addAll(cleanup.expired(log)));
    });
  }

  void beginRestore() {
    duringRestore = Optional.of(new ArrayList<>());
  }

  /** Checks that restored records have expired only by the settings with which the restore ends. */
  void endRestore() {
    for (KafkaModel.Expiry expiry : duringRestore.orElseThrow()) {
      Cleanup last =
          Cleanup.of(
              kafka.settings(kafka.broker(expiry.broker()).orElseThrow()),
              kafka.topics.getOrDefault(expiry.topic(), new TopicModel()).settings);
      simulation.require(
          expiry.cause().equals(last),
          "restored records of %s expire by %s, but it ends with %s"
              .formatted(expiry.topic(), expiry.cause(), last));
    }
    duringRestore = Optional.empty();
  }

  /** Judges what has happened since the last event. */
  void check(boolean isByHand) {
    duringRestore.ifPresent(all -> all.addAll(kafka.expiries));
    for (KafkaModel.Expiry expiry : kafka.expiries) {
      simulation.require(
          !givenUp.add(expiry.record())
              || isByHand
              || duringRestore.isPresent()
              || expendable.contains(expiry.record()),
          "records of %s expire by %s, which nobody has asked for"
              .formatted(expiry.topic(), expiry.cause()));
    }
    kafka.expiries.clear();
    IdentityHashMap<StoredRecord, String> now = new IdentityHashMap<>();
    kafka.topics.forEach((name, topic) ->
        topic.partitions.stream()
            .flatMap(partition -> partition.logs.values().stream())
            .flatMap(List::stream)
            .forEach(record -> now.put(record, name)));
    present.forEach((record, topic) ->
        simulation.require(
            now.containsKey(record)
                || topic.startsWith("__")
                || deleted.contains(topic)
                || isByHand
                || givenUp.contains(record),
            "the last copy of records of " + topic + " is gone"));
    present = now;
    givenUp.removeIf(record -> !now.containsKey(record));
  }
}
