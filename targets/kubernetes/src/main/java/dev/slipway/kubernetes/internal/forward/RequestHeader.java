package dev.slipway.kubernetes.internal.forward;

import dev.slipway.kubernetes.internal.forward.stream.ProtocolViolationException;
import java.io.IOException;

/**
 * The header of a Kafka request.
 *
 * @param size the size of the request in bytes, without the size field itself
 * @param answered true if the broker sends a response
 */
record RequestHeader(int size, short apiKey, short version, int correlationId, boolean answered) {
  /**
   * A version that no broker supports. The broker responds with an error and the versions that it
   * supports.
   */
  private static final short UNKNOWN_VERSION = Short.MAX_VALUE;

  private static final int API_KEY = 4;
  private static final int VERSION = 6;
  private static final int CORRELATION_ID = 8;
  private static final int HEAD = 12;

  /**
   * Reads the header of the next request, which stays in the source.
   *
   * @throws ProtocolViolationException if the header is invalid, or the request must not be
   *     forwarded
   */
  static RequestHeader next(BufferedSource in) throws IOException {
    int size = in.int32(0);
    if (size < HEAD - API_KEY) {
      throw new ProtocolViolationException("request: " + size + " bytes (expected: at least 8)");
    }
    short apiKey = in.int16(API_KEY);
    short version = in.int16(VERSION);
    int correlationId = in.int32(CORRELATION_ID);
    if (apiKey == ForwardedApiVersions.API_VERSIONS
        && version > ForwardedApiVersions.highest(apiKey)) {
      // The response would have an unknown format. So an error is forced, and the client retries
      // with a version that the error response lists.
      in.replaceInt16(VERSION, UNKNOWN_VERSION);
      return new RequestHeader(size, apiKey, UNKNOWN_VERSION, correlationId, true);
    }
    if (!ForwardedApiVersions.forwards(apiKey, version)) {
      throw new ProtocolViolationException(
          "the client's request has API key %d in version %d, which port forwarding does not support"
              .formatted(apiKey, version));
    }
    boolean answered = apiKey != ForwardedApiVersions.PRODUCE || acknowledged(in, version);
    return new RequestHeader(size, apiKey, version, correlationId, answered);
  }

  private static boolean acknowledged(BufferedSource in, short version) throws IOException {
    int at = HEAD;
    at += Short.BYTES + Math.max(0, in.int16(at)); // client id
    if (version >= 9) {
      Varint tags = Varint.at(in, at);
      at = tags.end();
      for (int left = tags.value(); left > 0; left--) {
        Varint length = Varint.at(in, Varint.at(in, at).end());
        at = length.end() + length.value();
      }
      Varint id = Varint.at(in, at); // transactional id
      at = id.end() + Math.max(0, id.value() - 1);
    } else if (version >= 3) {
      at += Short.BYTES + Math.max(0, in.int16(at));
    }
    return in.int16(at) != 0;
  }

  /**
   * A number of variable length.
   *
   * @param end the offset after the number
   */
  private record Varint(int value, int end) {
    static Varint at(BufferedSource in, int start) throws IOException {
      int value = 0;
      int at = start;
      for (int shift = 0; shift < 21; shift += 7) {
        byte next = in.int8(at++);
        value |= (next & 0x7f) << shift;
        if (next >= 0) {
          return new Varint(value, at);
        }
      }
      throw new ProtocolViolationException(
          "a field in the header of the client's request is longer than 2 MB");
    }
  }
}
