package dev.slipway.admin.internal.request;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * Divides work into requests that Kafka accepts. KRaft refuses one that writes over 10,000 records.
 */
public final class Batches {
  private static final int RECORDS = 1_000;

  private Batches() {}

  /** Divides items that each count as one record. */
  public static <T> List<List<T>> of(Collection<T> items) {
    return of(items, item -> 1);
  }

  /** Divides items, in their order. An item with more records than a batch has one of its own. */
  public static <T> List<List<T>> of(Collection<T> items, ToIntFunction<T> records) {
    List<List<T>> batches = new ArrayList<>();
    long sum = 0;
    for (T item : items) {
      int own = records.applyAsInt(item);
      if (batches.isEmpty() || sum + own > RECORDS) {
        batches.add(new ArrayList<>());
        sum = 0;
      }
      batches.get(batches.size() - 1).add(item);
      sum += own;
    }
    return batches;
  }
}
