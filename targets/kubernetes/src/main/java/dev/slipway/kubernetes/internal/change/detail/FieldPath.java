package dev.slipway.kubernetes.internal.change.detail;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The place of a value in a document, such as {@code kafka.topics[orders].partitions}. */
public record FieldPath(List<Segment> segments) {
  /** The path of the document itself. */
  public static final FieldPath ROOT = new FieldPath(List.of());

  private static final Pattern IDENTIFIER = Pattern.compile("[A-Za-z]\\w*");

  public FieldPath {
    segments = List.copyOf(segments);
  }

  /** One name in a path. */
  public record Segment(String name, Notation notation) {}

  /** The ways to append a segment to a path. */
  public enum Notation {
    /** A key of an object after a dot. */
    PROPERTY,
    /** A key of an object in brackets. */
    KEY,
    /** The name or index of an element of a list, in brackets. */
    ELEMENT
  }

  /** Returns the path of nested properties, or of a single setting. */
  public static FieldPath of(String... properties) {
    FieldPath path = ROOT;
    for (String property : properties) {
      path = path.property(property);
    }
    return path;
  }

  /** Appends a key of an object after a dot. */
  public FieldPath property(String name) {
    return with(new Segment(name, Notation.PROPERTY));
  }

  /** Appends a key of an object. It is in brackets unless it is an identifier. */
  public FieldPath key(String name) {
    return with(
        new Segment(name, IDENTIFIER.matcher(name).matches() ? Notation.PROPERTY : Notation.KEY));
  }

  /** Appends an element of a list. */
  public FieldPath element(String name) {
    return with(new Segment(name, Notation.ELEMENT));
  }

  /** Appends the segments of another path. */
  public FieldPath resolve(FieldPath other) {
    return new FieldPath(Stream.concat(segments.stream(), other.segments.stream()).toList());
  }

  private FieldPath with(Segment segment) {
    List<Segment> longer = new ArrayList<>(segments);
    longer.add(segment);
    return new FieldPath(longer);
  }

  public int size() {
    return segments.size();
  }

  /**
   * Returns the name of a segment; empty if there is none. A negative index counts from the end.
   */
  public String name(int index) {
    int position = index < 0 ? size() + index : index;
    return position >= 0 && position < size() ? segments.get(position).name() : "";
  }

  /** Checks whether the segment at an index is an element of a list. */
  public boolean isElement(int index) {
    return index < size() && segments.get(index).notation() == Notation.ELEMENT;
  }

  /** Checks whether the first segments have these names. */
  public boolean startsWith(String... names) {
    return hasAt(0, names);
  }

  /** Checks whether this is another path, or a path below it. */
  public boolean startsWith(FieldPath other) {
    return size() >= other.size() && segments.subList(0, other.size()).equals(other.segments);
  }

  /** Checks whether the segments have exactly these names. */
  public boolean is(String... names) {
    return size() == names.length && startsWith(names);
  }

  /** Checks whether consecutive segments have these names. */
  public boolean contains(String... names) {
    return IntStream.range(0, size()).anyMatch(index -> hasAt(index, names));
  }

  private boolean hasAt(int index, String[] names) {
    for (int i = 0; i < names.length; i++) {
      if (index + i >= size() || !name(index + i).equals(names[i])) {
        return false;
      }
    }
    return true;
  }

  /** Returns the path of the first segments. */
  public FieldPath first(int count) {
    return new FieldPath(segments.subList(0, count));
  }

  /** Returns the path without its first segments. */
  public FieldPath skip(int count) {
    return new FieldPath(segments.subList(count, size()));
  }

  /** Returns the path without quotes, for sorting and for stored paths. It can be ambiguous. */
  public String unquoted() {
    return join(UnaryOperator.identity());
  }

  /** Returns the path as it is printed. Odd names are quoted. */
  @Override
  public String toString() {
    return join(Quotation::ofName);
  }

  private String join(UnaryOperator<String> format) {
    StringBuilder text = new StringBuilder();
    for (Segment segment : segments) {
      if (segment.notation() == Notation.PROPERTY) {
        text.append(text.isEmpty() ? "" : ".").append(format.apply(segment.name()));
      } else {
        text.append('[').append(format.apply(segment.name())).append(']');
      }
    }
    return text.toString();
  }
}
