package dev.slipway.kubernetes.advice;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A report of the exposures that work in a Kubernetes cluster, as far as this can be found out
 * before a deployment.
 *
 * @param subject the brokers and their environment, such as {@code 3 brokers in namespace orders,
 *     on k3s}
 * @param ways one entry for each exposure, those that work first
 */
public record WaysIn(String subject, List<Way> ways) {
  /** Copies and sorts the list. */
  public WaysIn {
    ways = ways.stream().sorted(Comparator.comparing(Way::outcome)).toList();
  }

  /**
   * Returns the subject and a table with a line for each exposure. A possible fix is below its
   * line.
   */
  @Override
  public String toString() {
    int exposures = width(Way::exposure);
    int outcomes = width(way -> way.outcome().words());
    String indent = "\n" + " ".repeat(exposures + outcomes + 6);
    return subject
        + ways.stream()
            .map(way ->
                "\n  "
                    + padded(way.exposure(), exposures)
                    + padded(way.outcome().words(), outcomes)
                    + way.reason()
                    + (way.fix().isEmpty() ? "" : indent + "fix: " + way.fix()))
            .collect(Collectors.joining());
  }

  private int width(Function<Way, String> column) {
    return ways.stream().map(column).mapToInt(String::length).max().orElse(0);
  }

  private static String padded(String text, int width) {
    return text + " ".repeat(width - text.length() + 2);
  }

  /**
   * The expected result of one exposure.
   *
   * @param exposure the exposure as in code, such as {@code hostPort()}
   * @param outcome the result
   * @param reason the observed facts behind the result
   * @param fix the change that would make it work; empty if there is none
   */
  public record Way(String exposure, Outcome outcome, String reason, String fix) {}

  /** The possible results for an exposure. */
  public enum Outcome {
    /** Addresses of the kind that the exposure uses were reached from this JVM. */
    WORKS("works"),
    /** The exposure depends on facts that this JVM or account can't see. */
    UNCERTAIN("uncertain"),
    /** The exposure does not work in the present environment. */
    NOT_HERE("not here");

    private final String words;

    Outcome(String words) {
      this.words = words;
    }

    /** Returns the outcome as text. */
    String words() {
      return words;
    }
  }
}
