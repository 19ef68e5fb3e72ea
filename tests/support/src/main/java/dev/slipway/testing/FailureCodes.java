package dev.slipway.testing;

import java.util.List;
import org.assertj.core.api.ThrowingConsumer;

/** Asserts the code of a failure, as in {@code .satisfies(hasCode(FailureCode.NOT_FOUND))}. */
public final class FailureCodes {
  private FailureCodes() {}

  /** Requires that the method {@code code()} of a failure returns one of these codes. */
  public static ThrowingConsumer<Throwable> hasCode(Enum<?>... expected) {
    return failure -> {
      // This module doesn't depend on core.
      Enum<?> code = (Enum<?>) failure.getClass().getMethod("code").invoke(failure);
      List<Enum<?>> codes = List.of(expected);
      if (!codes.contains(code)) {
        throw new AssertionError(
            "code: " + code + " (expected: " + codes + ") of " + failure, failure);
      }
    };
  }
}
