package dev.slipway.kubernetes.spi;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * Labels and annotations for an object that another component renders.
 *
 * @param labels the labels
 * @param annotations the annotations
 */
public record Decoration(Map<String, String> labels, Map<String, String> annotations) {
  private static final Decoration NONE = new Decoration(Map.of(), Map.of());

  /** Copies and sorts the maps. */
  public Decoration {
    labels = Collections.unmodifiableMap(new TreeMap<>(labels));
    annotations = Collections.unmodifiableMap(new TreeMap<>(annotations));
  }

  /** Returns a decoration without labels and annotations. */
  public static Decoration none() {
    return NONE;
  }
}
