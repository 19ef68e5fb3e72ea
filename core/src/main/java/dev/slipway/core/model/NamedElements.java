package dev.slipway.core.model;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A list of named elements for copy builders. A new element replaces an existing one with the same
 * name. Two new elements with the same name are both kept, so that the planner can report the
 * duplicate.
 */
final class NamedElements<T> implements Iterable<T> {
  private final Function<T, String> name;
  private final List<T> elements;
  private final Set<String> newNames = new HashSet<>();

  NamedElements(Collection<T> existing, Function<T, String> name) {
    this.name = name;
    this.elements = new ArrayList<>(existing);
  }

  void replaceOrAdd(T element) {
    String newName = name.apply(element);
    int index = newNames.add(newName) ? elements.stream().map(name).toList().indexOf(newName) : -1;
    if (index < 0) {
      elements.add(element);
    } else {
      elements.removeIf(existing -> name.apply(existing).equals(newName));
      elements.add(index, element);
    }
  }

  /** Replaces the element of a name with a changed one. Returns false if there is none. */
  boolean edit(String existing, UnaryOperator<T> change) {
    int index = elements.stream().map(name).toList().indexOf(existing);
    if (index >= 0) {
      elements.set(index, change.apply(elements.get(index)));
    }
    return index >= 0;
  }

  @Override
  public Iterator<T> iterator() {
    return elements.iterator();
  }
}
