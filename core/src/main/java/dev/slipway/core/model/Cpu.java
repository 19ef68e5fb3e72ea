package dev.slipway.core.model;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.slipway.core.internal.text.InvalidValueException;
import dev.slipway.core.internal.text.PrintableText;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An amount of CPU in the format of Kubernetes: {@code 2}, {@code 1.5} or {@code 500m}.
 *
 * @param millis the amount in thousandths of a processor; at least 1
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#meaning-of-cpu">Kubernetes:
 *     meaning of CPU</a>
 */
public record Cpu(int millis) {
  private static final Pattern MILLIS = Pattern.compile("(\\d{1,8})m");
  private static final Pattern CORES = Pattern.compile("(\\d{1,5}|(?=\\.))(?:\\.(\\d{1,3}))?");

  /** Rejects less than one thousandth. */
  public Cpu {
    Require.atLeast(1, "cpu in millicores", millis);
  }

  /**
   * Parses an amount of CPU.
   *
   * @throws IllegalArgumentException if the text isn't a valid amount
   */
  @JsonCreator
  public static Cpu of(String text) {
    String normal = TextFormat.QUANTITY.normalize(text);
    Matcher millis = MILLIS.matcher(normal);
    if (millis.matches()) {
      return new Cpu(Integer.parseInt(millis.group(1)));
    }
    Matcher cores = CORES.matcher(normal);
    if (!cores.matches()) {
      throw new InvalidValueException(
          "cpu", "'" + PrintableText.of(text) + "'", "cores or millicores, as in 2, 1.5 or 500m");
    }
    String fraction = cores.group(2) == null ? "" : cores.group(2);
    return new Cpu(
        Integer.parseInt("0" + cores.group(1)) * 1_000
            + Integer.parseInt((fraction + "000").substring(0, 3)));
  }

  /** Returns the amount in the format of Kubernetes. */
  @JsonValue
  @Override
  public String toString() {
    return millis % 1_000 == 0 ? Integer.toString(millis / 1_000) : millis + "m";
  }
}
