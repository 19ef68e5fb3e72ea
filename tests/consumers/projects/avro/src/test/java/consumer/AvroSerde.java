package consumer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.Map;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;

/** A serde with the requests and the wire format of Confluent's, which isn't on Maven Central. */
class AvroSerde<T extends GenericRecord> implements Serde<T> {
  private final ObjectMapper json = new ObjectMapper();
  private String url;

  @Override
  public void configure(Map<String, ?> settings, boolean isKey) {
    url = (String) settings.get("schema.registry.url");
  }

  @Override
  public Serializer<T> serializer() {
    return (topic, record) -> {
      try {
        String body = json.writeValueAsString(Map.of("schema", record.getSchema().toString()));
        int id =
            send(request("/subjects/" + topic + "-value/versions")
                    .POST(HttpRequest.BodyPublishers.ofString(body)))
                .path("id")
                .asInt();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(ByteBuffer.allocate(5).putInt(1, id).array());
        new GenericDatumWriter<T>(record.getSchema())
            .write(record, EncoderFactory.get().directBinaryEncoder(bytes, null));
        return bytes.toByteArray();
      } catch (IOException | InterruptedException e) {
        throw new IllegalStateException(e);
      }
    };
  }

  @Override
  public Deserializer<T> deserializer() {
    return (topic, bytes) -> {
      try {
        Schema schema =
            new Schema.Parser()
                .parse(
                    send(request("/schemas/ids/" + ByteBuffer.wrap(bytes).getInt(1)))
                        .path("schema")
                        .asText());
        return new GenericDatumReader<T>(schema)
            .read(null, DecoderFactory.get().binaryDecoder(bytes, 5, bytes.length - 5, null));
      } catch (IOException | InterruptedException e) {
        throw new IllegalStateException(e);
      }
    };
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(url + path))
        .version(HttpClient.Version.HTTP_1_1)
        .header("Content-Type", "application/vnd.schemaregistry.v1+json");
  }

  private JsonNode send(HttpRequest.Builder request) throws IOException, InterruptedException {
    return json.readTree(
        HttpClient.newHttpClient()
            .send(request.build(), HttpResponse.BodyHandlers.ofString())
            .body());
  }
}
