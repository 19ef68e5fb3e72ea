package consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.slipway.core.target.Deployment;
import dev.slipway.junit5.SlipwayCluster;
import dev.slipway.junit5.WithSerde;
import dev.slipway.registry.SchemaRegistry;
import dev.slipway.testkit.TestClient;
import dev.slipway.testkit.TestTopic;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.generic.GenericRecordBuilder;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;

@SlipwayCluster(zookeeper = 0, services = SchemaRegistry.class)
@WithSerde(of = GenericRecord.class, by = AvroSerde.class)
class AvroTest {
  @Test
  void readsRecordWithSchemaFromRegistry(
      TestTopic<String, GenericRecord> orders,
      TestClient client,
      SchemaRegistry registry,
      Deployment kafka)
      throws IOException {
    GenericRecord order =
        new GenericRecordBuilder(
                SchemaBuilder.record("Order").fields().requiredString("item").endRecord())
            .set("item", "tea")
            .build();

    orders.send(order);

    assertEquals(List.of(order), orders.awaitValues(1));
    byte[] stored =
        client.topic(orders.name(), Serdes.String(), Serdes.ByteArray()).awaitValues(1).get(0);
    assertEquals(Optional.of("{\"item\": \"tea\"}"), registry.decode(stored));
    assertEquals(Optional.empty(), registry.decode(new byte[8]));
    try (InputStream page =
        URI.create(kafka.page().url() + "records?topic=" + orders).toURL().openStream()) {
      String shown = new String(page.readAllBytes(), StandardCharsets.UTF_8);
      assertTrue(shown.contains("{\\\"item\\\": \\\"tea\\\"}"), shown);
    }
  }
}
