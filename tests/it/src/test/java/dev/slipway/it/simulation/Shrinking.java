package dev.slipway.it.simulation;

import dev.slipway.core.internal.time.Deadline;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Removes the steps that a failure doesn't need. */
final class Shrinking {

  private Shrinking() {}

  /**
   * Returns steps that still fail, and of which none can be left out unless the time is over.
   *
   * @param failing runs steps, and returns those up to the failure; empty if they don't fail
   */
  static <T> List<T> of(
      List<T> steps, Function<List<T>, Optional<List<T>>> failing, Deadline limit) {
    List<T> shortest = steps;
    // The causes of a failure are often shortly before it, so the first steps go first.
    for (int length = Math.max(1, steps.size() - 4);
        length > 0;
        length = length == 1 ? 0 : Math.max(1, Math.min(length, shortest.size()) / 2)) {
      int begin = 0;
      while (begin + length < shortest.size() && !limit.passed()) {
        List<T> fewer = new ArrayList<>(shortest);
        fewer.subList(begin, begin + length).clear();
        Optional<List<T>> failed = failing.apply(fewer);
        shortest = failed.orElse(shortest);
        begin += failed.isPresent() ? 0 : length;
      }
    }
    return shortest;
  }
}
