package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.cli.CommandRun;
import dev.slipway.core.json.SpecJson;
import dev.slipway.it.simulation.WalkCalls.Call;
import dev.slipway.it.simulation.WalkCalls.Option;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Takes fixed steps of a walk with the command. */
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

  private static void assertNoViolations(Consumer<Walk> steps) {
    Walk.Result result = walk(steps);
    assertThat(result.violations()).as("%s", result).isEmpty();
  }

  private static void assertSucceeds(Walk walk, Call call) {
    walk.calls.run(call);
    assertThat(walk.calls.lastFailure()).isEmpty();
  }

  private static void raiseRetentionOfOrders(Walk walk) {
    KafkaToolStep.configure(
        walk, ConfigResource.Type.TOPIC, "orders", "retention.ms", Optional.of("-1"));
    walk.produce();
  }

  private static String retention(Walk walk, String topic) {
    return walk.simulation.read(() ->
        walk.kafka
            .topics
            .getOrDefault(topic, new TopicModel())
            .settings
            .getOrDefault("retention.ms", ""));
  }

  private static boolean billingReads(Walk walk) {
    return walk.simulation.read(() ->
        walk.kafka
            .authorizer(walk.kafka.brokers().get(0))
            .allows("User:billing", AclOperation.READ, "audit"));
  }

  private static short metadataVersion(Walk walk) {
    return walk.simulation.read(
        () -> walk.kafka.features.getOrDefault("metadata.version", (short) 0));
  }

  private static Call apply(Walk walk, Edit edit, Risk.Kind... accepted) {
    return walk.commands.apply(edit, false).with(List.of(), List.of(accepted));
  }

  @Test
  @Repeat
  void appliesOnlyWithAcceptedRisk() {
    Walk.Result result =
        walk(walk -> {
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
  void keepsRecordsOfOtherTopic() {
    assertNoViolations(walk -> {
      raiseRetentionOfOrders(walk);
      Edit shorter =
          new Edit(
              "audit retention.ms=1 day",
              spec -> spec.editTopic("audit", one -> one.setting("retention.ms", "86400000")));
      assertSucceeds(walk, apply(walk, shorter, Risk.Kind.DELETES_DATA));
      assertThat(retention(walk, "audit")).isEqualTo("86400000");
      assertThat(retention(walk, "orders")).isEqualTo("-1");

      assertSucceeds(
          walk, apply(walk, Edit.NONE, Risk.Kind.DELETES_DATA).undoing(List.of("topic/orders")));
      assertThat(retention(walk, "orders")).isEqualTo("86400000");
    });
  }

  @Test
  @Repeat
  void findsLossOfWhichJudgesAreNotTold() {
    List<String> arguments =
        List.of("apply", "-", "--accept-risk=deletes-data", "--undo-manual-changes=topic/orders");

    Walk.Result result =
        walk(walk -> {
          raiseRetentionOfOrders(walk);
          String file = SpecJson.create().write(walk.calls.stored());
          walk.calls.run(Call.of("apply", target -> CommandRun.of(target, file, arguments)));
        });

    assertThat(result.violations()).singleElement().asString().contains("records of orders expire");
  }

  @Test
  @Repeat
  void keepsDenialUnlessUserIsNamed() {
    assertNoViolations(walk -> {
      KafkaToolStep.lockOut(walk, "billing");
      Call apply = apply(walk, MORE_PARTITIONS, Risk.Kind.values());
      assertSucceeds(walk, apply);
      assertThat(billingReads(walk)).isFalse();

      assertSucceeds(walk, apply.undoing(List.of("user/billing")));
      assertThat(billingReads(walk)).isTrue();
    });
  }

  @Test
  @Repeat
  void restoresAclsOnlyIfUserIsNamed() {
    assertNoViolations(walk -> {
      KafkaToolStep.removeAcls(walk, "billing");
      Call apply = apply(walk, MORE_PARTITIONS, Risk.Kind.values());
      walk.calls.run(apply);
      assertThat(billingReads(walk)).isFalse();

      assertSucceeds(walk, apply.undoing(List.of("user/billing")));
      assertThat(billingReads(walk)).isTrue();
    });
  }

  @Test
  @Repeat
  void keepsHoldUntilItIsFinalized() {
    assertNoViolations(walk -> {
      short former = metadataVersion(walk);
      Edit upgrade =
          new Edit(
              "version 3.9.2", spec -> cluster(spec).kafka(one -> one.version("3.9.2")).build());
      assertSucceeds(
          walk, apply(walk, upgrade, Risk.Kind.values()).with(List.of(Option.HOLD), List.of()));
      Call apply = apply(walk, MORE_PARTITIONS, Risk.Kind.IRREVERSIBLE);
      assertSucceeds(walk, apply);
      assertThat(metadataVersion(walk)).isEqualTo(former);

      assertSucceeds(walk, apply.with(List.of(Option.FINALIZE), List.of()));
      assertThat(metadataVersion(walk)).isGreaterThan(former);
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"--approval", WalkCommands.FOR_RISKS})
  @Repeat
  void continuesWithSameApproval(String flag) {
    assertNoViolations(walk -> {
      Caller killed = new Caller(walk.simulation);
      killed.before("kafka/createPartitions", killed::kill);
      Call apply = walk.commands.applyApproved(MORE_PARTITIONS, flag);
      assertThat(walk.calls.run(apply, killed)).isFalse();

      assertSucceeds(walk, apply);
    });
  }

  @Test
  void needsMatchingApprovalOnlyForRisks() {
    assertNoViolations(walk -> {
      Edit topic =
          new Edit("a new topic", spec -> spec.editTopic("invoices", one -> one.partitions(1)));
      assertSucceeds(walk, walk.commands.applyOutdated(topic));
      assertThat(walk.calls.run(walk.commands.applyOutdated(MORE_PARTITIONS))).isFalse();
    });
  }
}
