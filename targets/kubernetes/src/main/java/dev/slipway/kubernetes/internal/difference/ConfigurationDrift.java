package dev.slipway.kubernetes.internal.difference;

import dev.slipway.kubernetes.internal.change.ChangeItem;
import dev.slipway.kubernetes.internal.detail.Cause;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The differences between a running Kafka and its files and plan. They result from manual changes
 * or an interrupted deployment.
 *
 * @param addresses the advertised addresses that differ, by broker id
 * @param settings the values of running brokers that differ from their files, by setting
 * @param topics the differences between topics and the plan, by topic
 * @param credentials the Secrets and Certificates that are outdated
 * @param security the users and the certificates of running brokers that differ from the plan
 * @param ofPods the differences for which pods restart, by pod
 */
public record ConfigurationDrift(
    Map<Integer, String> addresses,
    Map<String, Optional<String>> settings,
    Map<String, ChangeItem> topics,
    List<ChangeItem> credentials,
    List<ChangeItem> security,
    Map<String, List<Cause>> ofPods) {
  public static final ConfigurationDrift NONE =
      new ConfigurationDrift(Map.of(), Map.of(), Map.of());

  public ConfigurationDrift(
      Map<Integer, String> addresses,
      Map<String, Optional<String>> settings,
      Map<String, ChangeItem> topics) {
    this(addresses, settings, topics, List.of(), List.of(), Map.of());
  }
}
