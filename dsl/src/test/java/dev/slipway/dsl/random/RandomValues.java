package dev.slipway.dsl.random;

import java.util.List;
import java.util.Random;

/** Chooses random values, valid ones more often than invalid ones. */
final class RandomValues {
  static final List<String> TEXTS =
      List.of(
          "",
          " ",
          "a",
          "A",
          "1",
          "-",
          "a-b",
          "a--b",
          "a.b",
          "a_b",
          "a b",
          "a/b",
          "äö",
          "😀",
          "x".repeat(42),
          "x".repeat(300),
          "a:1",
          "10.0.0.1:9092",
          "::1",
          "${env:X}",
          "\n",
          "\\",
          "#",
          "..",
          "/");
  // Huge numbers are rare, since each of them costs a plan with thousands of nodes.
  private static final List<Integer> COUNTS =
      List.of(Integer.MIN_VALUE, -1, 0, 0, 1, 2, 4, 6, 7, 8, 9, 13, 17, 255, 256);
  private static final List<Integer> NUMBERS =
      List.of(
          Integer.MIN_VALUE,
          -1,
          0,
          1,
          2,
          3,
          4,
          5,
          7,
          9,
          92,
          255,
          256,
          1_024,
          5_001,
          9_092,
          9_093,
          15_001,
          30_000,
          32_766,
          65_535,
          65_536,
          Integer.MAX_VALUE);

  private final Random random;

  RandomValues(Random random) {
    this.random = random;
  }

  /** Returns one of the valid values 29 times in 30. */
  String text(String... valid) {
    return random.nextInt(30) == 0 ? of(TEXTS) : valid[random.nextInt(valid.length)];
  }

  /** Returns one of the valid values 29 times in 30. */
  int number(int... valid) {
    return random.nextInt(30) == 0 ? of(NUMBERS) : valid[random.nextInt(valid.length)];
  }

  /** Returns a number of nodes, which is nearly always one of the valid values. */
  int count(int... valid) {
    if (random.nextInt(2_000) == 0) {
      return Integer.MAX_VALUE;
    }
    return random.nextInt(20) == 0 ? of(COUNTS) : valid[random.nextInt(valid.length)];
  }

  <T> T of(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  /** Returns true with the given probability in percent. */
  boolean percent(int probability) {
    return random.nextInt(100) < probability;
  }

  int below(int bound) {
    return random.nextInt(bound);
  }
}
