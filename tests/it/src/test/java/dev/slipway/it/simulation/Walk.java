package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;

import dev.slipway.core.model.ClusterSpec;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A sequence of steps in one simulated cluster, with the judges of their outcomes. Before each
 * step, a producer writes records of all ages.
 */
final class Walk {

  private static final List<Integer> AGES_IN_DAYS = List.of(120, 45, 10, 3, 0);
  private static final String VALUE = "x".repeat(1000);

  final Simulation simulation;
  final KafkaModel kafka;
  final RecordJudge records;
  final AccessJudge access;
  final IrreversibleJudge irreversible;
  final ExitCodeJudge exitCodes;
  final WalkCalls calls;
  final WalkCommands commands;

  /** The cluster of another tool with which the walk has begun, until its takeover is finished. */
  Optional<ForeignRelease> foreign = Optional.empty();

  private final List<String> log = new ArrayList<>();
  private boolean isByHand;

  private Walk(Simulation simulation, ClusterSpec spec) {
    this.simulation = simulation;
    this.kafka = simulation.kafka;
    this.records = new RecordJudge(simulation, spec);
    this.access = new AccessJudge(simulation);
    this.irreversible = new IrreversibleJudge(simulation);
    this.exitCodes = new ExitCodeJudge(simulation);
    this.calls = new WalkCalls(this, spec);
    this.commands = new WalkCommands(this);
  }

  /** A kind of step. */
  interface Kind {

    /** Returns how often it is chosen, compared with the others. */
    int weight();

    void run(Walk walk, Dice dice);
  }

  /** A step, which makes the same choices wherever it stands in a walk. */
  record Step(Kind kind, long seed) {}

  /**
   * The outcome of a walk.
   *
   * @param steps those that have run; the last one has caused the violations, if there are any
   * @param log a line for the cluster and for each step
   */
  record Result(List<Step> steps, List<String> log, List<String> violations) {

    @Override
    public String toString() {
      return Stream.concat(log.stream(), violations.stream().map("VIOLATED: "::concat))
          .collect(Collectors.joining("\n"));
    }
  }

  /** Returns the steps of a seed. */
  static List<Step> steps(long seed, int count) {
    List<Kind> kinds =
        Stream.<Kind[]>of(
                CallStep.values(),
                CommandStep.values(),
                KafkaToolStep.values(),
                KubectlStep.values())
            .flatMap(Stream::of)
            .toList();
    int[] weights = kinds.stream().mapToInt(Kind::weight).toArray();
    Dice dice = new Dice(seed, seed);
    return Stream.generate(() -> new Step(kinds.get(dice.weighted(weights)), dice.seed()))
        .limit(count)
        .toList();
  }

  /** Runs steps in the cluster of a seed, until one violates an invariant. */
  static Result run(KubernetesClient client, long seed, List<Step> steps) {
    try (Simulation simulation = Simulation.start(client)) {
      Walk walk = begin(simulation, new Dice(seed, ~seed));
      List<String> violations = simulation.takeViolations();
      int count = 0;
      while (violations.isEmpty() && count < steps.size()) {
        Step step = steps.get(count++);
        walk.produce();
        step.kind().run(walk, new Dice(seed, step.seed()));
        if (walk.calls.hasEndedEarly() || step.seed() % 25 == 0) {
          NoWork.check(simulation);
        }
        violations = simulation.takeViolations();
      }
      return new Result(List.copyOf(steps.subList(0, count)), walk.log, violations);
    }
  }

  private static Walk begin(Simulation simulation, Dice dice) {
    Layout layout = dice.of(Layout.ZOOKEEPER, Layout.DEDICATED, Layout.COMBINED, Layout.COMBINED);
    ClusterSpec plain =
        cluster(layout.spec(simulation.namespace))
            .kafka(kafka -> kafka.version("3.8.1"))
            .inExistingNamespace(simulation.namespace)
            .build()
            .editTopic("orders", topic -> topic.setting("retention.ms", Long.toString(Dice.DAY)))
            .editTopic("clicks", topic -> topic.partitions(1));
    boolean isForeign = dice.chance(10);
    boolean isSecured = !isForeign && dice.chance(60);
    ClusterSpec spec =
        isForeign
            ? ForeignRelease.adopted(plain)
            : isSecured ? Pair.SECURING.after.apply(plain) : plain;
    Walk walk = new Walk(simulation, spec);
    walk.log.add(
        (isForeign ? "another tool's" : isSecured ? "a secured" : "a plain")
            + " cluster, "
            + layout);
    simulation.judgeOnlyBy(walk::check);
    walk.byHand(() -> {
      if (isForeign) {
        walk.foreign = Optional.of(ForeignRelease.install(simulation, spec));
      } else {
        simulation
            .client
            .resource(
                new NamespaceBuilder()
                    .withNewMetadata()
                    .withName(simulation.namespace)
                    .endMetadata()
                    .build())
            .create();
        new Caller(simulation).target.deploy(spec).close();
        walk.tell(() -> walk.access.finish(spec));
      }
    });
    return walk;
  }

  private void check() {
    kafka.harmfulStarts.forEach(pod ->
        simulation.require(false, pod + " starts, although a running replica has later records"));
    kafka.harmfulStarts.clear();
    records.check(isByHand);
    access.check();
    irreversible.check(isByHand);
  }

  /** Adds a line to the description of the walk. */
  void note(String text) {
    synchronized (simulation) {
      log.add("  " + text);
    }
  }

  /** Tells the judges something, between two events. */
  void tell(Runnable news) {
    synchronized (simulation) {
      news.run();
    }
  }

  /** Makes a change by hand. What it loses is no violation. */
  void byHand(String text, Runnable change) {
    synchronized (simulation) {
      note(text);
      byHand(() -> simulation.change(text, change));
    }
  }

  private void byHand(Runnable change) {
    tell(() -> isByHand = true);
    change.run();
    tell(() -> {
      simulation.settle();
      check();
      isByHand = false;
      records.giveUpOutOfSync();
      records.findExpendable();
    });
  }

  /** Writes the records that a topic lacks: two with the same key for each age. */
  void produce() {
    byHand(() -> simulation.change("records", () -> kafka.topics.forEach(this::produce)));
  }

  private void produce(String name, TopicModel topic) {
    TopicModel.Partition partition = topic.partitions.get(0);
    int minimum = Integer.parseInt(kafka.settings(topic).getOrDefault(KafkaModel.MINIMUM, "1"));
    if (name.startsWith("__") || partition.leader < 0 || partition.inSync.size() < minimum) {
      return;
    }
    for (int days : AGES_IN_DAYS) {
      String key = days + " days old";
      long missing =
          2 - partition.records().stream().filter(record -> record.key().equals(key)).count();
      for (int count = 0; count < missing; count++) {
        partition.append(Instant.now().toEpochMilli() - days * Dice.DAY, key, VALUE);
      }
    }
  }
}
