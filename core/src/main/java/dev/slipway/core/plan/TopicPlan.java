package dev.slipway.core.plan;

import dev.slipway.core.internal.text.Secrets;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A topic that is created before the cluster is reported as ready.
 *
 * @param name the name of the topic
 * @param partitions the number of partitions
 * @param replicas the number of replicas of each partition
 * @param replicasAsked whether the specification contains the number of replicas. If not, an
 *     existing topic with more replicas keeps them.
 * @param settings the configuration of the topic
 */
public record TopicPlan(
    String name,
    int partitions,
    int replicas,
    boolean replicasAsked,
    Map<String, String> settings) {
  /** Copies the settings, sorted by name. */
  public TopicPlan {
    settings = Collections.unmodifiableMap(new TreeMap<>(settings));
  }

  @Override
  public String toString() {
    Map<String, String> masked = new TreeMap<>(settings);
    masked.replaceAll(Secrets::masked);
    return name + ": " + partitions + " x " + replicas + (masked.isEmpty() ? "" : " " + masked);
  }
}
