package dev.slipway.page;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.target.Deployment;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Browser;
import dev.slipway.testkit.TestClient;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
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
      "{\"id\":12345678901234567890,\"items\":[{\"name\":\"tea, {green}\"}],\"notes\":{},\"paid\":true}";

  private static void choose(Browser browser, String topic) throws Exception {
    browser.await("topic", topic);
    browser.evaluate(
        "(byId('topic').value = arguments[0], byId('topic').dispatchEvent(new Event('change')))",
        topic);
  }

  @Test
  void searchesPagesBackAndSends() throws Exception {
    try (Browser browser = new Browser();
        EmbeddedDeployment kafka =
            cluster("shop")
                .kraft()
                .kafka(
                    brokers ->
                        brokers
                            .brokers(1)
                            .topic(
                                "orders",
                                topic -> topic.partitions(3).setting("retention.ms", "7200000"))
                            .topic("dead"))
                .secured(security -> security.user("billing", user -> user.consume("ord*")))
                .deployTo(EmbeddedTarget.create());
        TestClient client = TestClient.of(kafka);
        Admin admin = Admin.create(kafka.clientSettings())) {
      client.topic("dead").send("order-1", ORDER);
      client.topic("dead", Serdes.String(), Serdes.Integer()).send(-100);
      abort(kafka, "dead", "withdrawn");
      client
          .topic("orders")
          .sendRecords(
              IntStream.range(0, 900)
                  .mapToObj(
                      i ->
                          new ProducerRecord<>(
                              "orders", i % 3, 1_700_000_000_000L + i, "key", "<order " + i + ">"))
                  .toList());
      admin
          .alterConsumerGroupOffsets(
              "billing", Map.of(new TopicPartition("orders", 2), new OffsetAndMetadata(190)))
          .all()
          .get();
      browser.open(kafka.page().url());
      browser.await("nodes", "broker, active controller");
      browser.await("groups", "orders: 110", "2190300110");

      choose(browser, "orders");
      browser.await("records", "<order 899>", "<order 850>");
      browser.await("details", "retention.ms7200000topic", "allow READord*");
      browser.press("Older");
      browser.await("records", "<order 849>", "<order 800>");
      assertThat(browser.text("records")).doesNotContain("<order 850>", "<order 799>");
      browser.type("#filter", "ORDER 7>");
      browser.await("records", "<order 7>");
      assertThat(browser.evaluate("document.querySelectorAll('#records tbody tr').length"))
          .isEqualTo("1");

      browser.evaluate("byId('filter').value = ''");
      choose(browser, "dead");
      browser.await(
          "records",
          "\"id\": 12345678901234567890,\n",
          "\"tea, {green}\"",
          "0xffffff9c",
          "2 aborted");
      browser.type("#value", "a&b=c+d");
      browser.press("Send");
      browser.await("records", "a&b=c+d");
      assertThat(client.topic("dead").await(record -> record.value().startsWith("a&")).value())
          .isEqualTo("a&b=c+d");
      browser.evaluate(
          "document.querySelectorAll('#details details, #groups details').forEach(one => one.open = true)");
      browser.screenshot("topic");
    }
  }

  @Test
  void followsReplacedTopicsManyTopicsAndWrongTimestamps() throws Exception {
    try (Browser browser = new Browser();
        EmbeddedDeployment kafka =
            cluster("many")
                .kraft()
                .kafka(
                    brokers -> {
                      brokers
                          .brokers(1)
                          .topic("zebra")
                          .setting(
                              "log.message.timestamp.after.max.ms", Long.toString(Long.MAX_VALUE));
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
                  .mapToObj(
                      i ->
                          new ProducerRecord<>(
                              "t0", 0, 1_700_000_000_000_000L, "key", "micro " + i))
                  .toList());
      browser.await("records", "micro 99");
      client.topic("zebra").sendAll(List.of("old 0", "old 1", "old 2"));
      admin
          .alterConsumerGroupOffsets(
              "zoo", Map.of(new TopicPartition("zebra", 0), new OffsetAndMetadata(1)))
          .all()
          .get();
      browser.await("records", "old 2");
      browser.await("groups", "zebra: 2");

      admin.deleteTopics(List.of("zebra")).all().get();
      try (TestClient next = TestClient.of(kafka)) {
        next.createTopic("zebra", 1).sendAll(List.of("new 0", "new 1", "new 2", "new 3", "new 4"));
      }
      browser.await("records", "new 0", "new 1", "new 2", "new 3", "new 4");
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
