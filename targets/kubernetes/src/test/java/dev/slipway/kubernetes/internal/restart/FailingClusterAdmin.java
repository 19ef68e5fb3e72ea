package dev.slipway.kubernetes.internal.restart;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.replica.ReplicaAdmin;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.core.plan.VoterPlan;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** An admin client whose first calls fail. Afterwards broker 7 is the controller. */
public class FailingClusterAdmin implements ClusterAdmin {
  private final String reason;
  private int remainingFailures;
  private boolean closed;

  public FailingClusterAdmin(int times, String reason) {
    this.remainingFailures = times;
    this.reason = reason;
  }

  boolean closed() {
    return closed;
  }

  @Override
  public Optional<String> whyNotComplete(int brokers) {
    return remainingFailures-- > 0 ? Optional.of(reason) : Optional.empty();
  }

  @Override
  public Optional<Integer> controller() {
    if (remainingFailures-- > 0) {
      throw new IllegalStateException(reason);
    }
    return Optional.of(7);
  }

  @Override
  public Optional<String> whyNotRestart(int broker) {
    return remainingFailures-- > 0
        ? Optional.of("broker " + broker + ": " + reason)
        : Optional.empty();
  }

  @Override
  public void ensureTopics(List<TopicPlan> topics, Duration timeout) {}

  @Override
  public void prepareProbes(int brokers, Duration timeout) {}

  @Override
  public Map<Integer, Map<String, SettingInForce>> settings(
      Collection<String> keys, Collection<Integer> brokers) {
    return Map.of();
  }

  @Override
  public void change(int broker, Map<String, Optional<String>> settings, Duration timeout) {}

  @Override
  public void changeAll(Map<String, Optional<String>> settings, Duration timeout) {}

  @Override
  public List<String> forgetOwnSettings(Collection<Integer> brokers, Duration timeout) {
    return List.of();
  }

  @Override
  public void forgetTopicSettings(Map<String, Set<String>> settings, Duration timeout) {}

  @Override
  public FeatureChange finishUpgrade(Duration timeout, Runnable before) {
    return new FeatureChange(List.of(), Optional.empty());
  }

  @Override
  public List<String> ensureMembers(List<VoterPlan> members, Duration timeout) {
    throw new UnsupportedOperationException();
  }

  @Override
  public ReplicaAdmin replicas() {
    throw new IllegalStateException(reason);
  }

  @Override
  public void close() {
    closed = true;
  }
}
