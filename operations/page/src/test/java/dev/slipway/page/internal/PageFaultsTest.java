package dev.slipway.page.internal;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Browser;
import dev.slipway.testing.GoldenFolder;
import dev.slipway.testing.Until;
import dev.slipway.testkit.TestClient;
import dev.slipway.testkit.TestTopic;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Tests in a browser that the page stays true and usable during faults. All tests share three
 * brokers, which the last one ends. {@code "-Dgolden.update"} rewrites the screenshot of {@code
 * docs/web-ui.md}.
 */
@Tag("thorough")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PageFaultsTest {
  private static final String ENTER = "\uE007";

  /** Lists the panels that overlap, and the panels and controls that exceed their place. */
  private static final String LAYOUT_FAULTS =
      """
      [0, 0.25, 0.5, 0.75, 1].flatMap(share => {
        const root = document.documentElement;
        scrollTo(0, share * (root.scrollHeight - innerHeight));
        const panels = [...document.querySelectorAll('header, #alerts > *, section')];
        const name = one => one.textContent.trim().slice(0, 20);
        const box = one => one.getBoundingClientRect();
        const overlap = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
        return [
          root.scrollWidth > root.clientWidth ? ['the page is too wide'] : [],
          panels.filter(one => box(one).left < 0 || box(one).right > root.clientWidth || one.scrollWidth > one.clientWidth)
            .map(one => name(one) + ' is too wide'),
          panels.filter(one => one.scrollHeight > one.clientHeight + 1).map(one => name(one) + ' is too high'),
          [...document.querySelectorAll('button, input, select, textarea')]
            .filter(one => box(one).right > box(one.closest('section')).right).map(one => name(one) + ' is hidden'),
          panels.flatMap((a, i) => panels.slice(0, i).filter(b => overlap(box(a), box(b))).map(b => name(a) + ' covers ' + name(b))),
        ].flat().map(fault => `${fault} at ${scrollY}`);
      }).join()\
      """;

  private Browser browser;
  private EmbeddedDeployment kafka;
  private TestClient client;
  private Admin admin;

  @BeforeAll
  void start() throws Exception {
    browser = new Browser();
    kafka =
        cluster("shop")
            .kraft()
            .kafka(brokers ->
                brokers.brokers(3).topic("orders", topic -> topic.partitions(3)).topic("payments"))
            .deployTo(EmbeddedTarget.create().oneProcessPerNode().networkFaults());
    client = TestClient.of(kafka);
    admin = Admin.create(kafka.clientSettings("internal"));
    long start = System.currentTimeMillis() - 3_000;
    client
        .topic("orders")
        .sendRecords(
            IntStream.range(0, 3_000)
                .mapToObj(i ->
                    new ProducerRecord<>(
                        "orders",
                        i % 3,
                        start + i,
                        "order-" + i,
                        "{\"quantity\": " + (i % 7 + 1) + "}"))
                .toList());
    client.topic("payments").send("order-2999", "paid");
    commit("billing", "orders", 100);
    commit("audit", "payments", 1);
  }

  private void commit(String group, String topic, long offset) throws Exception {
    admin
        .alterConsumerGroupOffsets(
            group, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset)))
        .all()
        .get();
  }

  @BeforeEach
  void openPage() throws Exception {
    browser.screen(1280, "light");
    browser.open(kafka.page().url());
  }

  @AfterEach
  void endFaults() {
    IntStream.range(0, 3).forEach(broker -> kafka.network(broker).restore());
  }

  @AfterAll
  void close() throws Exception {
    for (AutoCloseable open : new AutoCloseable[] {admin, client, kafka, browser}) {
      if (open != null) {
        open.close();
      }
    }
  }

  @Test
  @Order(1)
  void showsLatestRecordOfAllTopicsFirst() throws Exception {
    for (int opening = 0; opening < 3; opening++) {
      browser.await("records", "paid", "order-2998");
      browser.awaitWithout("warnings", "Still reading");
      assertThat(browser.evaluate("document.querySelector('#records details').textContent"))
          .contains("payments-0", "paid");
      browser.open("about:blank");
      Until.met(() -> PageTest.clients("*") == 0);
      browser.open(kafka.page().url());
    }
    browser.type("#filter", "paid");
    browser.awaitWithout("records", "quantity", "Reading");
    browser.await("records", "payments-0");
  }

  @Test
  @Order(2)
  void showsNetworkFaultsAndReadsPastThem() throws Exception {
    browser.record("verification");
    browser.press("Verify now");
    browser.await("verification", "passed", "verify: done");
    assertThat(browser.history("verification"))
        .filteredOn(text -> text.contains("verify: in progress"))
        .isNotEmpty()
        .noneMatch(text -> text.contains("None yet."));
    browser.await("listeners", "verified from here");

    browser.press("cut shop-broker-1");
    browser.await("nodes", "running: cut off from clients", "cut: done");
    assertThat(kafka.network(1).hasFault()).isTrue();
    browser.await("listeners", "CLIENT PLAINTEXT · network fault at broker 1");
    browser.await("verification", "Nodes have changed since.");
    browser.await("topics", "network fault at the leader: partition");
    browser.press("drop shop-broker-2");
    browser.await("nodes", "running: responses are dropped");
    kafka.network(0).delay(Duration.ofMinutes(10));
    browser.await("nodes", "running: responses are delayed by 10 min");

    // A new page has new clients, and no broker responds through its proxy.
    kafka.page().close();
    browser.open(kafka.page().url());
    browser.await("topics", "orders3,0003", "payments11");
    browser.await("groups", "audit", "billing", "orders: 2,900 · 2 partitions without a commit");
    browser.await("verification", "It may be older than the present state of the nodes.");
    browser.press("Records of orders");
    browser.await("records", "order-2997", "order-2998", "order-2999");

    browser.press("delay shop-broker-1");
    browser.await("nodes", "running: responses are delayed by 1 s");
    for (int broker = 0; broker < 3; broker++) {
      browser.press("restore shop-broker-" + broker);
    }
    browser.awaitWithout("overview", "network fault", "responses are");
    assertThat(kafka.network(1).hasFault()).isFalse();
  }

  @Test
  void countsLagOfGroupThatHasNeverCommitted() throws Exception {
    Map<String, Object> settings = kafka.clientSettings();
    settings.putAll(Map.of("group.id", "shipping", "enable.auto.commit", false));
    try (Consumer<String, String> consumer =
        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of("orders"));
      Until.met(() ->
          consumer.poll(Duration.ofMillis(100)).isEmpty() && !consumer.assignment().isEmpty());
      browser.await("groups", "shipping1orders: 3,000 · 3 partitions without a commit");
    }
    browser.await("groups", "shipping0no commit and no assigned partition");
  }

  @Test
  void followsOpenTopicAndKeepsChoicesAfterReload() throws Exception {
    TestTopic<String, String> refunds = client.createTopic("refunds", 1);
    browser.press("Records of refunds");
    browser.await("viewer", "Records: 0", "No records.");
    refunds.sendAll(List.of("tea", "coffee", "milk"));
    browser.await("viewer", "Records: 3", "tea", "coffee", "milk");

    browser.type("#filter", "juice");
    browser.await("records", "No record contains this text.");
    browser.reload();
    browser.await("viewer", "Records: 3", "No record contains this text.");
    assertThat(List.of(value("topic"), value("filter"))).containsExactly("refunds", "juice");
    refunds.send("apple juice");
    browser.await("records", "apple juice");
  }

  @Test
  void showsResultOfSendBesideItsForm() throws Exception {
    NewTopic topic = new NewTopic("notices", 1, (short) 3);
    admin.createTopics(List.of(topic.configs(Map.of("max.message.bytes", "500000")))).all().get();
    browser.press("Records of notices");
    browser.record("sent");
    browser.type("#value", "first");
    browser.type("#key", "key" + ENTER);
    browser.await("sent", "to partition 0, offset 0.");
    browser.await("records", "keyfirst");
    assertThat(browser.history("sent")).anyMatch(text -> text.startsWith("Sending"));
    assertThat(value("key") + value("value")).isEmpty();

    sendAccents(200_000);
    browser.await("sent", "offset 1.");
    browser.await("records", "éé");
    assertThat(client.topic("notices").await(record -> record.offset() == 1).value())
        .isEqualTo("é".repeat(200_000));
    sendAccents(300_000);
    browser.await("sent", "The record wasn't sent. ", "larger than the max message size");
    for (int count : List.of((1 << 19) + 1, 600_000)) {
      sendAccents(count);
      browser.await("sent", "The record wasn't sent. This page sends at most 1 MiB.");
    }

    admin.deleteTopics(List.of("notices")).all().get();
    browser.await("records", "There is no such topic.");
    sendAccents(1);
    browser.await("sent", "The record wasn't sent. The topic notices doesn't exist.");
    assertThat(admin.listTopics().names().get()).doesNotContain("notices");
    assertThat(value("value")).isEqualTo("é");
    assertThat(
            browser.evaluate(
                "(({top, bottom}) => top >= 0 && bottom <= innerHeight)(document.getElementById('sent').getBoundingClientRect())"))
        .isEqualTo("true");
    browser.type("#value", "x");
    assertThat(browser.text("sent")).isEmpty();
  }

  private void sendAccents(int count) throws Exception {
    browser.evaluate("document.getElementById('value').value = 'é'.repeat(" + count + ")");
    browser.press("Send");
  }

  private String value(String id) throws Exception {
    return browser.evaluate("document.getElementById(arguments[0]).value", id);
  }

  @Test
  void opensLogAtItsEndAndNamesItsFile() throws Exception {
    Path log = kafka.broker(0).log();
    Files.write(
        log,
        IntStream.range(0, 150).mapToObj(i -> "entry " + i + ".").toList(),
        StandardOpenOption.APPEND);
    browser.await("node", "shop-broker-0");
    browser.type("#node", "s");
    browser.await("log", "entry 100.", "entry 149.");
    browser.await("source", "The whole log: " + log);
    assertThat(
            browser.evaluate(
                "(([box, log]) => log.top < box.top && log.bottom < box.bottom + 1)(['lines', 'log'].map(id => document.getElementById(id).getBoundingClientRect()))"))
        .isEqualTo("true");
  }

  @Test
  void copiesSettingsOfClosedListener() throws Exception {
    browser.record("listeners");
    browser.press("Copy settings of CLIENT");
    Until.met(() -> browser.history("listeners").stream().anyMatch(one -> one.contains("Copied")));
    assertThat(browser.clipboard()).contains("bootstrap.servers=" + kafka.bootstrapServers());
    browser.awaitWithout("listeners", "Copied");
  }

  @Test
  @Order(3)
  void keepsPanelsApartAndInsideWindow() throws Exception {
    browser.press("cut shop-broker-1");
    browser.press("Records of orders");
    browser.await("details", "ACLs");
    browser.type("#records details:nth-of-type(2) summary", ENTER);
    browser.await("overview", "cut off from clients", "cut: done", "orders: 2,900", "orders3,000");
    if (GoldenFolder.updates()) {
      Files.copy(
          screenshot(1440), Path.of("../../docs/web-ui.png"), StandardCopyOption.REPLACE_EXISTING);
    }
    browser.type("#node", "s");
    browser.await("source", "The whole log");
    for (int width : List.of(360, 1280, 2560)) {
      screenshot(width);
    }
    assertLayout();

    kafka.network(1).restore();
    String name = "x".repeat(249);
    client.createTopic(name, 1).send("k".repeat(300), "v".repeat(300));
    commit(name, name, 0);
    browser.press("Records of " + name);
    browser.await("groups", name + ": 1");
    browser.await("viewer", "vvv", "ACLs");
    browser.evaluate("document.querySelectorAll('details').forEach(one => one.open = true)");
    assertLayout();
    admin.deleteConsumerGroups(List.of(name)).all().get();
    admin.deleteTopics(List.of(name)).all().get();
  }

  private Path screenshot(int width) throws Exception {
    browser.screen(width, "light");
    browser.evaluate("scrollTo(0, 0)");
    return browser.screenshot(Integer.toString(width));
  }

  private void assertLayout() throws Exception {
    for (int width : List.of(360, 704, 705, 1151, 1152, 1280, 1407, 1408, 1440, 1920, 2560)) {
      browser.screen(width, "light");
      assertThat(browser.evaluate(LAYOUT_FAULTS)).as("at %d pixels", width).isEmpty();
    }
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void marksOldFiguresAndRunningActionsUntilClusterEnds() throws Exception {
    browser.press("Records of orders");
    browser.await("overview", "orders3,0003", "orders: 2,900");
    browser.await("records", "order-2999");
    for (int broker = 0; broker < 3; broker++) {
      browser.press("kill shop-broker-" + broker);
    }
    browser.await("topics", "orders3,000 (last known)", "This is the last known state");
    browser.await("groups", "(last known)", "This is the last known state");
    browser.await("warnings", "Read at ");
    browser.await("connection", "Partly out of date");
    assertThat(browser.text("topics")).doesNotContain("all in sync");
    browser.type("#value", "lost");
    browser.press("Send");
    browser.await("sent", "The record wasn't sent. A broker doesn't respond.");

    // One of three voters waits for the quorum.
    browser.press("start shop-broker-0");
    browser.await("nodes", "running: not ready yet", "start: in progress for ");
    assertThat(
            browser.evaluate(
                "fetch('stop/shop-broker-0', {method: 'POST'}).then(response => response.text())"))
        .isEqualTo("Another action is still running. Wait for its result.");
    browser.open("about:blank");
    Until.met(() -> PageTest.clients("*") == 0);
    browser.open(kafka.page().url());
    browser.await("nodes", "start: ");
    for (String section : List.of("topics", "groups", "records")) {
      browser.await(section, "Unknown, since a broker is down or busy.");
    }

    kafka.close();
    browser.await("connection", "Disconnected");
    assertThat(
            browser.evaluate(
                "[...document.querySelectorAll('button[aria-disabled=false]')].map(one => one.textContent).join()"))
        .isEqualTo("Copy settings,Copy settings");
  }
}
