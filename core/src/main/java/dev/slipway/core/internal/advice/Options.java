package dev.slipway.core.internal.advice;

/**
 * One or more options of a specification that a message names. {@code toString()} prints them in
 * the current {@link dev.slipway.core.internal.advice.Spelling}.
 */
public sealed interface Options permits Option, OptionCalls {
  /** An argument that the reader chooses. */
  Placeholder ANY = Placeholder.ANY;

  /** The type of {@link #ANY}. */
  enum Placeholder {
    ANY
  }

  /** Returns these options and further ones of the same object. */
  default Options and(Options next) {
    return OptionCalls.of(this).followedBy(OptionCalls.of(next));
  }
}
