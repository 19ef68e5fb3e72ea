package dev.slipway.core.internal.advice;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * The way in which the reader of a message writes options and operations. Like a locale, it is
 * chosen once for a call, and applies to the threads that the call starts. The default is Java.
 *
 * @param hasProperties whether options are properties of a document, and no calls of the DSL
 * @param operations returns the text of an operation, with the names that the message has for it
 */
public record Spelling(
    boolean hasProperties, BiFunction<Operation, List<String>, String> operations) {
  private static final InheritableThreadLocal<Spelling> CURRENT =
      new InheritableThreadLocal<>() {
        @Override
        protected Spelling initialValue() {
          return new Spelling(false, Operation::toJava);
        }
      };

  /** Returns the spelling of this thread. */
  public static Spelling current() {
    return CURRENT.get();
  }

  /** Returns the result of work whose messages name options as the properties of a document. */
  public static <T> T withProperties(Supplier<T> work) {
    return new Spelling(true, current().operations).applyTo(work);
  }

  /** Returns the result of work whose messages have this spelling. */
  public <T> T applyTo(Supplier<T> work) {
    Spelling former = CURRENT.get();
    CURRENT.set(this);
    try {
      return work.get();
    } finally {
      CURRENT.set(former);
    }
  }
}
