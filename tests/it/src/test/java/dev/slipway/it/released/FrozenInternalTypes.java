package dev.slipway.it.released;

import java.util.Map;
import java.util.Set;

/**
 * The types of internal packages that are reachable from released signatures. They are part of the
 * API texts, and keep their names and packages.
 */
public final class FrozenInternalTypes {
  private static final String CHANGE = "dev.slipway.core.internal.change.";
  private static final String ADMIN = "dev.slipway.core.probe.ClusterAdmin.";

  private static final Set<String> TYPES =
      Set.of(CHANGE + "Delta", CHANGE + "Reason", CHANGE + "Subject", CHANGE + "TopicState");

  /** The internal type in each released signature that has one. */
  private static final Map<String, String> SIGNATURES =
      Map.of(
          ADMIN + "userChanges(dev.slipway.core.probe.UserUpdate, boolean)", CHANGE + "Delta",
          ADMIN + "topics(java.util.Map)", CHANGE + "TopicState");

  private FrozenInternalTypes() {}

  /** Checks whether the type with this binary name, or a type around it, is frozen. */
  public static boolean contains(String type) {
    int nested = type.indexOf('$');
    return TYPES.contains(nested < 0 ? type : type.substring(0, nested));
  }

  /** Checks whether a member was released with an internal type in its signature. */
  public static boolean isReleasedIn(String member, String type) {
    return type.equals(SIGNATURES.get(member));
  }
}
