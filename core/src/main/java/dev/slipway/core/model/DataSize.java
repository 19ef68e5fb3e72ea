package dev.slipway.core.model;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.slipway.core.internal.text.InvalidValueException;
import dev.slipway.core.internal.text.PrintableText;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An amount of memory or disk space.
 *
 * <p>The text format is that of Kubernetes: {@code 512Mi}, {@code 1.5Gi}, {@code 10G}, {@code 1e9},
 * or a plain number of bytes. Fractions of a byte are rounded up.
 *
 * @param bytes the number of bytes; at least 1
 * @see <a
 *     href="https://kubernetes.io/docs/reference/kubernetes-api/common-definitions/quantity/">Kubernetes:
 *     Quantity</a>
 */
public record DataSize(long bytes) {
  private static final Pattern FORM =
      Pattern.compile(
          "(\\d{1,18}(?:\\.\\d{1,18})?|\\.\\d{1,18})(?:(Ki|Mi|Gi|Ti|Pi|k|M|G|T|P)|([eE][-+]?\\d{1,2}))?");

  /**
   * The form of sizes in JVM options and in common notation: {@code -Xmx2g}, {@code 512m}, {@code 2
   * GB}.
   */
  private static final Pattern USUAL =
      Pattern.compile(
          "(?:-Xm[xs])?(\\d{1,9}(?:\\.\\d{1,9})?) ?([kmgt])(i?b?)", Pattern.CASE_INSENSITIVE);

  /** Rejects less than one byte. */
  public DataSize {
    if (bytes < 1) {
      throw new InvalidValueException("size", bytes + " bytes", ">= 1");
    }
  }

  /**
   * Parses a size.
   *
   * @throws IllegalArgumentException if the text isn't a valid size
   */
  @JsonCreator
  public static DataSize of(String text) {
    Matcher form = FORM.matcher(TextFormat.QUANTITY.normalize(text));
    if (!form.matches()) {
      throw new InvalidValueException(
          "size",
          "'" + PrintableText.of(text) + "'",
          "a number with Ki, Mi, Gi, Ti, Pi, k, M, G, T or P, as in " + example(text));
    }
    long factor = form.group(2) == null ? 1 : Unit.valueOf(form.group(2)).bytes;
    try {
      return new DataSize(
          new BigDecimal(form.group(1) + Objects.requireNonNullElse(form.group(3), ""))
              .multiply(BigDecimal.valueOf(factor))
              .setScale(0, RoundingMode.CEILING)
              .longValueExact());
    } catch (ArithmeticException e) {
      throw new InvalidValueException("size", "'" + PrintableText.of(text) + "'", "< 8Ei", e);
    }
  }

  /**
   * Returns the size in the format of Kubernetes if the text has the form of a JVM option or of
   * common notation, or else a fixed example.
   */
  private static String example(String text) {
    Matcher usual = USUAL.matcher(text.strip());
    if (!usual.matches()) {
      return "2Gi";
    }
    String size = usual.group(1) + usual.group(2).toUpperCase(Locale.ROOT);
    // GB can mean either.
    return usual.group(3).equalsIgnoreCase("b")
        ? size + "i, or " + size.replace('K', 'k') + " for powers of 1000"
        : size + "i";
  }

  /** Returns a size in mebibytes (2^20 bytes). */
  public static DataSize mebibytes(long count) {
    return new DataSize(Math.multiplyExact(count, 1L << 20));
  }

  /** Returns a size in gibibytes (2^30 bytes). */
  public static DataSize gibibytes(long count) {
    return new DataSize(Math.multiplyExact(count, 1L << 30));
  }

  /**
   * Returns the size in the format of Kubernetes, in the unit that gives the smallest whole number.
   */
  @JsonValue
  @Override
  public String toString() {
    long count = bytes;
    String suffix = "";
    for (Unit unit : Unit.values()) {
      if (bytes % unit.bytes == 0 && bytes / unit.bytes < count) {
        count = bytes / unit.bytes;
        suffix = unit.name();
      }
    }
    return count + suffix;
  }

  // The names are the suffixes in the format of Kubernetes.
  private enum Unit {
    Ki(1L << 10),
    Mi(1L << 20),
    Gi(1L << 30),
    Ti(1L << 40),
    Pi(1L << 50),
    k(1_000L),
    M(1_000_000L),
    G(1_000_000_000L),
    T(1_000_000_000_000L),
    P(1_000_000_000_000_000L);

    private final long bytes;

    Unit(long bytes) {
      this.bytes = bytes;
    }
  }
}
