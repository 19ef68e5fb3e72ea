package dev.slipway.core.model;

import dev.slipway.core.internal.text.InvalidValueException;
import java.util.Collections;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Computes the ports of brokers from that of the first broker. Without one, there are none. */
final class ConsecutivePorts {
  private ConsecutivePorts() {}

  static SortedSet<Integer> from(OptionalInt first, int count) {
    return first.isPresent()
        ? IntStream.range(first.getAsInt(), first.getAsInt() + count)
            .boxed()
            .collect(Collectors.toCollection(TreeSet::new))
        : Collections.emptySortedSet();
  }

  static OptionalInt at(OptionalInt first, int ordinal) {
    return first.isPresent() ? OptionalInt.of(first.getAsInt() + ordinal) : first;
  }

  static void requireStep(int step) {
    if (step != 0 && step != 1) {
      throw new InvalidValueException("step between the ports of brokers", step, "0 or 1");
    }
  }
}
