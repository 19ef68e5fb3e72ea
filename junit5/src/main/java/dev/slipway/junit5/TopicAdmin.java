package dev.slipway.junit5;

import dev.slipway.core.plan.UserPlan;
import dev.slipway.core.probe.TimeLimit;
import dev.slipway.core.target.Deployment;
import dev.slipway.testkit.internal.KeyValues;
import dev.slipway.verify.KafkaClients;
import dev.slipway.verify.PartitionLeaders;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.extension.ParameterResolutionException;

/** Creates and deletes the topics of tests. */
final class TopicAdmin {
  private static final System.Logger LOG = System.getLogger(TopicAdmin.class.getName());

  private static final long SECONDS = 30;

  private final Admin admin;

  TopicAdmin(Admin admin) {
    this.admin = admin;
  }

  Topic create(String name, Optional<TopicShape> shape) {
    int partitions = shape.map(TopicShape::partitions).orElse(1);
    NewTopic topic =
        new NewTopic(
                name, Optional.of(partitions), shape.map(TopicShape::replicas).filter(n -> n > 0))
            .configs(shape.map(annotation -> KeyValues.of(annotation.settings())).orElse(Map.of()));
    try {
      admin.createTopics(List.of(topic)).all().get(SECONDS, TimeUnit.SECONDS);
      PartitionLeaders.serve(admin, PartitionLeaders.of(name, partitions))
          .get(SECONDS, TimeUnit.SECONDS);
      return new Topic(name, partitions);
    } catch (ExecutionException e) {
      throw failed(name, e.getCause() == null ? e : e.getCause());
    } catch (TimeoutException e) {
      throw failed(name, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw failed(name, e);
    }
  }

  /**
   * Lets a user read, write and describe a topic, and returns when its leaders allow that.
   *
   * @return an action that removes the permissions
   */
  Runnable grant(Topic topic, String user, Deployment cluster) {
    Map<String, Object> settings = cluster.clientSettingsAs(user);
    String principal =
        UserPlan.of(cluster.plan().spec(), cluster.plan().listeners()).stream()
            .filter(planned -> planned.name().equals(user))
            .findAny()
            .map(UserPlan::principal)
            .orElse(user);
    List<AclBinding> acls =
        Stream.of(AclOperation.READ, AclOperation.WRITE, AclOperation.DESCRIBE_CONFIGS)
            .map(
                operation ->
                    new AclBinding(
                        new ResourcePattern(ResourceType.TOPIC, topic.name(), PatternType.LITERAL),
                        new AccessControlEntry(
                            "User:" + principal, "*", operation, AclPermissionType.ALLOW)))
            .toList();
    try (Admin limited = KafkaClients.making(() -> Admin.create(settings))) {
      admin.createAcls(acls).all().get(SECONDS, TimeUnit.SECONDS);
      awaitPermission(limited, topic);
    } catch (ExecutionException | TimeoutException e) {
      throw new ParameterResolutionException(
          "topic " + topic + ": no permission for " + user + ": " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw failed(topic.name(), e);
    }
    return () -> admin.deleteAcls(acls.stream().map(AclBinding::toFilter).toList());
  }

  private static void awaitPermission(Admin limited, Topic topic)
      throws ExecutionException, InterruptedException, TimeoutException {
    TimeLimit limit = TimeLimit.in(Duration.ofSeconds(SECONDS));
    while (true) {
      try {
        PartitionLeaders.serve(limited, PartitionLeaders.of(topic.name(), topic.partitions()))
            .get(SECONDS, TimeUnit.SECONDS);
        return;
      } catch (ExecutionException e) {
        if (!(e.getCause() instanceof AuthorizationException)
            || !limit.sleep(Duration.ofMillis(10))) {
          throw e;
        }
      }
    }
  }

  private static ParameterResolutionException failed(String name, Throwable cause) {
    return new ParameterResolutionException(
        "topic " + name + ": not created: " + cause.getMessage(), cause);
  }

  /** Starts the deletion of a topic without waiting for its end, because nothing depends on it. */
  void delete(String name) {
    KafkaFuture<Void> unused =
        admin
            .deleteTopics(List.of(name))
            .all()
            .whenComplete(
                (nothing, failure) -> {
                  if (failure != null) {
                    LOG.log(
                        System.Logger.Level.DEBUG, "Topic " + name + " was not deleted", failure);
                  }
                });
  }
}
