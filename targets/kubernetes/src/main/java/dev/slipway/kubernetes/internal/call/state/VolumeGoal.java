package dev.slipway.kubernetes.internal.call.state;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The storage that the claims of a StatefulSet have when their move is complete.
 *
 * @param set the name of the StatefulSet
 * @param storageClass the class that is named, or that is left for the default one; empty if any
 *     class will do
 * @param leavesClass whether the claims leave that class
 * @param bytes the size
 */
public record VolumeGoal(
    String set, Optional<String> storageClass, boolean leavesClass, long bytes) {

  private static final String ANY = "*";
  private static final String NOT = "!";

  /** Returns the goal of a StatefulSet among some goals. */
  public static Optional<VolumeGoal> in(Set<VolumeGoal> goals, String set) {
    return goals.stream().filter(goal -> goal.set.equals(set)).findFirst();
  }

  /** Reads a {@link #word()}; empty if it has another form. */
  static Optional<VolumeGoal> of(String word) {
    return Optional.of(word.split("/", -1))
        .filter(parts -> parts.length == 3 && parts[2].matches("\\d{1,18}"))
        .map(parts ->
            new VolumeGoal(
                parts[0],
                Optional.of(parts[1].replace(NOT, "")).filter(name -> !name.equals(ANY)),
                parts[1].startsWith(NOT),
                Long.parseLong(parts[2])));
  }

  /** Returns a word such as {@code orders-broker/gp3/1073741824}. */
  String word() {
    return set + "/" + (leavesClass ? NOT : "") + storageClass.orElse(ANY) + "/" + bytes;
  }

  public boolean acceptsClassOf(PersistentVolumeClaim claim) {
    String present = Objects.requireNonNullElse(claim.getSpec().getStorageClassName(), "");
    return storageClass.map(name -> name.equals(present) != leavesClass).orElse(true);
  }
}
