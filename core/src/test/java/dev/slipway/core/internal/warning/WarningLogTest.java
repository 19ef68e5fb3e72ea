package dev.slipway.core.internal.warning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.TargetFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.planning.Samples;
import dev.slipway.core.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests which warnings of plans are logged, and their texts. */
class WarningLogTest {
  private static final TargetFacts FACTS = KubernetesFacts.builder().build();

  private final List<String> messages = new ArrayList<>();
  private final WarningLog log = new WarningLog(messages::add);

  private static ClusterSpec spec(Consumer<KafkaSpec.Builder> options) {
    return ClusterSpec.builder()
        .name("orders")
        .zookeeper(zookeeper -> zookeeper.servers(1))
        .kafka(kafka -> options.accept(kafka.brokers(1)))
        .build();
  }

  private static ClusterPlan plan(Consumer<KafkaSpec.Builder> options) {
    return Planner.plan(spec(options), FACTS);
  }

  @Test
  void logsOnlyNewWarningsOfLaterPlans() {
    log.log(plan(kafka -> kafka.setting("num.io.thread", "8")));
    log.log(plan(kafka -> kafka.setting("num.io.thread", "9").setting("num.partition", "2")));

    assertThat(messages).hasSize(2);
    assertThat(messages.get(0))
        .isEqualTo(
            """
            Cluster 'orders': [PLAN-042] warning: kafka.settings[num.io.thread]: Kafka 3.9.2 has no such setting for servers.
                  fix: use num.io.threads, unless a plug-in reads this setting\
            """);
    assertThat(messages.get(1)).contains("use num.partitions");
  }

  @Test
  void hidesValueOfUnknownSetting() {
    log.log(
        plan(kafka ->
            kafka
                .setting("basic.auth.user.info", "ann:hunter2")
                .setting("ssl.key.pass", "hunter2")));

    assertThat(messages).hasSizeGreaterThan(1).noneMatch(message -> message.contains("hunter2"));
  }

  @Test
  void logsNoErrors() {
    log.log("orders", Planner.problems(spec(kafka -> kafka.setting("log.dirs", "/data")), FACTS));

    assertThat(messages).isEmpty();
  }

  @Test
  void mergesSameWarningOfManyTopics() {
    log.log(
        plan(kafka -> {
          IntStream.range(0, 2_000)
              .forEach(i -> kafka.topic("t" + i, t -> t.setting("retension.ms", "" + i)));
          kafka.topic("last", topic -> topic.setting("cleanup.polcy", "compact"));
        }));

    assertThat(messages).hasSize(2);
    assertThat(messages.get(0))
        .contains("kafka.topics[t0].settings[retension.ms]", "use retention.ms")
        .endsWith("also in topics: t1, t2, t3, t4, t5 and 1994 more");
    assertThat(messages.get(1)).contains("use cleanup.policy");
  }

  @Test
  void limitsWarningsOfOneCodeWithoutHidingOthers() {
    log.log(
        plan(kafka -> {
          IntStream.range(0, 100).forEach(i -> kafka.setting("vendor.option" + i, "1"));
          kafka.image("registry.example.com/kafka");
        }));

    assertThat(messages)
        .hasSize(22)
        .contains(
            "Cluster 'orders': [PLAN-042] and 80 more with this code; warnings() of the"
                + " plan or diff returns all")
        .anyMatch(message -> message.contains("PLAN-055"));
  }

  @Test
  void hidesSecretWithMisspeltName() {
    ClusterPlan plan = plan(kafka -> kafka.setting("ssl.keystore.pasword", "hunter2"));
    log.log(plan);

    assertThat(String.join("\n", messages))
        .contains("ssl.keystore.pasword")
        .doesNotContain("hunter2");
    assertThat(plan.warnings()).extracting(Problem::value).containsOnly("(hidden)");
  }

  @Test
  void logsNothingForDefaultClusters() {
    ClusterSpec smallest = spec(kafka -> kafka.topic("orders"));
    ClusterSpec kraft = smallest.toBuilder().quorum(new CombinedKraft()).build();
    ClusterSpec three =
        smallest.toBuilder().zookeeper(z -> z.servers(3)).kafka(k -> k.brokers(3)).build();

    for (ClusterSpec spec : List.of(smallest, kraft, three)) {
      log.log(Planner.plan(spec, Samples.loopback(spec)));
      log.log(Planner.adopt(spec, FACTS));
    }

    assertThat(messages).isEmpty();
  }
}
