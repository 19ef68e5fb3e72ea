package com.example.orders;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.slipway.core.target.Deployment;
import dev.slipway.junit5.Bootstrap;
import dev.slipway.junit5.BreaksCluster;
import dev.slipway.junit5.Topic;
import dev.slipway.junit5.TopicShape;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

@OrdersCluster
@BreaksCluster
class NodeFailureTest {
  @Bootstrap private String bootstrap;

  @Test
  void losesNoOrderWhenBrokerStops(
      Deployment kafka, @TopicShape(partitions = 3, replicas = 3) Topic orders) throws Exception {
    assertNoOrderLostDuring(() -> kafka.broker(1).stop(), orders);
  }

  @Test
  void losesNoOrderWhenZooKeeperServerStops(Deployment kafka, @TopicShape(partitions = 3) Topic orders)
      throws Exception {
    assertNoOrderLostDuring(() -> kafka.server(2).stop(), orders);
  }

  /** Brokers continue with the current partition leaders as long as no new election is needed. */
  @Test
  void acceptsOrdersWithoutZooKeeperQuorum(Deployment kafka, @TopicShape(partitions = 3) Topic orders)
      throws Exception {
    assertNoOrderLostDuring(
        () -> {
          kafka.server(1).stop();
          kafka.server(2).stop();
        },
        orders);
  }

  private void assertNoOrderLostDuring(Runnable fault, Topic orders) throws Exception {
    Set<String> placed = new HashSet<>();
    try (OrderIntake intake = new OrderIntake(bootstrap, orders.name());
        OrderDesk desk = new OrderDesk(bootstrap, orders.name(), orders.name())) {
      place(intake, "before", placed);
      // Waits until the consumer group is stable, because the first coordinator needs ZooKeeper.
      Until.met(() -> handled(desk).equals(placed));
      Thread faultThread = new Thread(fault, "fault");
      faultThread.start();
      place(intake, "during", placed);
      faultThread.join();
      place(intake, "after", placed);
      Until.met(() -> handled(desk).equals(placed));
      assertEquals(150, placed.size());
    }
  }

  private static Set<String> handled(OrderDesk desk) {
    Set<String> ids = new HashSet<>();
    desk.handled().forEach(order -> ids.add(order.id()));
    return ids;
  }

  private static void place(OrderIntake intake, String when, Set<String> placed) throws Exception {
    for (int i = 0; i < 50; i++) {
      intake.place(new Order(when + "-" + i, "customer-" + i, 1)).get();
      placed.add(when + "-" + i);
    }
  }
}
