package dev.slipway.kubernetes.internal.agent;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads a response in a flexible version of Kafka's protocol (KIP-482). Each method throws a {@link
 * RuntimeException} if the response ends too early.
 */
final class ResponseReader {

  private final ByteBuffer bytes;

  ResponseReader(byte[] bytes) {
    this.bytes = ByteBuffer.wrap(bytes);
  }

  int readShort() {
    return bytes.getShort();
  }

  int readInt() {
    return bytes.getInt();
  }

  long readLong() {
    return bytes.getLong();
  }

  /** Reads the length of a list or a text; -1 for null. */
  int readLength() {
    int value = 0;
    int next;
    int shift = 0;
    do {
      next = bytes.get();
      value |= (next & 0x7f) << shift;
      shift += 7;
    } while (next < 0);
    return value - 1;
  }

  byte[] readBytes(int count) {
    byte[] part = new byte[Math.min(Math.max(0, count), bytes.remaining() + 1)];
    bytes.get(part);
    return part;
  }

  /** Reads a text; empty for null. */
  String readText() {
    return new String(readBytes(readLength()), StandardCharsets.UTF_8);
  }

  List<Integer> readInts() {
    List<Integer> numbers = new ArrayList<>();
    for (int left = readLength(); left > 0; left--) {
      numbers.add(readInt());
    }
    return numbers;
  }

  /** Reads the tagged fields at the end of a structure, and returns the one with the tag 0. */
  Optional<ResponseReader> readTags() {
    Optional<ResponseReader> first = Optional.empty();
    for (int left = readLength() + 1; left > 0; left--) {
      int tag = readLength() + 1;
      byte[] field = readBytes(readLength() + 1);
      first = tag == 0 ? Optional.of(new ResponseReader(field)) : first;
    }
    return first;
  }
}
