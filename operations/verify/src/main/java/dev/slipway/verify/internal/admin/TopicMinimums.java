package dev.slipway.verify.internal.admin;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;

/**
 * Reads {@code min.insync.replicas} of topics, the number of in-sync replicas that records with
 * {@code acks=all} need.
 */
public final class TopicMinimums {
  private static final String MINIMUM = "min.insync.replicas";

  private TopicMinimums() {}

  /** Returns the effective value of each topic. */
  public static Map<String, Integer> inForce(Admin admin, Collection<String> topics)
      throws ExecutionException, TimeoutException {
    return where(entry -> true, admin, topics);
  }

  /** Returns the topics with their own value instead of the brokers' default. */
  static Set<String> own(Admin admin, Collection<String> topics)
      throws ExecutionException, TimeoutException {
    return where(
            entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG, admin, topics)
        .keySet();
  }

  private static Map<String, Integer> where(
      Predicate<ConfigEntry> condition, Admin admin, Collection<String> topics)
      throws ExecutionException, TimeoutException {
    Map<String, Integer> minimums = new HashMap<>();
    TopicReader.settings(
        admin,
        topics,
        (topic, config) -> {
          ConfigEntry minimum = config.get(MINIMUM);
          if (minimum != null && condition.test(minimum)) {
            minimums.put(topic.name(), Integer.parseInt(minimum.value()));
          }
        });
    return minimums;
  }
}
