package dev.slipway.core.internal.protocol;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Reads the types of Kafka's flexible message versions (KIP-482) and of its records. */
public final class FlexibleInput extends DataInputStream {
  FlexibleInput(byte[] bytes) {
    super(new ByteArrayInputStream(bytes));
  }

  /** Reads an unsigned varint. */
  public int readVarint() throws IOException {
    return readLength() + 1;
  }

  /** Reads the length of a list; -1 for null. */
  public int readLength() throws IOException {
    return KafkaProtocolClient.length(this);
  }

  /** Reads a text; empty for null. */
  public Optional<String> readNullableText() throws IOException {
    int length = readLength();
    return length < 0
        ? Optional.empty()
        : Optional.of(new String(readNBytes(length), StandardCharsets.UTF_8));
  }

  /** Reads a text. */
  public String readText() throws IOException {
    return readNullableText().orElse("");
  }

  /** Reads a UUID. */
  public UUID readUuid() throws IOException {
    return new UUID(readLong(), readLong());
  }

  /** Reads the tagged fields at the end of a structure, by tag. */
  public Map<Integer, FlexibleInput> readTags() throws IOException {
    Map<Integer, FlexibleInput> tags = new HashMap<>();
    for (int left = readVarint(); left > 0; left--) {
      tags.put(readVarint(), new FlexibleInput(readNBytes(readVarint())));
    }
    return tags;
  }

  /** Reads a record, or its key or value, whose length is a signed varint. Null has no bytes. */
  FlexibleInput readRecordPart() throws IOException {
    return new FlexibleInput(readNBytes(readVarint() >>> 1));
  }
}
