package dev.slipway.kubernetes.internal.call.access;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.internal.topic.TopicSettingsLog;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.kubernetes.internal.call.session.ApiServerError;
import dev.slipway.kubernetes.internal.call.write.Acceptance;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Keeps KRaft nodes that start from applying the settings of deleted topics to new ones of the same
 * names. A failure is only logged, since a restart may be what repairs the cluster.
 */
public record DeletedTopicSettings(KubernetesAccess access) {
  private static final Logger LOG = Loggers.of(DeletedTopicSettings.class);
  private static final Duration RESPONSE = Duration.ofSeconds(10);

  /** Adds the deletion of such settings to the log of the controllers. */
  public void beforeStart(NodeRole role) {
    if (access.plan().usesKraft(role)) {
      // The controllers may be among the stopped nodes. The brokers are checked after their start.
      reset(TopicSettingsLog::atRisk, LOG::debug);
    }
  }

  /**
   * Deletes such settings if a broker has them. Its snapshot may be older than that of the
   * controllers, whose log then doesn't show them.
   */
  public void afterStart(NodeRole role, int id) {
    if (role == NodeRole.BROKER && access.plan().usesKraft(role)) {
      ListenerPlan listener = access.plan().interBrokerListener();
      reset(
          log -> {
            Map<String, Set<String>> found =
                log.onlyOn(
                    access.broker(id, listener), access.as(MutualTls.ADMIN, listener), RESPONSE);
            if (!found.isEmpty()) {
              // A client may have set them since the log was read.
              Map<String, Set<String>> again =
                  access
                      .nodes()
                      .topicSettings()
                      .onlyOn(
                          access.broker(id, listener),
                          access.as(MutualTls.ADMIN, listener),
                          RESPONSE);
              found.forEach((topic, keys) -> keys.retainAll(again.getOrDefault(topic, Set.of())));
              found.values().removeIf(Set::isEmpty);
            }
            return found;
          },
          LOG::warn);
    }
  }

  private void reset(Search search, Consumer<String> ifUnreadable) {
    try {
      Map<String, Set<String>> settings = search.in(access.nodes().topicSettings());
      if (!settings.isEmpty()) {
        try (ClusterAdmin admin = access.admin()) {
          // The controllers know none of these settings, so no topic gets another value.
          access
              .admission()
              .undoing(
                  Acceptance.changing(delta ->
                      settings
                          .getOrDefault(delta.subject().name(), Set.of())
                          .contains(delta.path())))
              .admin(admin)
              .resetTopicSettings(settings, RESPONSE);
        }
      }
    } catch (IOException | KubernetesClientException e) {
      ifUnreadable.accept(
          "Slipway could not check whether topics of cluster %s have stale configs from deleted topics of the same name. Run %s to check. Cause: %s"
              .formatted(access.plan().name(), Operation.VERIFY, ApiServerError.message(e)));
    } catch (KafkaRequestException e) {
      LOG.warn(
          "Topics of cluster {} may have stale configs from deleted topics of the same name, because Slipway could not reset the configs."
              + " Run "
              + Operation.VERIFY
              + " to check."
              + " Cause: {}",
          access.plan().name(),
          e.getMessage());
    }
  }

  private interface Search {
    Map<String, Set<String>> in(TopicSettingsLog log) throws IOException;
  }
}
