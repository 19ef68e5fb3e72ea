package dev.slipway.core.internal.migration;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.TargetFacts;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.copy.MigrationCopies;
import dev.slipway.core.internal.layout.NodeStorage;
import dev.slipway.core.internal.quorum.Migrations;
import dev.slipway.core.internal.settings.ProtocolSetting;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.MigrationSpec.Phase;
import dev.slipway.core.model.NodeSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks the specifications before and after a migration. An instance is for one run. */
final class MigrationChecks {
  private static final String POLICY = "alter.config.policy.class.name";
  private static final String COMPATIBILITY = "alter.config.policy.kraft.compatibility.enable";

  private final KraftMigration migration;
  private final ClusterSpec deployed;
  private final List<Problem> problems = new ArrayList<>();

  MigrationChecks(KraftMigration migration) {
    this.migration = migration;
    this.deployed = migration.deployed();
  }

  static Problem problem(String place, Object value, String expectation, String fix) {
    return new Problem(
        ProblemCode.KEEPER_CHANGED,
        Severity.ERROR,
        PrintableText.escaped(place),
        PrintableText.of(value.toString()),
        expectation,
        fix);
  }

  private void add(String place, Object value, String expectation, String fix) {
    problems.add(problem(place, value, expectation, fix));
  }

  List<Problem> run(TargetFacts facts) {
    if (migration.rollsBack()
        && Migrations.phaseOf(deployed).equals(Optional.of(Phase.FINALIZATION))) {
      add(
          "quorum",
          "ZooKeeper",
          "The migration to KRaft can't be rolled back to ZooKeeper, since its finalization has begun.",
          "deploy the specification with " + Option.KRAFT + " again");
    }
    checkOtherChanges(facts);
    if (!migration.rollsBack()) {
      checkBrokers(deployed.kafka());
      if (facts instanceof KubernetesFacts) {
        checkVolumes();
      }
    }
    Planner.problems(migration.result(), facts).stream()
        .filter(problem ->
            problem.severity() == Severity.ERROR && problem.code() != ProblemCode.KEEPER_CHANGED)
        .forEach(problems::add);
    return problems;
  }

  private void checkOtherChanges(TargetFacts facts) {
    KraftSpec controllers = migration.controllers();
    ClusterSpec before = comparable(deployed, facts);
    ClusterSpec wanted = comparable(migration.wanted(), facts);
    List<String> changed =
        new ArrayList<>(
            wanted.quorum() instanceof KraftSpec
                ? MigrationCopies.differences(
                    MigrationCopies.withKraft(before, controllers),
                    MigrationCopies.withKraft(wanted, controllers))
                : MigrationCopies.differences(
                    MigrationCopies.withoutMigration(before),
                    MigrationCopies.withoutMigration(wanted)));
    // The patches of the old quorum can't match the new one.
    changed.remove("patches");
    if (deployed.migration().isPresent()) {
      // Brokers may need more memory or other variables to get any further.
      changed.removeAll(List.of("kafka.resources", "kafka.pod"));
    }
    if (Migrations.controllersOf(deployed)
        .filter(running -> running.count() != controllers.count())
        .isPresent()) {
      changed.add("kraft.controllers");
    }
    if (Migrations.controllersOf(deployed)
        .filter(running -> !running.layout().equals(controllers.layout()))
        .isPresent()) {
      changed.add("kraft.layout");
    }
    changed.forEach(place ->
        add(
            place,
            "changed",
            "This option differs from the deployed cluster, but a migration to KRaft permits no other change.",
            "deploy this change before or after the migration"
                + (place.equals("kafka.version") ? "; upgrade to Kafka 4 only afterwards" : "")));
  }

  /** Names the storage of nodes without pods, for which unspecified storage is ephemeral. */
  private static ClusterSpec comparable(ClusterSpec spec, TargetFacts facts) {
    return facts instanceof KubernetesFacts ? spec : NodeStorage.ephemeralByDefault(spec);
  }

  private void checkBrokers(KafkaSpec kafka) {
    Map<String, String> settings = kafka.settings();
    if (!kafka.version().matches("3\\.9\\.([2-9]|\\d{2,}).*")) {
      add(
          "kafka.version",
          kafka.version(),
          "3.9.2 or a later 3.9 for a migration to KRaft",
          "upgrade Kafka while the cluster still uses ZooKeeper, then migrate");
    } else if (!ProtocolSetting.effective(kafka).equals(BrokerProtocol.of(kafka.version()))) {
      add(
          setting(ProtocolSetting.NAME),
          settings.getOrDefault(ProtocolSetting.NAME, ""),
          "3.9",
          "finalize the upgrade to Kafka 3.9 before the migration to KRaft");
    }
    if (settings.containsKey(POLICY) && !isTrue(settings, COMPATIBILITY)) {
      add(
          setting(POLICY),
          settings.get(POLICY),
          "This policy prevents the migration, since KRaft controllers call a policy with other arguments (KAFKA-19026).",
          "first deploy the cluster without this setting, or with " + COMPATIBILITY + "=true");
    }
    for (String key : List.of("zookeeper.set.acl", "zookeeper.ssl.client.enable")) {
      if (isTrue(settings, key)) {
        add(
            setting(key),
            true,
            "A cluster with this setting can't migrate to KRaft, since Slipway has no credentials for a secured ZooKeeper.",
            "back up this cluster, and restore the backup into a second cluster with KRaft");
      }
    }
  }

  private static boolean isTrue(Map<String, String> settings, String key) {
    return Boolean.parseBoolean(settings.getOrDefault(key, "").strip());
  }

  private static String setting(String key) {
    return "kafka.settings[" + key + "]";
  }

  private void checkVolumes() {
    String backup = "back up this cluster, and restore the backup into a second cluster with KRaft";
    if (deployed.quorum() instanceof ZooKeeperSpec servers) {
      checkVolumes("zookeeper", servers, backup);
    }
    checkVolumes("kafka", deployed.kafka(), backup);
    checkVolumes("kraft", migration.controllers(), "use " + Option.STORAGE.with(Option.PERSISTENT));
  }

  private void checkVolumes(String place, NodeSpec nodes, String fix) {
    if (nodes.storage() instanceof StorageSpec.Ephemeral) {
      add(
          place + ".storage",
          "ephemeral",
          "The storage is ephemeral, so the restarts of a migration to KRaft would lose its data.",
          fix);
    }
  }
}
