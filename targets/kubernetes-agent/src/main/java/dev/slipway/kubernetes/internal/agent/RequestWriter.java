package dev.slipway.kubernetes.internal.agent;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/** Writes the body of a request in a flexible version of Kafka's protocol (KIP-482). */
final class RequestWriter extends DataOutputStream {

  RequestWriter() throws IOException {
    super(new ByteArrayOutputStream());
    // The tagged fields of the header.
    writeNoTags();
  }

  /** Writes the length of a list or a text; -1 for null. */
  void writeLength(int length) throws IOException {
    int left = length + 1;
    for (; left > 0x7f; left >>>= 7) {
      writeByte((left & 0x7f) | 0x80);
    }
    writeByte(left);
  }

  /** Writes the name of a topic, which is ASCII. */
  void writeName(String name) throws IOException {
    writeLength(name.length());
    writeBytes(name);
  }

  /** Ends a structure. */
  void writeNoTags() throws IOException {
    writeByte(0);
  }

  byte[] bytes() {
    return ((ByteArrayOutputStream) out).toByteArray();
  }
}
