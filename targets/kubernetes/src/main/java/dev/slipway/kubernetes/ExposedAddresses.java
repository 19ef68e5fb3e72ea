package dev.slipway.kubernetes;

import dev.slipway.core.plan.CompanionPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.EntrancePlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.management.remote.JMXServiceURL;

/** Finds the addresses at which this JVM reaches Prometheus, ZooKeeper and JMX. */
final class ExposedAddresses {
  private final KubernetesAccess access;

  ExposedAddresses(KubernetesAccess access) {
    this.access = access;
  }

  URI prometheus() {
    CompanionPlan prometheus =
        access
            .plan()
            .monitoring()
            .flatMap(monitoring -> monitoring.companion(CompanionPlan.Role.PROMETHEUS))
            .orElseThrow(() ->
                new IllegalStateException(
                    "cluster "
                        + access.plan().name()
                        + " has no Prometheus.\n  fix: add Prometheus to monitoring(...), and deploy again"));
    Optional<EntrancePlan> exposedPort =
        access.plan().entrance(prometheus.party(), EntrancePlan.OUTSIDE);
    if (exposedPort.isPresent()) {
      return URI.create("http://" + addresses(exposedPort.get()).get(0));
    }
    try {
      return access
          .companion(prometheus)
          .map(address -> URI.create("http://" + address))
          .orElseThrow(() ->
              new IllegalStateException(
                  prometheus.name()
                      + ": the Prometheus pod is not ready.\n  fix: check the pod's events and log, and try again"));
    } catch (IOException e) {
      throw new IllegalStateException(prometheus.name() + ": " + e.getMessage(), e);
    }
  }

  /**
   * Returns the connection string of ZooKeeper.
   *
   * @param zookeeperConnect returns the one for pods, which has the chroot
   */
  String zookeeper(Supplier<String> zookeeperConnect) {
    EntrancePlan exposedPort =
        access.plan().workload(NodeRole.ZOOKEEPER).stream()
            .flatMap(
                servers -> access.plan().entrance(servers.party(), EntrancePlan.OUTSIDE).stream())
            .findFirst()
            .orElseThrow(() -> notExposed("ZooKeeper", "zookeeper(z -> z.expose(...))"));
    String inside = zookeeperConnect.get();
    int chroot = inside.indexOf('/');
    return addresses(exposedPort).stream().map(Endpoint::toString).collect(Collectors.joining(","))
        + (chroot < 0 ? "" : inside.substring(chroot));
  }

  JMXServiceURL jmx(int broker) {
    EntrancePlan exposedPort =
        access.plan().entrances().stream()
            .filter(open -> open.name().equals(EntrancePlan.JMX))
            .findFirst()
            .orElseThrow(() -> notExposed("JMX", "kafka(k -> k.jmx(...))"));
    List<Integer> ids = access.plan().brokerIds();
    if (!ids.contains(broker)) {
      throw new IllegalArgumentException(
          context()
              + "broker "
              + broker
              + " (expected: "
              + ids.get(0)
              + " to "
              + ids.get(ids.size() - 1)
              + ")");
    }
    try {
      return new JMXServiceURL(
          "service:jmx:rmi:///jndi/rmi://"
              + addresses(exposedPort).get(ids.indexOf(broker))
              + "/jmxrmi");
    } catch (MalformedURLException e) {
      throw new IllegalStateException(e);
    }
  }

  private List<Endpoint> addresses(EntrancePlan exposedPort) {
    try {
      return access.exposedPortAddresses(exposedPort);
    } catch (IOException e) {
      throw new IllegalStateException(
          context() + exposedPort.name() + " of " + exposedPort.of() + ": " + e.getMessage(), e);
    }
  }

  private IllegalStateException notExposed(String what, String words) {
    return new IllegalStateException(
        context()
            + what
            + " is not exposed.\n  fix: add "
            + words
            + " to the specification, and deploy again");
  }

  private String context() {
    return "cluster " + access.plan().name() + ": ";
  }
}
