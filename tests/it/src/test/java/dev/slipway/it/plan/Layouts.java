package dev.slipway.it.plan;

import dev.slipway.core.model.LayoutSpec;
import dev.slipway.core.model.PortSpec.Use;

/** Layouts in which nothing has its default. */
public final class Layouts {
  private Layouts() {}

  /** Sets the layout of brokers, whose ids begin with 100. */
  public static void ofBrokers(LayoutSpec.Builder layout) {
    common(layout, "store", "broker-eligible")
        .firstId(100)
        .clientService("front")
        .clientListener("APPS")
        .internalListener("BROKER")
        .port(Use.CLIENT, "client")
        .port(Use.INTERNAL, "interbroker");
  }

  /** Sets the layout of ZooKeeper servers, whose ids begin with 7. */
  public static void ofServers(LayoutSpec.Builder layout) {
    common(layout, "zk", "ensemble")
        .firstId(7)
        .clientService("zk")
        .port(Use.CLIENT, "client", 2182)
        .port(Use.PEER, "follower", 2889)
        .port(Use.ELECTION, "election", 3889);
  }

  /** Sets the layout of controllers, whose ids are those of the ZooKeeper servers. */
  public static void ofControllers(LayoutSpec.Builder layout) {
    common(layout, "quorum", "voter").firstId(7).port(Use.CONTROLLER, "controller", 9095);
  }

  private static LayoutSpec.Builder common(
      LayoutSpec.Builder layout, String name, String component) {
    return layout
        .statefulSet(name)
        .headlessService(name + "-headless")
        .dataFolder("data")
        .userId(1001)
        .selectorLabel("app.kubernetes.io/instance", "shop")
        .selectorLabel("app.kubernetes.io/component", component);
  }
}
