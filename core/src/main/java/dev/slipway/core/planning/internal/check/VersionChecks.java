package dev.slipway.core.planning.internal.check;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.facts.LoopbackFacts;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.version.KafkaDefect;
import dev.slipway.core.internal.version.KafkaRelease;
import dev.slipway.core.internal.version.Version;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.problem.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks the versions of Kafka and ZooKeeper. */
public final class VersionChecks {
  private static final Version KAFKA_WITHOUT_ZOOKEEPER = new Version(4, 0, 0);
  private static final Version KRAFT_FOR_ALL = new Version(3, 3, 0);
  private static final Version OLDEST_PROVEN_KAFKA = new Version(3, 8, 0);
  private static final Version OLDEST_PROVEN_ZOOKEEPER = new Version(3, 8, 0);
  private static final Version NEXT_LINE = new Version(3, 10, 0);

  private static final String FROM_FOLDER =
      "run mvn dependency:copy-dependencies -DoutputDirectory=kafka in a project that depends only on org.apache.kafka:kafka_2.13 of this version, and set slipway.servers or serversIn(...) to that folder";

  private VersionChecks() {}

  static void run(PlanningContext inputs, ProblemList problems) {
    Version oldest = inputs.facts() instanceof LoopbackFacts ? KRAFT_FOR_ALL : OLDEST_PROVEN_KAFKA;
    if (inputs.controllers() > 0) {
      checkKraft(inputs.spec().kafka().version(), oldest, problems);
      checkBuffers(inputs.spec().kafka(), problems);
    } else {
      checkKafka(inputs.spec().kafka().version(), oldest, problems);
    }
    inputs.zookeeper().ifPresent(zookeeper -> checkZooKeeper(zookeeper.version(), problems));
    List<BundledVersion> missing =
        bundled(inputs).stream().filter(version -> !version.isServed()).toList();
    if (inputs.facts() instanceof LoopbackFacts facts
        && facts.availableKafkaVersions().size() > 1
        && missing.stream().anyMatch(version -> version.place.equals("kafka.version"))) {
      // The version of ZooKeeper can't be judged yet: it depends on the choice.
      problems.error(
          ProblemCode.TARGET_VERSION,
          "kafka.version",
          inputs.spec().kafka().version(),
          String.join(" or ", facts.availableKafkaVersions()) + ", the versions of this target",
          ofConfluent(inputs.spec().kafka().version())
              .orElse("use one of these versions, or " + FROM_FOLDER));
    } else {
      missing.forEach(version -> reportNotBundled(version, problems));
    }
    if (missing.isEmpty() && inputs.facts() instanceof LoopbackFacts facts) {
      BrokerProtocol.of(facts.kafkaVersion())
          .ifPresent(running -> OlderKafkaChecks.run(inputs, running, problems));
    }
  }

  /**
   * Returns notes about later patch releases that run instead of the specified ones. The default
   * version of ZooKeeper gets none, since most specifications have it without naming it.
   */
  public static List<String> notes(PlanningContext inputs) {
    return bundled(inputs).stream()
        .filter(version -> version.isServed() && !version.there.equals(version.specified))
        .filter(version -> !version.isDefaultZooKeeper())
        .map(version ->
            version.place
                + ": "
                + version.there
                + " runs in place of "
                + version.specified
                + ", an older patch release")
        .toList();
  }

  /**
   * Returns the specified versions with those that the embedded target runs; empty on Kubernetes,
   * where images of all versions exist.
   */
  private static List<BundledVersion> bundled(PlanningContext inputs) {
    List<BundledVersion> versions = new ArrayList<>();
    if (inputs.facts() instanceof LoopbackFacts facts) {
      versions.add(
          new BundledVersion(
              "kafka.version", inputs.spec().kafka().version(), facts.kafkaVersion()));
      inputs
          .zookeeper()
          .map(ZooKeeperSpec::version)
          .ifPresent(version ->
              versions.add(
                  new BundledVersion("zookeeper.version", version, facts.zookeeperVersion())));
    }
    return versions;
  }

  private static void checkKafka(String text, Version oldest, ProblemList problems) {
    Optional<Version> version = Version.of(text);
    if (version.isEmpty()) {
      return;
    }
    if (version.get().compareTo(KAFKA_WITHOUT_ZOOKEEPER) >= 0) {
      problems.error(
          ProblemCode.VERSION_WITHOUT_ZOOKEEPER,
          "kafka.version",
          text,
          "Kafka "
              + PrintableText.of(text)
              + " can't run with ZooKeeper, since Kafka 4.0 removed ZooKeeper (KIP-833).",
          "use " + Option.VERSION.with(KafkaSpec.DEFAULT_VERSION) + ", or " + Option.KRAFT);
    } else if (isUnproven(version.get(), oldest)) {
      warnOfUntested("kafka.version", text, "3.8 or 3.9", KafkaSpec.DEFAULT_VERSION, problems);
    }
  }

  private static void checkKraft(String text, Version oldest, ProblemList problems) {
    Version.of(text)
        .ifPresent(version -> {
          if (version.compareTo(KRAFT_FOR_ALL) < 0) {
            problems.error(
                ProblemCode.VERSION_WITHOUT_KRAFT,
                "kafka.version",
                text,
                "3.3 or later, since earlier versions of KRaft are not ready for production"
                    + " (KIP-833)",
                "use "
                    + Option.VERSION.with(KafkaSpec.DEFAULT_VERSION)
                    + ", or "
                    + Option.ZOOKEEPER);
          } else if (version.compareTo(oldest) < 0) {
            warnOfUntested(
                "kafka.version", text, "3.8 or later", KafkaSpec.DEFAULT_VERSION, problems);
          }
        });
  }

  private static void checkBuffers(KafkaSpec kafka, ProblemList problems) {
    String version =
        kafka.image().isEmpty() ? KafkaRelease.imageTag(kafka.version()) : kafka.version();
    if (KafkaDefect.COORDINATOR_BUFFERS.affects(version)
        && kafka.settings().containsKey("message.max.bytes")) {
      problems.warning(
          ProblemCode.VERSION_UNPROVEN,
          "kafka.version",
          kafka.version(),
          "a later release, since a large message.max.bytes can exhaust the heap of this one ("
              + KafkaDefect.COORDINATOR_BUFFERS.id()
              + ")",
          "use the newest patch release, or set max.message.bytes of the topics instead");
    }
  }

  private static void checkZooKeeper(String text, ProblemList problems) {
    Version.of(text)
        .filter(version -> isUnproven(version, OLDEST_PROVEN_ZOOKEEPER))
        .ifPresent(version ->
            warnOfUntested(
                "zookeeper.version", text, "3.8 or 3.9", ZooKeeperSpec.DEFAULT_VERSION, problems));
  }

  private static boolean isUnproven(Version version, Version oldest) {
    return version.compareTo(oldest) < 0 || version.compareTo(NEXT_LINE) >= 0;
  }

  private static void warnOfUntested(
      String place, String text, String expectation, String example, ProblemList problems) {
    problems.warning(
        ProblemCode.VERSION_UNPROVEN,
        place,
        text,
        expectation + ", with which Slipway is tested",
        "use " + Option.VERSION.with(example));
  }

  private static void reportNotBundled(BundledVersion version, ProblemList problems) {
    problems.error(
        ProblemCode.TARGET_VERSION,
        version.place,
        version.specified,
        version.there + ", the version of this target",
        !version.place.equals("kafka.version")
            ? "leave the version out, or deploy on Kubernetes"
            : ofConfluent(version.specified)
                .orElse(
                    Version.isSinceFour(version.specified) && !Version.isSinceFour(version.there)
                        ? "add the artifact dev.slipway:slipway-kafka-server-4.3 for 4.3.1, or "
                            + FROM_FOLDER
                        : "use the version " + version.there + ", or " + FROM_FOLDER));
  }

  /** Returns the fix for a tag of Confluent's images 7 and 8, which have Kafka 3 and 4. */
  private static Optional<String> ofConfluent(String version) {
    return Version.of(version)
        .filter(tag -> tag.major() == 7 || tag.major() == 8)
        .map(tag ->
            "use a version of Apache Kafka, or leave the version out; Confluent's tag %s has Kafka %d.%d"
                .formatted(version, tag.major() - 4, tag.minor()));
  }

  /** A specified version, and the one that the target runs. */
  private record BundledVersion(String place, String specified, String there) {
    boolean isDefaultZooKeeper() {
      return place.equals("zookeeper.version") && specified.equals(ZooKeeperSpec.DEFAULT_VERSION);
    }

    /**
     * Returns whether the target runs the specified version or a later patch release, which has the
     * same features and settings.
     */
    boolean isServed() {
      return specified.equals(there)
          || Version.of(specified)
              .flatMap(older -> Version.of(there).filter(newer -> newer.isPatchOf(older)))
              .isPresent();
    }
  }
}
