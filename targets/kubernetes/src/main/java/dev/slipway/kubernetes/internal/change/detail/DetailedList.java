package dev.slipway.kubernetes.internal.change.detail;

import java.util.AbstractList;
import java.util.List;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.function.Function;

/**
 * An unmodifiable list that has the data from which each element was made. The details are no part
 * of its equality or of its JSON, so a public record can have them without another component.
 */
public final class DetailedList<T> extends AbstractList<T> implements RandomAccess {
  private final List<T> elements;
  private final List<?> details;

  private DetailedList(List<T> elements, List<?> details) {
    this.elements = elements;
    this.details = details;
  }

  /** Returns a list with an element and its details for each source. */
  public static <S, T> List<T> of(List<S> sources, Function<S, T> element, Function<S, ?> details) {
    return new DetailedList<>(
        sources.stream().map(element).toList(), sources.stream().map(details).toList());
  }

  /** Returns an unmodifiable copy of any list, with the details that it has. */
  public static <T> List<T> copyOf(List<T> list) {
    return list instanceof DetailedList ? list : List.copyOf(list);
  }

  /** Returns the details of the elements of a list; empty if it has none. */
  public static <D> Optional<List<D>> details(List<?> list, Class<D> type) {
    return list instanceof DetailedList<?> detailed
        ? Optional.of(detailed.details.stream().map(type::cast).toList())
        : Optional.empty();
  }

  @Override
  public T get(int index) {
    return elements.get(index);
  }

  @Override
  public int size() {
    return elements.size();
  }
}
