package dev.slipway.verify.internal.probe;

import dev.slipway.admin.internal.client.KafkaAdmin;
import dev.slipway.admin.internal.client.KafkaReleases;
import dev.slipway.admin.internal.request.KafkaErrors;
import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.internal.admin.BrokersUnavailableException;
import dev.slipway.core.internal.admin.ClusterAdmin.SettingInForce;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.change.TopicDefaults;
import dev.slipway.core.internal.protocol.BrokerQuestion;
import dev.slipway.core.internal.settings.ProtocolSetting;
import dev.slipway.core.internal.settings.Setting;
import dev.slipway.core.internal.settings.SettingsCatalog;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.Stopwatch;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.probe.Access.Door;
import dev.slipway.core.probe.ProbeResult;
import dev.slipway.core.problem.RequestRefusedException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that all brokers report the same values for the specified settings and for the defaults of
 * topics. Other differences from the plan are notes, since patches and Kafka's tools cause them on
 * purpose.
 */
record BrokerSettingsProbe(ClusterPlan plan, Door door, KafkaRequests kafka, Queue<String> notes) {
  static final String NAME = "broker settings";
  private static final Duration RESPONSE = Duration.ofSeconds(10);
  private static final int MAX_NAMES = 5;

  /** Returns the result; none if brokers don't respond, which other probes report. */
  List<ProbeResult> run(Deadline deadline) {
    Stopwatch begin = Stopwatch.start();
    Map<Integer, Map<String, SettingInForce>> reported = new TreeMap<>();
    try {
      deadline.check(
          () -> {
            reported.putAll(read(deadline));
            return unequal(reported);
          },
          List::isEmpty);
    } catch (RequestRefusedException | BrokersUnavailableException e) {
      // The time-out of a repeated request doesn't undo an earlier response.
      if (reported.isEmpty()) {
        notes.add("the settings of brokers are not compared: " + KafkaErrors.seen(e));
        return List.of();
      }
    }
    noteVersions(reported, deadline);
    List<String> unequal = unequal(reported);
    if (!unequal.isEmpty()) {
      return List.of(
          ProbeResult.failed(
              NAME,
              "kafka",
              begin.elapsed(),
              ShortList.of(unequal, MAX_NAMES),
              "the specified value on every broker",
              "brokers have started with different configuration files: deploy the specification again"));
    }
    noteUnplanned(reported);
    List<Integer> withOwn =
        reported.entrySet().stream()
            .filter(broker -> broker.getValue().values().stream().anyMatch(SettingInForce::changed))
            .map(Map.Entry::getKey)
            .toList();
    return List.of(
        ProbeResult.passed(
            NAME,
            "kafka",
            begin.elapsed(),
            "the same on all brokers"
                + (withOwn.isEmpty()
                    ? ""
                    : ", except values that were set only for brokers " + withOwn)));
  }

  private Set<String> names() {
    Set<String> names = new TopicDefaults(plan.spec().kafka().version()).names();
    plan.spec()
        .kafka()
        .settings()
        .forEach((name, value) -> {
          if (SettingValues.isLiteral(value) && !Secrets.isSecret(name)) {
            names.add(name);
          } else {
            names.remove(name);
          }
        });
    return names;
  }

  private Map<Integer, Map<String, SettingInForce>> read(Deadline deadline) {
    Set<String> names = names();
    names.add(ProtocolSetting.NAME);
    KafkaRequests limited = kafka.within(deadline);
    return new KafkaAdmin(limited)
        .settings(
            names,
            TopicReader.ids(limited.brokers()).stream()
                .filter(BrokerAddresses.of(plan, door).ids()::contains)
                .toList());
  }

  /** Returns the settings that differ, except where a value was set for a single broker. */
  private List<String> unequal(Map<Integer, Map<String, SettingInForce>> reported) {
    List<String> unequal = new ArrayList<>();
    for (String name : names()) {
      Map<String, List<Integer>> brokers = new TreeMap<>();
      reported.forEach((id, settings) -> {
        if (!isSetForOne(name, settings)) {
          brokers
              .computeIfAbsent(
                  Optional.ofNullable(settings.get(name))
                      .map(used -> SettingValues.canonical(name, used.value()))
                      .orElse("not set"),
                  first -> new ArrayList<>())
              .add(id);
        }
      });
      if (brokers.size() > 1) {
        unequal.add(
            name
                + " is "
                + brokers.entrySet().stream()
                    .map(value -> value.getKey() + " on brokers " + value.getValue())
                    .collect(Collectors.joining(" and ")));
      }
    }
    return unequal;
  }

  /** Checks for a value of one broker. One in milliseconds also hides the other units. */
  private static boolean isSetForOne(String name, Map<String, SettingInForce> settings) {
    return Optional.ofNullable(settings.get(name.replaceFirst("\\.(hours|minutes)$", ".ms")))
        .filter(SettingInForce::changed)
        .isPresent();
  }

  private void noteUnplanned(Map<Integer, Map<String, SettingInForce>> reported) {
    Set<String> others = new TreeSet<>();
    for (String name : names()) {
      Optional<String> planned = plan.brokers().get(0).config().value(name);
      reported.values().stream()
          .flatMap(settings -> Stream.ofNullable(settings.get(name)))
          .filter(used ->
              planned
                  .map(value -> !SettingValues.areSame(name, value, used.value()))
                  .orElseGet(() -> !isDefault(name, used.value())))
          .forEach(used -> others.add(name + "=" + used.value()));
    }
    if (!others.isEmpty()) {
      notes.add(
          "brokers use values that the specification doesn't have: "
              + ShortList.of(List.copyOf(others), MAX_NAMES));
    }
  }

  private boolean isDefault(String name, String value) {
    return SettingsCatalog.kafkaBroker(plan.spec().kafka().version())
        .find(name)
        .flatMap(Setting::defaultValue)
        .filter(known -> SettingValues.areSame(name, known, value))
        .isPresent();
  }

  private void noteVersions(Map<Integer, Map<String, SettingInForce>> reported, Deadline deadline) {
    String specified = plan.spec().kafka().version();
    Map<BrokerProtocol, List<Integer>> brokers = new TreeMap<>();
    reported.forEach((id, settings) ->
        version(id, settings, deadline)
            .ifPresent(
                version -> brokers.computeIfAbsent(version, first -> new ArrayList<>()).add(id)));
    BrokerProtocol.of(specified).ifPresent(brokers::remove);
    brokers.forEach((version, ids) ->
        notes.add(
            "brokers "
                + ids
                + " run Kafka "
                + version
                + ", but the specification has "
                + specified));
  }

  /** Returns the version of a broker. With ZooKeeper, only its default protocol shows it. */
  private Optional<BrokerProtocol> version(
      int id, Map<String, SettingInForce> settings, Deadline deadline) {
    if (!plan.usesKraft(NodeRole.BROKER)) {
      return Optional.ofNullable(settings.get(ProtocolSetting.NAME))
          .filter(protocol -> protocol.inFile().isEmpty())
          .flatMap(protocol -> BrokerProtocol.of(protocol.value()));
    }
    try {
      return deadline.passed()
          ? Optional.empty()
          : KafkaReleases.known(
              BrokerQuestion.metadataLevel(
                  BrokerAddresses.of(plan, door).address(id),
                  door.security(),
                  deadline.attemptLimit(RESPONSE)));
    } catch (IOException reportedByOtherProbes) {
      return Optional.empty();
    }
  }
}
