package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.it.simulation.WalkCalls.Call;
import dev.slipway.it.simulation.WalkCalls.Option;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.testing.ApiServerExtension;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Takes fixed steps of a walk with the command, and tests what the judges find. */
@Tag("api-server")
class CommandSimulationTest {

  /** The seed of a walk that begins with a secured cluster of combined nodes. */
  private static final long SEED = 4;

  private static final Edit MORE_PARTITIONS =
      new Edit(
          "clicks with 3 partitions",
          spec -> spec.editTopic("clicks", topic -> topic.partitions(3)));

  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  private record Fixed(Consumer<Walk> step) implements Walk.Kind {
    @Override
    public int weight() {
      return 1;
    }

    @Override
    public void run(Walk walk, Dice dice) {
      step.accept(walk);
    }
  }

  private static Walk.Result walk(Consumer<Walk> steps) {
    Walk.Result result = Walk.run(API.client(), SEED, List.of(new Walk.Step(new Fixed(steps), 1)));
    assertThat(result.log().get(0)).isEqualTo("a secured cluster, COMBINED");
    return result;
  }

  private static void assertFinds(String violation, Consumer<Walk> steps) {
    Walk.Result result = walk(steps);
    assertThat(result.violations()).as("%s", result).singleElement().asString().contains(violation);
  }

  private static Call apply(Walk walk, Edit edit, Risk.Kind... accepted) {
    return walk.commands.apply(edit, false).with(List.of(), List.of(accepted));
  }

  @Test
  void appliesOnlyWithAcceptedRisk() {
    Walk.Result result =
        walk(
            walk -> {
              assertThat(walk.calls.run(apply(walk, MORE_PARTITIONS))).isFalse();
              Call advised = Advice.of(walk, walk.calls.lastFailure().orElseThrow()).orElseThrow();
              assertThat(advised.risks()).containsExactly(Risk.Kind.IRREVERSIBLE);
              assertThat(walk.calls.run(advised)).isTrue();
              walk.calls.run(walk.commands.status());
            });

    assertThat(result.violations()).as("%s", result).isEmpty();
    assertThat(result.log()).endsWith("    exit code 0");
  }

  @Test
  void findsLossInOtherTopic() {
    assertFinds(
        "records of orders expire",
        walk -> {
          KafkaToolStep.configure(
              walk, ConfigResource.Type.TOPIC, "orders", "retention.ms", Optional.of("-1"));
          walk.produce();
          Edit shorter =
              new Edit(
                  "audit retention.ms=1 day",
                  spec -> spec.editTopic("audit", one -> one.setting("retention.ms", "86400000")));
          walk.calls.run(apply(walk, shorter, Risk.Kind.DELETES_DATA));
        });
  }

  @Test
  void findsEndOfDenial() {
    assertFinds(
        "User:billing was locked out",
        walk -> {
          KafkaToolStep.lockOut(walk, "billing");
          walk.calls.run(apply(walk, MORE_PARTITIONS, Risk.Kind.values()));
        });
  }

  @Test
  void findsRestoredAcls() {
    assertFinds(
        "User:billing had lost its ACLs",
        walk -> {
          KafkaToolStep.removeAcls(walk, "billing");
          walk.calls.run(apply(walk, MORE_PARTITIONS, Risk.Kind.values()));
        });
  }

  @Test
  void findsFinalizedHold() {
    assertFinds(
        "nobody has asked to raise the finalized version",
        walk -> {
          Edit upgrade =
              new Edit(
                  "version 3.9.2",
                  spec -> cluster(spec).kafka(one -> one.version("3.9.2")).build());
          Call held =
              apply(walk, upgrade, Risk.Kind.values()).with(List.of(Option.HOLD), List.of());
          assertThat(walk.calls.run(held)).isTrue();
          walk.calls.run(apply(walk, MORE_PARTITIONS, Risk.Kind.IRREVERSIBLE));
        });
  }

  @Test
  void findsRefusedRetry() {
    assertFinds(
        "the same call is refused",
        walk -> {
          Caller killed = new Caller(walk.simulation);
          killed.before("kafka/createPartitions", killed::kill);
          assertThat(walk.calls.run(walk.commands.applyApproved(MORE_PARTITIONS), killed))
              .isFalse();
          walk.commands.retry();
        });
  }
}
