package dev.slipway.registry;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.slipway.core.probe.TimeLimit;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;

/** Converts values that begin with a zero byte and the id of an Avro schema into JSON. */
final class AvroDecoder {
  private static final int HEADER = 5;
  private static final int MOST_UNKNOWN = 100;
  private static final Duration UNKNOWN_FOR = Duration.ofSeconds(1);

  private final IntFunction<Optional<String>> registry;
  private final Map<Integer, Schema> schemas = new HashMap<>();
  private final Set<Integer> unknown = new HashSet<>();
  private TimeLimit refresh = TimeLimit.in(UNKNOWN_FOR);

  /**
   * Creates a decoder.
   *
   * @param registry returns the registry's response for an id
   */
  AvroDecoder(IntFunction<Optional<String>> registry) {
    this.registry = registry;
  }

  Optional<String> decode(byte[] bytes) {
    return bytes.length < HEADER || bytes[0] != 0
        ? Optional.empty()
        : schema(ByteBuffer.wrap(bytes).getInt(1)).flatMap(schema -> json(schema, bytes));
  }

  private static Optional<String> json(Schema schema, byte[] bytes) {
    try {
      // Skipping finds lengths beyond the end without allocating them.
      BinaryDecoder check =
          DecoderFactory.get().binaryDecoder(bytes, HEADER, bytes.length - HEADER, null);
      GenericDatumReader.skip(schema, check);
      return check.isEnd()
          ? Optional.of(
              GenericData.get()
                  .toString(
                      new GenericDatumReader<>(schema)
                          .read(
                              null,
                              DecoderFactory.get()
                                  .binaryDecoder(bytes, HEADER, bytes.length - HEADER, null))))
          : Optional.empty();
    } catch (IOException | RuntimeException otherFormat) {
      return Optional.empty();
    }
  }

  /**
   * Returns a schema. Numbers also begin with a zero byte, so few requests are sent for unknown
   * ids.
   */
  private synchronized Optional<Schema> schema(int id) {
    if (refresh.passed()) {
      unknown.clear();
      refresh = TimeLimit.in(UNKNOWN_FOR);
    }
    if (!schemas.containsKey(id) && unknown.size() < MOST_UNKNOWN && unknown.add(id)) {
      registry.apply(id).flatMap(AvroDecoder::parsed).ifPresent(schema -> schemas.put(id, schema));
    }
    return Optional.ofNullable(schemas.get(id));
  }

  private static Optional<Schema> parsed(String response) {
    try {
      return Optional.of(
          new Schema.Parser().parse(new ObjectMapper().readTree(response).path("schema").asText()));
    } catch (JsonProcessingException | RuntimeException notAvro) {
      return Optional.empty();
    }
  }
}
