package dev.slipway.admin.internal.client;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Until;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTopicsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests responses of brokers that still describe the state before a completed reassignment. The
 * controller notifies brokers one after the other.
 */
@Tag("thorough")
class LateBrokerTest {
  @Test
  void ignoresOutdatedResponses() throws Exception {
    try (EmbeddedDeployment kafka =
            EmbeddedTarget.create().deploy(cluster("late").zookeeper(1).kafka(2).build());
        Admin admin = Admin.create(Map.of("bootstrap.servers", kafka.bootstrapServers()))) {
      admin.createTopics(List.of(new NewTopic("moved", Map.of(0, List.of(0))))).all().get();
      DescribeTopicsResult before = admin.describeTopics(List.of("moved"));
      before.allTopicNames().get();
      AtomicInteger late = new AtomicInteger();
      KafkaReplicaAdmin replicas =
          new KafkaReplicaAdmin(
              KafkaRequests.of(answeringFirst(late, "describeTopics", before, admin)));
      PartitionReplicas there = new PartitionReplicas("moved", 0, List.of(1), 0);

      replicas.place(List.of(there), Until.LIMIT, left -> {});
      late.set(3);

      assertThat(replicas.partitions()).contains(there);
      assertThat(late).hasNonPositiveValue();
    }
  }

  /** Returns a client whose method returns a fixed result as often as the counter allows. */
  private static Admin answeringFirst(
      AtomicInteger times, String method, Object answer, Admin admin) {
    return (Admin)
        Proxy.newProxyInstance(
            Admin.class.getClassLoader(),
            new Class<?>[] {Admin.class},
            (proxy, called, arguments) ->
                called.getName().equals(method) && times.getAndDecrement() > 0
                    ? answer
                    : called.invoke(admin, arguments));
  }
}
