package dev.slipway.it.simulation;

import java.time.Duration;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** The random choices of one step of a walk. Few names and values make steps meet each other. */
final class Dice {

  static final long DAY = Duration.ofDays(1).toMillis();

  /** The factors by which a walk prefers some choices, so that rare steps meet each other too. */
  private static final int[] FACTORS = {1, 1, 1, 4, 20};

  private final long walk;
  private final SplittableRandom random;

  /**
   * Creates the choices of a step.
   *
   * @param walk the seed of its walk, which decides what all steps of that walk prefer
   */
  Dice(long walk, long seed) {
    this.walk = walk;
    this.random = new SplittableRandom(seed);
  }

  /** Returns independent choices for the same walk. */
  Dice split() {
    return new Dice(walk, seed());
  }

  @SafeVarargs
  final <T> T of(T... choices) {
    return choices[random.nextInt(choices.length)];
  }

  int below(int limit) {
    return random.nextInt(limit);
  }

  boolean chance(int percent) {
    return below(100) < percent;
  }

  /** Returns the index of one of the weights, each of which the walk multiplies by a factor. */
  int weighted(int... usual) {
    SplittableRandom factors = new SplittableRandom(31 * walk + Arrays.hashCode(usual));
    int[] weights =
        IntStream.of(usual).map(one -> one * FACTORS[factors.nextInt(FACTORS.length)]).toArray();
    int rest = below(IntStream.of(weights).sum());
    int index = 0;
    while (rest >= weights[index]) {
      rest -= weights[index++];
    }
    return index;
  }

  long seed() {
    return random.nextLong();
  }

  String topic() {
    return of("orders", "orders", "audit", "clicks");
  }

  String user() {
    return of("billing", "billing", "reports", "shipping");
  }

  int broker() {
    return below(3);
  }

  String pod() {
    return Layout.CLUSTER + "-broker-" + broker();
  }

  /** Returns the name of a topic's setting that decides which records it keeps. */
  String setting() {
    return RecordJudge.SETTINGS.get(weighted(7, 1, 2));
  }

  String value(String setting) {
    return switch (setting) {
      case "retention.ms" -> Long.toString(of(DAY, 7 * DAY, 30 * DAY, 90 * DAY, -1L));
      case "retention.bytes" -> of("2000", "1000000", "-1");
      default -> of("delete", "delete", "compact", "compact,delete");
    };
  }
}
