package dev.slipway.page.internal;

import static dev.slipway.dsl.Slipway.cluster;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.target.ClusterNode;
import dev.slipway.core.target.Deployment;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Browser;
import dev.slipway.testing.Until;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.stream.Stream;
import javax.management.ObjectName;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;

/** Tests the page of embedded clusters in a browser. */
@Tag("thorough")
class PageTest {
  private static final String MARKUP = "<img src=x onerror=alert(1)>";

  @Test
  void showsRecordsAndEffectsOfKilledBroker() throws Exception {
    try (Browser browser = new Browser();
        EmbeddedDeployment kafka =
            cluster("shop")
                .zookeeper(3)
                .kafka(brokers ->
                    brokers
                        .brokers(3)
                        .topic("orders", topic -> topic.partitions(3))
                        .topic(
                            "payments",
                            topic ->
                                topic
                                    .partitions(3)
                                    .replicas(1)
                                    .setting("min.insync.replicas", "1")))
                .deployTo(EmbeddedTarget.create().oneProcessPerNode())) {
      Deadline opening = Deadline.exact(Until.LIMIT);
      browser.open(kafka.page().url());
      browser.await("nodes", "shop-zookeeper-2");
      System.out.println("The page shows the nodes after " + opening.elapsed().toMillis() + " ms");
      browser.await("nodes", "broker, controller");
      for (int partition = 0; partition < 3; partition++) {
        send(
            kafka, new ProducerRecord<>("payments", partition, "order-" + (partition + 1), "paid"));
      }
      browser.await("records", "payments-0", "payments-1", "payments-2");
      for (int order = 1; order <= 3; order++) {
        send(
            kafka,
            new ProducerRecord<>("orders", 0, "order-" + order, "{\"quantity\": " + order + "}"));
      }
      Deadline reading = Deadline.exact(Until.LIMIT);
      browser.await("records", "order-1{\"quantity\": 1}", "{\"quantity\": 3}");
      System.out.println(
          "The page shows the records after " + reading.elapsed().toMillis() + " ms");
      commit(kafka, "billing");
      browser.await("topics", "payments33");
      browser.await("groups", "billing", "orders: 2");
      kafka.verify().orThrow();
      browser.await(
          "listeners", "bootstrap.servers=" + kafka.bootstrapServers(), "verified from here");
      browser.screenshot("healthy");

      browser.press("kill shop-broker-1");
      browser.await("nodes", "stopped: killed");
      browser.await("topics", "orders330, 2under-replicated: partitions 0, 1, 2");
      browser.await("groups", "orders: 2");
      browser.await("verification", "Nodes have changed since.");
      assertThat(browser.text("alerts")).isEmpty();
      assertThat(browser.evaluate("document.activeElement.ariaLabel"))
          .isEqualTo("kill shop-broker-1");
      browser.await("topics", "no leader: partition ", "payments3 (last known)3");
      browser.await("warnings", "Records may be missing, since 1 partition can't be read.");
      browser.screen(1440, "light");
      browser.type("#records [data-key^='orders 0 2 '] summary", "\uE007");
      browser.await("records", "{\n  \"quantity\": 3\n}");
      browser.screenshot("killed-broker");
      browser.screen(360, "dark");
      assertThat(Integer.parseInt(browser.evaluate("document.documentElement.scrollWidth")))
          .isLessThanOrEqualTo(360);
      browser.screenshot("phone");
      browser.press("Records of payments");
      browser.await("warnings", "Not shown, without a leader: partition");
      assertThat(browser.evaluate("document.querySelectorAll('#records details').length"))
          .isEqualTo("2");

      browser.press("start shop-broker-1");
      browser.awaitWithout("topics", "under-replicated", "last known");
      browser.awaitWithout("warnings", "without a leader");
      browser.await("records", "order-1", "order-2", "order-3");
      // pause() needs signals.
      if (!OS.WINDOWS.isCurrentOs()) {
        browser.press("pause shop-zookeeper-0");
        browser.await("nodes", "paused");
        browser.press("start shop-zookeeper-0");
        Until.met(() -> kafka.server(1).state() == ClusterNode.State.RUNNING);
      }
    }
  }

  @Test
  void showsTextAsTextAndNoSecret() throws Exception {
    try (Browser browser = new Browser();
        EmbeddedDeployment kafka =
            cluster("safe")
                .kraft()
                .kafka(brokers ->
                    brokers.brokers(1).topic("orders").setting("plugin.password", "planted-1"))
                .secured(security -> security.listener("client", Authentication.SCRAM_SHA_512))
                .deployTo(EmbeddedTarget.create().networkFaults())) {
      browser.open(kafka.page().url());
      ProducerRecord<String, String> record =
          new ProducerRecord<>("orders", "key " + MARKUP, "value\n\n" + MARKUP);
      record
          .headers()
          .add(MARKUP, MARKUP.getBytes(UTF_8))
          .add("Authorization", "planted-2".getBytes(UTF_8));
      send(kafka, record);
      send(kafka, new ProducerRecord<>("orders", "\0\1", "x".repeat(500_000)));
      commit(kafka, MARKUP);
      browser.await(
          "records", "key " + MARKUP, "value\n\n" + MARKUP, MARKUP + ": " + MARKUP, "1 (0x0001)");
      browser.type("#records [data-key^='orders 0 0 '] summary", "\uE007");
      browser.await("records", "Headers" + MARKUP + ": " + MARKUP + "\nAuthorization: (hidden)");
      browser.await("groups", MARKUP);
      browser.await("listeners", "sasl.jaas.config=(hidden)");
      browser.press("Verify now");
      browser.await("verification", "Verification of safe");
      browser.press("stop safe-broker-0");
      browser.await("nodes", "stopped");
      Files.writeString(
          kafka.broker(0).log(), MARKUP + " logs planted-1\n", StandardOpenOption.APPEND);
      browser.type("#node", "s");
      browser.await("log", MARKUP + " logs (hidden)");

      assertThat(browser.evaluate("document.images.length")).isEqualTo("0");
      assertThat(
              browser.evaluate(
                  "import('./state.js').then(({state}) => JSON.stringify(state) + document.body.textContent)"))
          .hasSizeLessThan(100_000)
          .doesNotContain(
              "planted",
              "PRIVATE KEY",
              Files.readString(kafka.folder().resolve("tls/slipway.password")));
      browser.type("#records [data-key^='orders 0 1 '] summary", "\uE007");
      browser.await("records", "500,000 bytes" + "x".repeat(500_000));
      browser.type("#filter", "planted");
      browser.await("records", "None of the latest records.");
    }
  }

  @Test
  void refusesForeignRequestsAndSharesOneConsumer() throws Exception {
    URI url;
    try (EmbeddedDeployment kafka =
        cluster("guarded")
            .kraft()
            .kafka(brokers -> brokers.brokers(1).topic("orders"))
            .deployTo(EmbeddedTarget.create())) {
      url = URI.create(kafka.page().url());
      String host = "Host: " + url.getAuthority();
      String stop = url.getPath() + "stop/guarded-broker-0";
      assertThat(kafka.page().url())
          .isEqualTo(url.toString())
          .matches("http://127\\.0\\.0\\.1:\\d+/[0-9a-f]{32}/");
      assertThat(status(url, "GET " + url.getPath(), host)).contains("200");
      assertThat(status(url, "GET /", host)).contains("403");
      assertThat(status(url, "GET /" + "0".repeat(32) + "/events", host)).contains("403");
      assertThat(status(url, "GET " + url.getPath(), "Host: example.com:" + url.getPort()))
          .contains("403");
      assertThat(status(url, "POST " + stop, host + "\r\nOrigin: http://example.com"))
          .contains("403");
      assertThat(status(url, "GET " + stop, host)).contains("404");
      assertThat(status(url, "GET " + url.getPath() + "ServedPage.class", host)).contains("404");
      assertThat(status(url, "GET " + url.getPath() + "missing.js", host)).contains("404");
      assertThat(status(url, "POST " + url.getPath() + "cut/guarded-broker-0", host))
          .contains("404");
      assertThat(kafka.broker(0).state()).isEqualTo(ClusterNode.State.RUNNING);

      send(kafka, new ProducerRecord<>("orders", "hello"));
      Until.met(() -> clients("*") == 0);
      try (Socket one = request(url, "GET " + url.getPath() + "events", host);
          Socket other = request(url, "GET " + url.getPath() + "events", host)) {
        assertThat(lines(one).anyMatch(line -> line.contains("hello"))).isTrue();
        assertThat(lines(other).anyMatch(line -> line.contains("hello"))).isTrue();
        assertThat(clients("kafka.consumer")).isOne();
      }
      Until.met(() -> clients("*") == 0);
    }
    assertThatThrownBy(() -> status(url, "GET /", "")).isInstanceOf(ConnectException.class);
  }

  /** Returns the number of the Kafka clients of all pages in a domain of JMX. */
  static int clients(String domain) throws Exception {
    return ManagementFactory.getPlatformMBeanServer()
        .queryNames(new ObjectName(domain + ":type=app-info,id=slipway-page-*"), null)
        .size();
  }

  private static Socket request(URI url, String request, String headers) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), url.getPort());
    socket
        .getOutputStream()
        .write((request + " HTTP/1.0\r\n" + headers + "\r\n\r\n").getBytes(UTF_8));
    return socket;
  }

  private static Stream<String> lines(Socket socket) throws IOException {
    return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8))
        .lines()
        .limit(1_000);
  }

  private static String status(URI url, String request, String headers) throws IOException {
    try (Socket socket = request(url, request, headers)) {
      return lines(socket).findFirst().orElseThrow();
    }
  }

  private static void send(Deployment kafka, ProducerRecord<String, String> record)
      throws Exception {
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(
            kafka.clientSettings(), new StringSerializer(), new StringSerializer())) {
      producer.send(record).get();
    }
  }

  private static void commit(Deployment kafka, String group) throws Exception {
    try (Admin admin = Admin.create(kafka.clientSettings())) {
      admin
          .alterConsumerGroupOffsets(
              group, Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(1)))
          .all()
          .get();
    }
  }
}
