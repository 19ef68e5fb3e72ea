package dev.slipway.testing;

import java.util.Locale;
import java.util.regex.Pattern;

/** A word of the property {@code groups} that adds variants to the selected tests. */
public enum TestGroup {
  /** Rare conditions. It is also the tag of their tests. */
  THOROUGH,
  /** Further layouts, sizes and versions. {@link #SOAK} includes it. */
  REPEAT,
  /** Many seeds and start orders. */
  SOAK;

  /** The system property with which Maven selects tests. An IDE may not set it. */
  static final String PROPERTY = "groups";

  /** Checks whether the build has selected this group. */
  public boolean isSelected() {
    return isIn(System.getProperty(PROPERTY, ""));
  }

  /** Checks whether a tag expression has the word of this group, without a negation before it. */
  public boolean isIn(String groups) {
    String word = "(?<![\\w!-])" + name().toLowerCase(Locale.ROOT) + "(?![\\w-])";
    return Pattern.compile(word).matcher(groups.replaceAll("!\\s+", "!")).find()
        || (this == REPEAT && SOAK.isIn(groups));
  }

  /** Checks the condition of {@link Repeat}. */
  static boolean runsRepeats() {
    return System.getProperty(PROPERTY) == null || REPEAT.isSelected();
  }

  /** Checks the condition of {@link Soak}. */
  static boolean runsSoakTests() {
    return SOAK.isSelected();
  }
}
