package dev.slipway.core.planning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.LoopbackFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.ExistingZooKeeper;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the fixes for what the embedded target lacks. */
class EmbeddedFixesTest {
  private static final ClusterSpec SPEC =
      ClusterSpec.builder().zookeeper(z -> z.servers(1)).kafka(k -> k.brokers(1)).build();

  @Test
  void namesIgnoringAndTwin() {
    ClusterSpec spec =
        SPEC.toBuilder().kafka(k -> k.storage(StorageSpec.persistent("1Gi"))).build();

    assertThat(Planner.problems(spec, Samples.loopback(spec)))
        .extracting(Problem::fix)
        .containsExactly(
            "remove the option, call ignoring(Feature.VOLUMES) of the target, deploy"
                + " Twin.of(spec).spec(), or choose another target");
  }

  @Test
  void doesNotSuggestIgnoringTheQuorum() {
    ClusterSpec spec = SPEC.toBuilder().quorum(new ExistingZooKeeper("zk:2181", "")).build();

    assertThat(Planner.problems(spec, Samples.loopback(spec)))
        .extracting(Problem::fix)
        .containsExactly(
            "remove the option, deploy Twin.of(spec).spec(), or choose another target");
  }

  @Test
  void namesKafkaOfConfluentsTag() {
    ClusterSpec spec =
        SPEC.toBuilder().quorum(new CombinedKraft()).kafka(k -> k.version("7.4.0")).build();

    assertThat(Planner.problems(spec, Samples.loopback(spec)))
        .filteredOn(problem -> problem.code() == ProblemCode.TARGET_VERSION)
        .extracting(Problem::fix)
        .containsExactly(
            "use a version of Apache Kafka, or leave the version out; Confluent's tag 7.4.0 has Kafka 3.4");
  }

  @Test
  void listsAllVersions() {
    ClusterSpec spec = SPEC.toBuilder().kafka(k -> k.version("3.7.2")).build();
    LoopbackFacts both =
        LoopbackFacts.builder()
            .folder("/tmp/cluster")
            .ports(Samples.loopback(spec).ports())
            .kafkaVersion("4.3.1")
            .zookeeperVersion("none")
            .availableKafkaVersions(List.of("3.9.2", "4.3.1"))
            .build();

    assertThat(Planner.problems(spec, both))
        .filteredOn(problem -> problem.code() == ProblemCode.TARGET_VERSION)
        .containsExactly(
            new Problem(
                ProblemCode.TARGET_VERSION,
                Severity.ERROR,
                "kafka.version",
                "3.7.2",
                "3.9.2 or 4.3.1, the versions of this target",
                "use one of these versions, or run mvn dependency:copy-dependencies -DoutputDirectory=kafka in a project that depends only on org.apache.kafka:kafka_2.13 of this version, and set slipway.servers or serversIn(...) to that folder"));
  }
}
