package dev.slipway.kubernetes.internal.render.image;

import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.ClusterPlan;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Divides the settings that Kafka can change for the whole cluster. Kafka stores such a value in
 * the metadata, from which only a running broker can delete it. So only values that can't harm a
 * JVM change on all brokers at once. The others change by a rolling restart.
 */
public final class LiveSettings {
  /** The annotation of pods with a digest of the values that change by a rolling restart. */
  public static final String ANNOTATION = "slipway.dev/start-settings";

  /** The numbers of threads, which Kafka at most halves or doubles at a time. */
  public static final Set<String> THREADS =
      Set.of(
          "background.threads",
          "num.io.threads",
          "num.network.threads",
          "num.recovery.threads.per.data.dir",
          "num.replica.fetchers");

  private static final int MAX_THREADS = 64;

  private static final Pattern HARMLESS =
      Pattern.compile(
          String.join(
              "|",
              "log\\.(local\\.)?retention\\.(ms|bytes)",
              "log\\.cleanup\\.policy",
              "log\\.cleaner\\.(delete\\.retention\\.ms|m(in|ax)\\.compaction\\.lag\\.ms|min\\.cleanable\\.ratio)",
              "log\\.flush\\.interval\\..*",
              "log\\.message\\.timestamp\\..*",
              "log\\.segment\\.delete\\.delay\\.ms",
              "compression\\.type",
              "message\\.max\\.bytes",
              "min\\.insync\\.replicas",
              "unclean\\.leader\\.election\\.enable",
              "remote\\.log\\.manager\\.\\w+\\.max\\.bytes\\.per\\.second"));

  private LiveSettings() {}

  /** Returns those dynamic settings that change on all brokers at once. */
  public static Map<String, String> live(ClusterPlan plan, Map<String, String> dynamic) {
    Map<String, String> live = new TreeMap<>(dynamic);
    live.keySet().removeAll(byRestart(plan, dynamic).keySet());
    return live;
  }

  /** Returns the other dynamic settings. There are none if a restart would lose all records. */
  public static Map<String, String> byRestart(ClusterPlan plan, Map<String, String> dynamic) {
    KafkaSpec kafka = plan.spec().kafka();
    if (kafka.brokers() == 1 && kafka.storage() instanceof StorageSpec.Ephemeral) {
      return Map.of();
    }
    Map<String, String> others = new TreeMap<>(dynamic);
    others
        .entrySet()
        .removeIf(setting ->
            isHarmless(setting.getKey())
                || (THREADS.contains(setting.getKey()) && areFewThreads(setting.getValue())));
    return Collections.unmodifiableMap(others);
  }

  /**
   * Checks for plain digits up to the maximum. The result is part of the pods' digest, so accepting
   * another spelling, such as {@code +8}, would restart the pods that have it.
   */
  private static boolean areFewThreads(String value) {
    return value.strip().matches("\\d{1,18}") && Long.parseLong(value.strip()) <= MAX_THREADS;
  }

  /** Checks whether no value of a setting can harm a JVM. */
  public static boolean isHarmless(String name) {
    return HARMLESS.matcher(name).matches();
  }
}
