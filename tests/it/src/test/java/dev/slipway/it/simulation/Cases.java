package dev.slipway.it.simulation;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Generates and runs cases. The end of an undisturbed case is computed once for all others. */
final class Cases {
  static final int FIRST_SEED_OF_ALL_LAYOUTS = 100;

  private final Supplier<KubernetesClient> client;
  private final Map<Case, FutureTask<Case.End>> undisturbed = new ConcurrentHashMap<>();

  Cases(Supplier<KubernetesClient> client) {
    this.client = client;
  }

  /** Returns each pair with each of its layouts, in each condition, without a fault. */
  static List<Case> all() {
    List<Case> all = new ArrayList<>();
    for (Pair pair : Pair.values()) {
      for (Layout layout : pair.layouts) {
        for (Condition condition : Condition.values()) {
          if (condition.fits(pair, layout)) {
            all.add(new Case(pair, layout, condition, Fault.NONE));
          }
        }
      }
    }
    return all;
  }

  /**
   * Runs the case that a seed stands for. Seeds below 100 have the usual layouts, whose undisturbed
   * ends every run knows anyway.
   */
  void run(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    List<Case> all =
        all().stream()
            .filter(one ->
                seed >= FIRST_SEED_OF_ALL_LAYOUTS || one.layout() == one.pair().usualLayout())
            .toList();
    Case one = all.get(random.nextInt(all.size()));
    List<Fault.Kind> kinds =
        new ArrayList<>(
            List.of(
                Fault.Kind.KILL,
                Fault.Kind.KILL,
                Fault.Kind.LOST_REQUEST,
                Fault.Kind.LOST_RESPONSE));
    // A second caller would wait for the condition, too.
    if (!one.condition().blocks() && one.pair().permitsSecondCaller()) {
      kinds.addAll(Collections.nCopies(2, Fault.Kind.SECOND_CALLER));
    }
    run(
        one.with(
            new Fault(
                kinds.get(random.nextInt(kinds.size())),
                1 + (int) (random.nextDouble() * writes(one)))));
  }

  /** Runs the case with a paused caller that a seed stands for. The pairs take turns. */
  void runPaused(long seed) {
    Pair pair = List.of(Pair.values()).get((int) (seed % Pair.values().length));
    Case one = new Case(pair, pair.usualLayout(), Condition.HEALTHY, Fault.NONE);
    run(
        one.with(
            new Fault(Fault.Kind.PAUSE, 3 + new SplittableRandom(seed).nextInt(writes(one) - 2))));
  }

  /** Runs the case with a way back that a seed stands for. The pairs take turns. */
  void runBack(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    List<Pair> pairs = Stream.of(Pair.values()).filter(Pair::hasFormerSpec).toList();
    Pair pair = pairs.get((int) (seed % pairs.size()));
    long round = seed / pairs.size();
    List<Case> all =
        all().stream()
            .filter(one -> one.pair() == pair && one.condition() != Condition.CHANGED_BY_HAND)
            .filter(one ->
                one.layout() == pair.usualLayout() && (round > 0 || !one.condition().blocks()))
            .toList();
    Case one = all.get(random.nextInt(all.size()));
    run(
        one.with(round % 3 == 2 ? Course.BACKWARDS : Course.TAKEN_BACK)
            .with(new Fault(Fault.Kind.KILL, 3 + random.nextInt(writes(one) - 2))));
  }

  Case.End run(Case one) {
    Case.End expected = end(one.undisturbed());
    return one.equals(one.undisturbed())
        ? expected
        : one.run(client.get(), Optional.of(expected.state()));
  }

  /** Returns the number of writes of a case if nothing disturbs it. */
  private int writes(Case one) {
    return end(one.undisturbed()).writes().size();
  }

  /**
   * Returns the numbers of the first and the last write of each run of similar writes. Writes are
   * similar if they concern one kind of objects, or are equal requests to Kafka. Of the writes to
   * the Lease, only the last one counts.
   */
  IntStream endsOfSimilarWrites(Case one) {
    List<String> writes = end(one.undisturbed()).writes();
    int[] numbers =
        IntStream.rangeClosed(1, writes.size())
            .filter(
                number -> number == writes.size() || !writes.get(number - 1).startsWith("leases/"))
            .toArray();
    List<String> kinds =
        IntStream.of(numbers)
            .mapToObj(number -> writes.get(number - 1))
            .map(write -> write.startsWith("kafka/") ? write : write.replaceFirst("/.*", ""))
            .toList();
    return IntStream.range(0, numbers.length)
        .filter(index ->
            index == 0
                || index == numbers.length - 1
                || Set.copyOf(kinds.subList(index - 1, index + 2)).size() > 1)
        .map(index -> numbers[index]);
  }

  /** Returns a case whose caller is killed before the first write that begins with a text. */
  Case killedBeforeFirst(String write, Case one) {
    return one.with(new Fault(Fault.Kind.KILL, numbers(write, one).min().orElseThrow()));
  }

  /** Returns a case whose caller is killed after the last write that begins with a text. */
  Case killedAfterLast(String write, Case one) {
    return one.with(new Fault(Fault.Kind.KILL, numbers(write, one).max().orElseThrow() + 1));
  }

  private IntStream numbers(String write, Case one) {
    List<String> writes = run(one).writes();
    return IntStream.rangeClosed(1, writes.size())
        .filter(number -> writes.get(number - 1).startsWith(write));
  }

  private Case.End end(Case one) {
    FutureTask<Case.End> end =
        undisturbed.computeIfAbsent(
            one, first -> new FutureTask<>(() -> one.run(client.get(), Optional.empty())));
    end.run();
    try {
      return end.get();
    } catch (ExecutionException | InterruptedException e) {
      throw new AssertionError(String.valueOf(e.getCause()), e);
    }
  }
}
