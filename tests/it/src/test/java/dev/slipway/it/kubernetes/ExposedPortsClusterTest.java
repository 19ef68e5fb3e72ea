package dev.slipway.it.kubernetes;

import static dev.slipway.core.internal.layout.NodeStorage.ephemeralByDefault;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.exposure.Exposures.nodePortPerServer;
import static dev.slipway.exposure.Exposures.portForward;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javax.management.Attribute;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryUntilElapsed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests the ports that external clients use besides the listeners of brokers: ZooKeeper, JMX and
 * Prometheus.
 */
@Tag("cluster")
class ExposedPortsClusterTest {
  private static final String NAME = "entrances";
  private static final String LOGIN = "jmx-login";

  @RegisterExtension final RealCluster real = RealCluster.connect();

  private static ClusterSpec spec() {
    return ephemeralByDefault(
        cluster(NAME)
            .zookeeper(z -> z.servers(3).chroot("/shop").expose(nodePortPerServer()))
            .kafka(k -> k.brokers(2).jmx(nodePortPerBroker().from(30_050), LOGIN))
            .monitoring(m ->
                m.prometheus(p -> p.version(PrometheusQueries.VERSION).expose(nodePortPerBroker())))
            .inExistingNamespace(NAME)
            .build());
  }

  @Test
  @Repeat
  void exposesZooKeeperJmxAndPrometheus() throws Exception {
    real.createNamespace(NAME);
    real.client()
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withNamespace(NAME)
                .withName(LOGIN)
                .endMetadata()
                .withType("kubernetes.io/basic-auth")
                .addToStringData("username", "monitor")
                .addToStringData("password", "swordfish")
                .build())
        .create();
    try (KubernetesDeployment kafka = real.target().deploy(spec())) {
      kafka.verify(Until.LIMIT).orThrow();
      assertThat(real.target().diff(spec()).isEmpty()).isTrue();

      String address = kafka.zookeeperConnectFromOutside();
      assertThat(address)
          .matches("(10\\.99\\.0\\.\\d+:3\\d{4},){2}10\\.99\\.0\\.\\d+:3\\d{4}/shop");
      assertThat(zkCli(address, "ls", "/brokers/ids")).contains("[0, 1]");
      assertCuratorReconnects(kafka, address);
      assertThatThrownBy(() -> kafka.jmx(2))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessage("cluster entrances: broker 2 (expected: 0 to 1)");
      for (int broker = 0; broker < 2; broker++) {
        assertJmxIsReadOnly(kafka, broker);
      }
      assertThat(new PrometheusQueries(kafka.prometheus()).series("up")).isEqualTo(5);
      assertThat(kafka.prometheus().getHost()).isIn(real.nodeAddresses());
    }
    ClusterSpec forwarded =
        cluster(spec()).kafka(k -> k.jmx(portForward().from(31_560), LOGIN)).build();
    try (KubernetesDeployment kafka = real.target().deploy(forwarded)) {
      assertThat(kafka.jmx(1)).asString().contains("127.0.0.1:31561");
      assertJmxIsReadOnly(kafka, 1);
    }
  }

  private static String zkCli(String address, String... command)
      throws IOException, InterruptedException {
    Process client =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                "org.apache.zookeeper.ZooKeeperMain",
                "-server",
                address,
                command[0],
                command[1])
            .redirectErrorStream(true)
            .start();
    String output = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(client.waitFor(5, TimeUnit.MINUTES)).isTrue();
    return output;
  }

  /**
   * Checks that Curator keeps its connection string after a reconnect. Curator follows the dynamic
   * configuration of the servers, which has no client addresses.
   */
  private static void assertCuratorReconnects(KubernetesDeployment kafka, String address)
      throws Exception {
    try (CuratorFramework curator =
        CuratorFrameworkFactory.newClient(
            address, new RetryUntilElapsed((int) Until.LIMIT.toMillis(), 1_000))) {
      curator.start();
      assertThat(curator.getChildren().forPath("/brokers/ids")).contains("0", "1");
      int server = connectedServer(curator, address);
      kafka.server(server).stop();
      assertThat(kafka.zookeeperConnectFromOutside().split(",")).hasSize(3);
      kafka.server(server).start();
      assertThat(curator.getChildren().forPath("/brokers/ids")).contains("0", "1");
      assertThat(curator.getZookeeperClient().getCurrentConnectionString()).isEqualTo(address);
    }
  }

  /**
   * Returns the number of the server that the client is connected to, by its position in the
   * connection string.
   */
  private static int connectedServer(CuratorFramework curator, String address) throws Exception {
    String connection = curator.getZookeeperClient().getZooKeeper().toString();
    List<String> servers = List.of(address.substring(0, address.indexOf('/')).split(",", -1));
    return 1
        + IntStream.range(0, servers.size())
            .filter(server -> connection.contains("/" + servers.get(server)))
            .findFirst()
            .orElseThrow(() -> new AssertionError(connection));
  }

  @SuppressWarnings("BanJNDI") // The test connects to its own broker, and JMX is its subject.
  private static void assertJmxIsReadOnly(KubernetesDeployment kafka, int broker) throws Exception {
    assertThatThrownBy(() -> JMXConnectorFactory.connect(kafka.jmx(broker)))
        .isInstanceOf(SecurityException.class);
    try (JMXConnector jmx =
        JMXConnectorFactory.connect(
            kafka.jmx(broker),
            Map.of(JMXConnector.CREDENTIALS, new String[] {"monitor", "swordfish"}))) {
      MBeanServerConnection beans = jmx.getMBeanServerConnection();
      assertThat(beans.queryNames(new ObjectName("kafka.server:type=app-info,id=" + broker), null))
          .hasSize(1);
      assertThatThrownBy(() ->
              beans.setAttribute(
                  new ObjectName("java.lang:type=Memory"), new Attribute("Verbose", true)))
          .isInstanceOf(SecurityException.class);
    }
  }
}
