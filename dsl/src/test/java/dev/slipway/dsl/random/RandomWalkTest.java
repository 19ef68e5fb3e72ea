package dev.slipway.dsl.random;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.LoopbackFacts;
import dev.slipway.core.facts.MachineFacts;
import dev.slipway.core.facts.TargetFacts;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ConfigFile;
import dev.slipway.core.plan.NodeConfig;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.planning.internal.setting.ConfigDraft;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.TestGroup;
import java.io.IOException;
import java.io.StringReader;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that random calls of the fluent API lead either to a plan or to a list of problems. */
class RandomWalkTest {
  private static final long STEPS =
      Long.getLong("walk.steps", TestGroup.SOAK.isSelected() ? 10_000_000 : 10_000);
  private static final long SEED = Long.getLong("walk.seed", 4_711);
  private static final SpecJson JSON = SpecJson.create();

  /** The errors that end the planning at once. */
  private static final Set<ProblemCode> LIMITS =
      EnumSet.of(ProblemCode.BROKERS_TOO_MANY, ProblemCode.ABOVE_LIMIT);

  private static final int JSON_EVERY = 10;

  private final RefusalMessages refusals = new RefusalMessages();
  private final Set<ProblemCode> found = EnumSet.noneOf(ProblemCode.class);
  private long plans;
  private long problems;
  private long warnings;
  private long topics;

  @Test
  void returnsPlanOrProblems() throws IOException {
    runWalks(STEPS, SEED);
  }

  @Test
  @Repeat
  @Tag("thorough")
  void returnsPlanOrProblemsWithMoreSeeds() throws IOException {
    runWalks(100_000, SEED + 1_000_000);
  }

  private void runWalks(long length, long first) throws IOException {
    System.out.println("random walk of " + length + " steps, seed " + first);
    long steps = 0;
    for (long walk = 0; steps < length; walk++) {
      long seed = first + walk;
      try {
        steps += runWalk(seed, walk % JSON_EVERY == 0);
      } catch (RuntimeException | AssertionError e) {
        throw new AssertionError("\"-Dwalk.seed=" + seed + "\" \"-Dwalk.steps=1\": " + e, e);
      }
    }
    System.out.printf(
        "%d plans, %d lists of problems of %d codes, %d values refused at once%n",
        plans, problems, found.size(), refusals.count());

    if (length >= 30_000) {
      assertThat(plans).isGreaterThan(length / 100);
      assertThat(problems).isGreaterThan(length / 100);
      assertThat(warnings).isPositive();
      assertThat(topics).isPositive();
      assertThat((long) refusals.count()).isGreaterThan(length / 100);
      assertThat(found).hasSizeGreaterThan(35);
    }
  }

  private int runWalk(long seed, boolean stored) throws IOException {
    RandomValues random = new RandomValues(new Random(seed));
    RandomWalk walk = new RandomWalk(random, refusals);
    ClusterSpec spec = walk.run();
    TargetFacts facts = facts(random, spec);
    List<Problem> expected = Planner.problems(spec, facts);
    expected.forEach(problem -> found.add(problem.code()));
    try {
      ClusterPlan plan = Planner.plan(spec, facts);
      plans++;
      warnings += plan.warnings().size();
      topics += plan.topics().size();
      assertThat(plan.warnings())
          .isEqualTo(expected)
          .allMatch(problem -> problem.severity() == Severity.WARNING);
      check(plan);
      assertThat(Planner.plan(stored ? JSON.read(JSON.write(spec)) : spec, facts)).isEqualTo(plan);
    } catch (InvalidPlanException e) {
      problems++;
      List<Problem> oversized = expected.stream().filter(p -> LIMITS.contains(p.code())).toList();
      assertThat(e.problems()).isEqualTo(oversized.isEmpty() ? expected : oversized);
      assertThat(e.problems().get(0).severity()).isEqualTo(Severity.ERROR);
      assertThat(e.problems())
          .allMatch(p -> !p.place().isBlank() && !p.expectation().isBlank() && !p.fix().isBlank());
    }
    return walk.steps();
  }

  private static TargetFacts facts(RandomValues random, ClusterSpec spec) {
    if (random.percent(25)) {
      return LoopbackFacts.builder()
          .folder("/tmp/walk")
          .ports(
              IntStream.range(0, LoopbackFacts.portsNeeded(spec))
                  .map(i -> 40_000 + i)
                  .boxed()
                  .toList())
          .kafkaVersion(KafkaSpec.DEFAULT_VERSION)
          .zookeeperVersion(ZooKeeperSpec.DEFAULT_VERSION)
          .build();
    }
    KubernetesFacts.Builder facts = KubernetesFacts.builder();
    if (random.percent(90)) {
      facts.machine(MachineFacts.of("a", NodeAddressType.INTERNAL_IP, "10.0.0.1"));
      facts.machine(MachineFacts.of("b", NodeAddressType.HOSTNAME, "b"));
    }
    if (random.percent(20)) {
      facts.takenNodePorts(List.of(30_001, 32_000));
    }
    return facts.build();
  }

  private static void check(ClusterPlan plan) throws IOException {
    assertThat(plan.brokers()).isNotEmpty();
    for (BrokerPlan broker : plan.brokers()) {
      NodeConfig config = broker.config();
      Map<String, String> read = config.values();
      assertThat(read).hasSameSizeAs(config.settings());
      if (config instanceof ConfigFile file) {
        Properties again = new Properties();
        again.load(new StringReader(file.render()));
        assertThat(again).isEqualTo(read);
      }
      assertThat(value(read, "broker.id")).isEqualTo(Integer.toString(broker.id()));
      assertThat(value(read, "zookeeper.connect"))
          .isEqualTo(plan.quorum().zookeeperConnect().orElseThrow())
          .contains(":");
      assertThat(value(read, "log.dirs")).isEqualTo(broker.logDir());
      int listeners = 2 + plan.spec().listeners().size();
      assertThat(value(read, "listeners").split(",", -1)).hasSize(listeners);
      assertThat(advertised(config).split(",", -1))
          .hasSize(listeners)
          .allMatch(address -> address.matches("[A-Z][A-Z0-9_]*://[^:/]\\S*:(\\d+|<port of .*>)"))
          .noneMatch(address -> address.contains("<") && config instanceof ConfigFile)
          .doesNotHaveDuplicates();
      assertThat(value(read, "listener.security.protocol.map").split(",", -1)).hasSize(listeners);
      String replicas = value(read, "default.replication.factor").strip();
      if (!replicas.contains("$")) {
        assertThat(Integer.parseInt(replicas)).isBetween(1, plan.brokers().size());
      }
    }
    assertThat(plan.topics())
        .allMatch(topic -> topic.replicas() >= 1 && topic.replicas() <= plan.brokers().size());
    assertThat(plan.describe()).contains(plan.name());
  }

  private static String value(Map<String, String> read, String key) {
    return Optional.ofNullable(read.get(key)).orElseThrow();
  }

  private static String advertised(NodeConfig config) {
    return config instanceof ConfigDraft draft
        ? draft.awaited().get(0).soFar()
        : config.value("advertised.listeners").orElseThrow();
  }
}
