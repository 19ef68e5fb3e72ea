package dev.slipway.it.kubernetes;

import dev.slipway.core.target.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Keeps replicas that are not in sync from catching up, by the lowest replication throttle.
 *
 * <p>Only leaders throttle. A follower would also throttle itself while it is in sync, after a new
 * leader epoch. Then no record is acknowledged, and a restarted broker has nothing to catch up.
 */
final class SlowFollowers implements AutoCloseable {
  private final Admin admin;

  SlowFollowers(Deployment cluster) throws ExecutionException, InterruptedException {
    admin = Admin.create(cluster.clientSettings());
    for (String topic : admin.listTopics().names().get()) {
      set(new ConfigResource(ConfigResource.Type.TOPIC, topic), "replicas", "*");
    }
    set(new ConfigResource(ConfigResource.Type.BROKER, ""), "rate", "1");
  }

  private void set(ConfigResource resource, String what, String value)
      throws ExecutionException, InterruptedException {
    AlterConfigOp change =
        new AlterConfigOp(
            new ConfigEntry("leader.replication.throttled." + what, value),
            AlterConfigOp.OpType.SET);
    admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all().get();
  }

  /** Lets the replicas catch up. */
  void release() throws ExecutionException, InterruptedException {
    set(new ConfigResource(ConfigResource.Type.BROKER, ""), "rate", "1000000000");
  }

  /** Checks whether all replicas are in sync. */
  boolean haveCaughtUp() throws ExecutionException, InterruptedException {
    return partitions(admin)
        .allMatch(partition -> partition.isr().size() == partition.replicas().size());
  }

  /** Returns the partitions of all topics but the internal ones. */
  static Stream<TopicPartitionInfo> partitions(Admin admin)
      throws ExecutionException, InterruptedException {
    return admin
        .describeTopics(admin.listTopics().names().get())
        .allTopicNames()
        .get()
        .values()
        .stream()
        .flatMap(topic -> topic.partitions().stream());
  }

  /** Waits until a broker serves and has found that it lags. */
  static void awaitLagging(KubernetesClient client, String namespace, String broker)
      throws Exception {
    PodEvents.await(client, namespace, broker, "", "replicas that are not in sync yet");
  }

  @Override
  public void close() {
    admin.close();
  }
}
