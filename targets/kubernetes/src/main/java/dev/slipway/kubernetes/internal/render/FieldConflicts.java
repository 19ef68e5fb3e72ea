package dev.slipway.kubernetes.internal.render;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects settings and their sources. A field that is set to two different values is a conflict.
 */
final class FieldConflicts {
  private final Map<String, Map<Object, Claimants>> byPlace = new LinkedHashMap<>();

  /**
   * A setting of one field.
   *
   * @param place the name of the field, such as {@code variable HOST_IP}
   * @param value the value; equal values don't conflict
   * @param text the value as text; masked if it is a secret
   * @param implied whether another claim contains the same information in another form
   */
  record Claim(String place, Object value, String text, boolean implied) {
    Claim(String place, Object value, String text) {
      this(place, value, text, false);
    }

    @Override
    public String toString() {
      return text.isEmpty() ? place : place + ": " + text;
    }
  }

  /**
   * The sources that set a field to the same value.
   *
   * @param text the value as text
   * @param names the names of the sources
   */
  private record Claimants(String text, List<String> names) {
    @Override
    public String toString() {
      return "'" + text + "' by " + String.join(" and ", names);
    }
  }

  void add(String by, Stream<Claim> claims) {
    claims.forEach(claim ->
        byPlace
            .computeIfAbsent(claim.place(), place -> new LinkedHashMap<>())
            .computeIfAbsent(claim.value(), value -> new Claimants(claim.text(), new ArrayList<>()))
            .names()
            .add(by));
  }

  /** Returns the conflicts, one line each, with all sources that take part. */
  Stream<String> conflicts() {
    return byPlace.entrySet().stream()
        .filter(place -> place.getValue().size() > 1)
        .map(place ->
            place.getKey()
                + ": "
                + place.getValue().values().stream()
                    .map(Claimants::toString)
                    .collect(Collectors.joining(", "))
                + ". These values conflict; keep only one.");
  }
}
