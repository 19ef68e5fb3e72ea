package dev.slipway.core.internal.version;

import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A version of Kafka or ZooKeeper, such as 3.9.2. */
public record Version(int major, int minor, int patch) implements Comparable<Version> {
  private static final Pattern FORM = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})(?:\\.(\\d{1,4}))?");
  private static final Comparator<Version> ORDER =
      Comparator.comparingInt(Version::major)
          .thenComparingInt(Version::minor)
          .thenComparingInt(Version::patch);

  public static Optional<Version> of(String text) {
    Matcher form = FORM.matcher(text);
    return form.matches()
        ? Optional.of(
            new Version(
                Integer.parseInt(form.group(1)),
                Integer.parseInt(form.group(2)),
                form.group(3) == null ? 0 : Integer.parseInt(form.group(3))))
        : Optional.empty();
  }

  /**
   * Checks whether a version of Kafka is 4.0 or later. Such brokers can't use ZooKeeper, and they
   * have other settings and another logging configuration. A version that can't be parsed counts as
   * 4.0 or later.
   */
  public static boolean isSinceFour(String version) {
    boolean oneDigit = version.length() == 1 || version.indexOf('.') == 1;
    return !oneDigit || version.charAt(0) < '0' || version.charAt(0) > '3';
  }

  /** Returns whether this is the same or a later patch release of the same minor version. */
  public boolean isPatchOf(Version other) {
    return major == other.major && minor == other.minor && patch >= other.patch;
  }

  @Override
  public int compareTo(Version other) {
    return ORDER.compare(this, other);
  }
}
