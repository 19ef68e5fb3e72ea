package dev.slipway.kubernetes.internal.engine.takeover;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.internal.listener.ListenerNeeds;
import dev.slipway.core.internal.settings.ProtocolSetting;
import dev.slipway.core.internal.text.Finding;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.version.Version;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.NodeSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.plan.NodeRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Finds the differences between two specifications that a takeover or its way back would not
 * survive.
 */
final class KeptOptions {
  private final List<String> differences = new ArrayList<>();

  private KeptOptions() {}

  /** Returns a line for each option of a specification that doesn't fit the running cluster. */
  static List<String> differences(ForeignCluster foreign, ClusterSpec spec) {
    KeptOptions options = new KeptOptions();
    options.compare(foreign.spec(), spec);
    options.compareVersions(foreign, spec.kafka());
    options.compareReplicas(foreign.spec().kafka(), spec.kafka());
    return options.differences;
  }

  private void compare(ClusterSpec running, ClusterSpec spec) {
    compareOption("namespaces", running, spec, ClusterSpec::namespaces);
    compareOption("quorum", running, spec, KeptOptions::quorum);
    compareOption("migration", running, spec, ClusterSpec::migration);
    compareOption("mesh", running, spec, ClusterSpec::mesh);
    compareOption("listeners", running, spec, one -> listeners(one, running));
    compareOption("security", running, spec, ClusterSpec::security);
    compareOption("monitoring", running, spec, ClusterSpec::monitoring);
    compareOption("networkPolicies", running, spec, ClusterSpec::networkPolicies);
    compareOption("kafka.clientPort", running.kafka(), spec.kafka(), KafkaSpec::clientPort);
    compareOption("kafka.internalPort", running.kafka(), spec.kafka(), KafkaSpec::internalPort);
    compareOption("kafka.sasl", running.kafka(), spec.kafka(), KafkaSpec::sasl);
    compareOption("kafka.jmx", running.kafka(), spec.kafka(), KafkaSpec::jmx);
    compareOption("kafka.rackLabel", running.kafka(), spec.kafka(), KafkaSpec::rackLabel);
    for (NodeRole role : NodeRole.values()) {
      NodeLayout.nodes(running, role)
          .ifPresent(before ->
              NodeLayout.nodes(spec, role)
                  .ifPresent(after -> {
                    this.<NodeSpec>compareOption(
                        "number of " + role.word() + " nodes", before, after, NodeSpec::count);
                    this.<NodeSpec>compareOption(
                        role.program() + ".layout", before, after, NodeSpec::layout);
                    this.<NodeSpec>compareOption(
                        role.program() + ".storage", before, after, NodeSpec::storage);
                  }));
    }
  }

  /** Returns the listeners. One for pods may also be specified with the names of the pods. */
  private static List<ListenerSpec> listeners(ClusterSpec spec, ClusterSpec running) {
    return spec.listeners().stream()
        .map(listener ->
            running.listeners().stream()
                .filter(ofPods ->
                    !ofPods.hasExposure()
                        && ofPods.name().equals(listener.name())
                        && ofPods.port().equals(listener.port()))
                .filter(ofPods ->
                    ListenerNeeds.of(spec).of(listener.name()).orElseThrow()
                        instanceof ExposureNeeds.GivenAddress)
                .findFirst()
                .orElse(listener))
        .toList();
  }

  private static String quorum(ClusterSpec spec) {
    if (spec.quorum() instanceof ZooKeeperSpec servers) {
      return "ZooKeeper with the chroot '"
          + servers.chroot()
          + "'"
          + servers.exposure().map(exposure -> " and " + exposure).orElse("");
    }
    return spec.quorum() instanceof KraftSpec ? "dedicated controllers" : spec.quorum().toString();
  }

  private void compareVersions(ForeignCluster foreign, KafkaSpec kafka) {
    if (Version.of(kafka.version())
        .filter(version -> version.compareTo(Version.of(foreign.version()).orElseThrow()) < 0)
        .isPresent()) {
      add(
          "kafka.version",
          kafka.version(),
          foreign.version() + " or later",
          "use the version of inspect().spec()");
    }
    Optional<BrokerProtocol> running = foreign.protocol().flatMap(BrokerProtocol::of);
    if (kafka.settings().containsKey(ProtocolSetting.NAME)
        && running.isPresent()
        && !ProtocolSetting.effective(kafka).equals(running)) {
      add(
          "kafka.settings[" + ProtocolSetting.NAME + "]",
          kafka.settings().get(ProtocolSetting.NAME),
          running.get() + ", the protocol of the running brokers",
          "change this setting after finish()");
    }
  }

  private void compareReplicas(KafkaSpec running, KafkaSpec wanted) {
    Map<String, OptionalInt> present =
        running.topics().stream().collect(Collectors.toMap(TopicSpec::name, TopicSpec::replicas));
    for (TopicSpec topic : wanted.topics()) {
      OptionalInt now = present.get(topic.name());
      // The partitions of a topic without a number have different ones.
      if (now != null
          && topic.replicas().isPresent()
          && topic.replicas().getAsInt() < now.orElse(running.brokers())) {
        differences.add(
            Finding.of(
                    "kafka.topics[" + topic.name() + "].replicas",
                    "A takeover can't lower the replication factor to "
                        + topic.replicas().getAsInt()
                        + ". Partitions of this topic may have more replicas.",
                    "remove " + Option.REPLICAS + " from the topic, and set it after finish()")
                .toString());
      }
    }
  }

  private <T> void compareOption(String place, T running, T wanted, Function<T, Object> option) {
    if (!option.apply(running).equals(option.apply(wanted))) {
      add(
          place,
          text(option.apply(wanted)),
          text(option.apply(running)) + ", as in the running release",
          "keep the running value for the takeover, and change it after finish()");
    }
  }

  private static String text(Object value) {
    return value instanceof Optional<?> optional
        ? optional.map(Object::toString).orElse("none")
        : value.toString();
  }

  private void add(String place, String value, String expectation, String fix) {
    differences.add(Finding.of(place, PrintableText.of(value), expectation, fix).toString());
  }
}
