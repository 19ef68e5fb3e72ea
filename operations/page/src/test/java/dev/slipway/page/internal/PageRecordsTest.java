package dev.slipway.page.internal;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.target.Deployment;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Browser;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import dev.slipway.testkit.TestClient;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests in a browser that the page finds the record that somebody looks for. */
@Tag("thorough")
class PageRecordsTest {
  private static final String ORDER =
      "{\"id\":12345678901234567890,\"items\":[{\"name\":\"tea, {green}\"}],\"price\":1.10,\"price\":2e3}";

  /** A value of almost a megabyte, which is the most that a broker accepts by default. */
  private static final String LARGE =
      "{\"lines\":[" + "{\"item\":\"green tea\"},".repeat(47_000) + "{\"count\":2}]}";

  /** Chooses a topic in the table of topics. */
  private static void choose(Browser browser, String topic) throws Exception {
    browser.press("Records of " + topic);
    browser.await("details", "Settings");
  }

  private static void awaitCount(Browser browser, String topic, String count) throws Exception {
    Until.met(() ->
        browser
            .evaluate(
                "document.querySelector(`#topics tr[data-key='${arguments[0]}']`)?.cells[1].textContent",
                topic)
            .equals(count));
  }

  /** Searches for a text, and waits for the result. */
  private static void search(Browser browser, String text) throws Exception {
    browser.evaluate(
        "(document.getElementById('filter').value = arguments[0], import('./viewer.js').then(viewer => viewer.search()))",
        text);
  }

  /** Searches for a text, and checks that it finds one record, whose line has the other text. */
  private static void assertFinds(Browser browser, String text, String line) throws Exception {
    search(browser, text);
    assertThat(browser.evaluate("document.querySelectorAll('#records details').length"))
        .as(text)
        .isEqualTo("1");
    assertThat(browser.text("records")).contains(line);
  }

  /** Opens or closes a record by the keyboard. */
  private static void toggle(Browser browser, String topic, int offset) throws Exception {
    browser.type("#records [data-key^='" + topic + " 0 " + offset + " '] summary", "\uE007");
  }

  @Test
  void searchesPagesBackAndSends() throws Exception {
    try (Browser browser = new Browser();
        EmbeddedDeployment kafka =
            cluster("shop")
                .kraft()
                .kafka(brokers ->
                    brokers
                        .brokers(1)
                        .topic(
                            "orders",
                            topic -> topic.partitions(3).setting("retention.ms", "7200000"))
                        .topic("dead")
                        .topic("prices", topic -> topic.setting("cleanup.policy", "compact")))
                .secured(security -> security.user("billing", user -> user.consume("ord*")))
                .deployTo(EmbeddedTarget.create());
        TestClient client = TestClient.of(kafka);
        Admin admin = Admin.create(kafka.clientSettings())) {
      client.topic("dead").send("order-1", ORDER);
      client.topic("dead", Serdes.String(), Serdes.Integer()).send(-100);
      abort(kafka, "dead", "withdrawn");
      long now = System.currentTimeMillis();
      client.topic("prices", Serdes.Long(), Serdes.Double()).send(42L, 19.99);
      ProducerRecord<String, String> large = new ProducerRecord<>("prices", "list", LARGE);
      IntStream.range(0, 30)
          .forEach(i -> large.headers().add("trace-" + i, new byte[] {0, (byte) i}));
      client.topic("prices").sendRecords(List.of(large));
      client
          .topic("orders")
          .sendRecords(
              IntStream.range(0, 900)
                  .mapToObj(i ->
                      new ProducerRecord<>("orders", i % 3, now + i, "key", "<order " + i + ">"))
                  .toList());
      admin
          .alterConsumerGroupOffsets(
              "billing", Map.of(new TopicPartition("orders", 2), new OffsetAndMetadata(190)))
          .all()
          .get();
      browser.open(kafka.page().url());
      browser.await("nodes", "broker, active controller");
      browser.await("groups", "orders: 710 · 2 partitions without a commit", "2190300110");
      awaitCount(browser, "orders", "900");
      awaitCount(browser, "dead", "≤ 4");
      awaitCount(browser, "prices", "≤ 2");
      admin
          .deleteRecords(Map.of(new TopicPartition("orders", 0), RecordsToDelete.beforeOffset(2)))
          .all()
          .get();
      awaitCount(browser, "orders", "898");
      browser.await("groups", "orders: 708", "0none300298");

      choose(browser, "orders");
      browser.await("records", "<order 899>", "<order 850>");
      browser.await("details", "retention.ms7200000topic", "allow READord*");
      browser.press("Older");
      browser.await("records", "<order 849>", "<order 800>");
      assertThat(browser.text("records")).doesNotContain("<order 850>", "<order 799>");
      browser.type("#filter", "ORDER 7>");
      browser.await("records", "<order 7>");
      assertFinds(browser, "ORDER 7>", "<order 7>");

      choose(browser, "prices");
      assertFinds(browser, "42 (0x000000000000002a)", "19.99 or 4626319902466574909");
      for (String text : List.of("\"count\":2", "\"count\": 2 } ]", "trace-29: 29")) {
        assertFinds(browser, text, "list");
      }
      assertThat(
              browser.evaluate(
                  "import('./viewer.js').then(viewer => JSON.stringify(viewer.chosen))"))
          .hasSizeLessThan(10_000);
      toggle(browser, "prices", 1);
      browser.await("records", "\n    {\n      \"count\": 2\n    }\n  ]\n}");
      assertThat(browser.evaluate("document.querySelectorAll('#records pre')[1].textContent"))
          .endsWith("trace-29: 29 (0x001d)");
      assertThat(
              browser.evaluate(
                  "document.querySelector('#records pre:last-child').textContent.split('green tea').length - 1"))
          .isEqualTo("47000");
      String request =
          "fetch('record?topic=prices&partition=0&time=1&offset=' + arguments[0]).then(response => response.text())";
      assertThat(browser.evaluate(request, "1")).isEqualTo("The record has been deleted.");
      assertThat(browser.evaluate(request, "2")).isEqualTo("The record has been deleted.");
      assertThat(browser.evaluate(request, "x")).isEqualTo("There is no such offset.");

      choose(browser, "dead");
      browser.await("records", ORDER, "-100 (0xffffff9c)", "aborted withdrawn");
      browser.await("details", "Records: 3");
      toggle(browser, "dead", 0);
      browser.await(
          "records",
          "\"id\": 12345678901234567890,\n",
          "\"name\": \"tea, {green}\"\n",
          "\"price\": 1.10,\n  \"price\": 2e3\n");
      browser.type("#value", "a&b=c+d");
      browser.press("Send");
      browser.await("records", "a&b=c+d", "\"price\": 1.10");
      assertThat(client.topic("dead").await(record -> record.value().startsWith("a&")).value())
          .isEqualTo("a&b=c+d");
      browser.evaluate(
          "document.querySelectorAll('#details details, #groups details').forEach(one => one.open = true)");
      browser.screenshot("topic");
    }
  }

  @Test
  @Repeat
  void followsReplacedTopicsManyTopicsAndWrongTimestamps() throws Exception {
    try (Browser browser = new Browser();
        EmbeddedDeployment kafka =
            cluster("many")
                .kraft()
                .kafka(brokers -> {
                  brokers
                      .brokers(1)
                      .topic("zebra")
                      .setting("log.message.timestamp.after.max.ms", Long.toString(Long.MAX_VALUE));
                  IntStream.range(0, 205).forEach(i -> brokers.topic("t" + i));
                })
                .deployTo(EmbeddedTarget.create());
        TestClient client = TestClient.of(kafka);
        Admin admin = Admin.create(kafka.clientSettings())) {
      browser.open(kafka.page().url());
      client
          .topic("t0")
          .sendRecords(
              IntStream.range(0, 100)
                  .mapToObj(i ->
                      new ProducerRecord<>("t0", 0, 1_700_000_000_000_000L, "key", "micro " + i))
                  .toList());
      browser.await("records", "micro 99");
      toggle(browser, "t0", 0);
      browser.await("records", "t0, partition 0, offset 0");
      browser.evaluate(
          "getSelection().selectAllChildren(document.querySelector('#records pre:last-child'))");
      client.topic("zebra").sendAll(List.of("old 0", "old 1", "old 2"));
      admin
          .alterConsumerGroupOffsets(
              "zoo", Map.of(new TopicPartition("zebra", 0), new OffsetAndMetadata(1)))
          .all()
          .get();
      browser.await("records", "old 2");
      browser.await("groups", "zebra: 2");
      // Of the three records that are no longer among the latest, only the open one is left.
      assertThat(browser.evaluate("document.querySelectorAll('#records details').length"))
          .isEqualTo("101");
      assertThat(browser.evaluate("getSelection().toString()")).isEqualTo("micro 0");
      awaitCount(browser, "t0", "100");

      client.topic("t1").send("x".repeat(5_000) + " the end");
      browser.await("records", "xxx");
      admin.deleteTopics(List.of("t1")).all().get();
      assertFinds(browser, "x THE end", "t1-0");
      toggle(browser, "t1", 0);
      browser.await("records", "x the end");
      search(browser, "");

      admin.deleteTopics(List.of("zebra")).all().get();
      try (TestClient next = TestClient.of(kafka)) {
        next.createTopic("zebra", 1).sendAll(List.of("new 0", "new 1", "new 2", "new 3", "new 4"));
      }
      browser.await("records", "new 0", "new 1", "new 2", "new 3", "new 4");
      browser.type("#topic", "z");
      browser.type("#filter", "new");
      browser.await("details", "Records: 5");
    }
  }

  private static void abort(Deployment kafka, String topic, String value) throws Exception {
    Map<String, Object> settings = kafka.clientSettings();
    settings.put("transactional.id", "aborting");
    try (Producer<String, String> producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>(topic, value)).get();
      producer.abortTransaction();
    }
  }
}
