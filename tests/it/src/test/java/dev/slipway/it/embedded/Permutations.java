package dev.slipway.it.embedded;

import dev.slipway.testing.TestGroup;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;

/** Generates the orders in which nodes can be restarted. */
public final class Permutations {
  private Permutations() {}

  /**
   * Returns pairs of orders, for a test that treats the nodes of the first order differently and
   * starts them in the second one. Without the group {@code soak} it is a single pair, which has
   * the given order twice.
   */
  public static Stream<Arguments> pairs(List<Integer> nodes) {
    List<List<Integer>> orders = TestGroup.SOAK.isSelected() ? of(nodes) : List.of(nodes);
    return orders.stream().flatMap(one -> orders.stream().map(other -> Arguments.of(one, other)));
  }

  static List<List<Integer>> of(List<Integer> nodes) {
    if (nodes.isEmpty()) {
      return List.of(List.of());
    }
    List<List<Integer>> all = new ArrayList<>();
    for (Integer first : nodes) {
      List<Integer> others = nodes.stream().filter(other -> !other.equals(first)).toList();
      for (List<Integer> rest : of(others)) {
        all.add(Stream.concat(Stream.of(first), rest.stream()).toList());
      }
    }
    return Collections.unmodifiableList(all);
  }
}
