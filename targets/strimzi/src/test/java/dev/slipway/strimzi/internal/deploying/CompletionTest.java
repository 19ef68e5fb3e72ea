package dev.slipway.strimzi.internal.deploying;

import static dev.slipway.strimzi.internal.deploying.ReplayedOperator.condition;
import static dev.slipway.strimzi.internal.deploying.ReplayedOperator.ready;
import static dev.slipway.strimzi.internal.resource.Json.object;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.strimzi.internal.resource.Json;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Resource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Judges the states that Strimzi 1.2.0 was seen to write. */
class CompletionTest {
  private static Resource resource(Kind kind, int generation, int observed, Json... conditions) {
    return new Resource(
        kind,
        object("metadata", object("name", "a").put("generation", generation))
            .put(
                "status",
                object("observedGeneration", observed).put("conditions", List.of(conditions)))
            .node());
  }

  private static Completion.State state(Resource resource) {
    return Completion.of(resource, Optional.of(resource)).state();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          KAFKA | Ready                | True  | ''                               | ''                                                   | DONE
          KAFKA | NotReady             | True  | Creating                         | Kafka cluster is being deployed                      | WAITING
          KAFKA | ReconciliationPaused | True  | ''                               | ''                                                   | WAITING
          KAFKA | NotReady             | True  | FatalProblem                     | Pod is unschedulable or is not starting              | WAITING
          KAFKA | NotReady             | True  | TimeoutException                 | Exceeded timeout of 300000ms                         | WAITING
          KAFKA | NotReady             | True  | KubernetesClientException        | the object has been modified                         | WAITING
          KAFKA | NotReady             | True  | KubernetesClientException        | Service "a" is invalid: port is already allocated    | REFUSED
          KAFKA | NotReady             | True  | UnsupportedKafkaVersionException | Unsupported Kafka.spec.kafka.version: 3.9.2          | REFUSED
          KAFKA | NotReady             | True  | InvalidResourceException         | a replication factor above the number of brokers     | REFUSED
          TOPIC | Ready                | False | KafkaError                       | InvalidConfigurationException: Unknown topic config  | REFUSED
          TOPIC | Ready                | False | KafkaError                       | TimeoutException: Timed out waiting for a node       | WAITING
          TOPIC | Ready                | False | NotSupported                     | Decreasing partitions not supported                  | REFUSED
          USER  | NotReady             | True  | ExecutionException               | InvalidResourceException: ACL rules are configured   | REFUSED
          """)
  void judgesOnlyConditionOfPresentGeneration(
      Kind kind,
      String type,
      String status,
      String reason,
      String message,
      Completion.State expected) {
    assertThat(state(resource(kind, 2, 2, condition(type, status, reason, message))))
        .isEqualTo(expected);
    assertThat(state(resource(kind, 3, 2, condition(type, status, reason, message))))
        .isEqualTo(Completion.State.WAITING);
  }

  @Test
  void refusesRevertedScaleDownAlthoughReady() {
    assertThat(
            state(
                resource(
                    Kind.KAFKA,
                    3,
                    3,
                    condition("Warning", "True", "ScaleDownPreventionCheck", "Reverting"),
                    ready())))
        .isEqualTo(Completion.State.REFUSED);
    assertThat(
            state(
                resource(
                    Kind.KAFKA,
                    3,
                    3,
                    condition("Warning", "True", "KafkaStorage", "one replica"),
                    ready())))
        .isEqualTo(Completion.State.DONE);
  }

  @Test
  void waitsForPoolWithOtherNumberOfNodes() {
    Resource pool = resource(Kind.POOL, 2, 2);
    pool.json().set("spec", object("replicas", 2).node());
    pool.json().withObject("/status").setAll(object("nodeIds", List.of(0, 1, 2)).node());

    assertThat(Completion.of(pool, Optional.of(pool)))
        .isEqualTo(Completion.waiting("KafkaNodePool a has 3 nodes instead of 2"));
  }

  @Test
  void waitsWhileWatchHasEarlierGeneration() {
    assertThat(
            Completion.of(
                    resource(Kind.KAFKA, 3, 2), Optional.of(resource(Kind.KAFKA, 2, 2, ready())))
                .state())
        .isEqualTo(Completion.State.WAITING);
  }
}
