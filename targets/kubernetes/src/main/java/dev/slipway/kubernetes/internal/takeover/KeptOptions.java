package dev.slipway.kubernetes.internal.takeover;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.internal.text.Finding;
import dev.slipway.core.internal.version.Version;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.NodeSpec;
import dev.slipway.core.model.PrintableText;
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
    options.versions(foreign, spec.kafka());
    options.replicas(foreign.spec().kafka(), spec.kafka());
    return options.differences;
  }

  private void compare(ClusterSpec running, ClusterSpec spec) {
    same("namespaces", running, spec, ClusterSpec::namespaces);
    same("quorum", running, spec, KeptOptions::quorum);
    same("migration", running, spec, ClusterSpec::migration);
    same("mesh", running, spec, ClusterSpec::mesh);
    same("listeners", running, spec, ClusterSpec::listeners);
    same("security", running, spec, ClusterSpec::security);
    same("monitoring", running, spec, ClusterSpec::monitoring);
    same("networkPolicies", running, spec, ClusterSpec::networkPolicies);
    same("kafka.clientPort", running.kafka(), spec.kafka(), KafkaSpec::clientPort);
    same("kafka.internalPort", running.kafka(), spec.kafka(), KafkaSpec::internalPort);
    same("kafka.sasl", running.kafka(), spec.kafka(), KafkaSpec::sasl);
    same("kafka.jmx", running.kafka(), spec.kafka(), KafkaSpec::jmx);
    same("kafka.rackLabel", running.kafka(), spec.kafka(), KafkaSpec::rackLabel);
    for (NodeRole role : NodeRole.values()) {
      NodeLayout.nodes(running, role)
          .ifPresent(
              before ->
                  NodeLayout.nodes(spec, role)
                      .ifPresent(
                          after -> {
                            this.<NodeSpec>same(
                                "number of " + role.word() + " nodes",
                                before,
                                after,
                                NodeSpec::count);
                            this.<NodeSpec>same(
                                role.program() + ".layout", before, after, NodeSpec::layout);
                            this.<NodeSpec>same(
                                role.program() + ".storage", before, after, NodeSpec::storage);
                          }));
    }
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

  private void versions(ForeignCluster foreign, KafkaSpec kafka) {
    if (Version.of(kafka.version())
        .filter(version -> version.compareTo(Version.of(foreign.version()).orElseThrow()) < 0)
        .isPresent()) {
      add(
          "kafka.version",
          kafka.version(),
          foreign.version() + " or later",
          "use the version of the description");
    }
    Optional<BrokerProtocol> running = foreign.protocol().flatMap(BrokerProtocol::of);
    if (kafka.settings().containsKey(BrokerProtocol.SETTING)
        && running.isPresent()
        && !BrokerProtocol.of(kafka).equals(running)) {
      add(
          "kafka.settings[" + BrokerProtocol.SETTING + "]",
          kafka.settings().get(BrokerProtocol.SETTING),
          running.get() + ", the protocol of the running brokers",
          "change it after finish()");
    }
  }

  private void replicas(KafkaSpec running, KafkaSpec wanted) {
    Map<String, OptionalInt> present =
        running.topics().stream().collect(Collectors.toMap(TopicSpec::name, TopicSpec::replicas));
    for (TopicSpec topic : wanted.topics()) {
      OptionalInt now = present.get(topic.name());
      // The partitions of a topic without a number have different ones.
      if (now != null
          && topic.replicas().isPresent()
          && topic.replicas().getAsInt() < now.orElse(running.brokers())) {
        add(
            "kafka.topics[" + topic.name() + "].replicas",
            Integer.toString(topic.replicas().getAsInt()),
            "no fewer than any of its partitions has",
            "leave it out, and change it after finish()");
      }
    }
  }

  private <T> void same(String place, T running, T wanted, Function<T, Object> option) {
    if (!option.apply(running).equals(option.apply(wanted))) {
      add(
          place,
          text(option.apply(wanted)),
          text(option.apply(running)) + ", as it runs",
          "keep it as described, and change it after finish()");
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
