package dev.slipway.kubernetes.internal.forward;

import dev.slipway.kubernetes.internal.forward.stream.ProtocolViolationException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/**
 * Rewrites the responses that contain addresses of brokers or the supported versions of requests.
 */
final class ResponseRewriter {
  /** The error code for an unsupported version. Such a response has the format of version 0. */
  private static final short UNSUPPORTED_VERSION = 35;

  private static final int CORRELATION_ID = Integer.BYTES;

  private final ForwardedAddresses addresses;

  ResponseRewriter(ForwardedAddresses addresses) {
    this.addresses = addresses;
  }

  /** Checks whether the response to a request has to be rewritten. */
  static boolean rewrites(short apiKey, short version) {
    return switch (apiKey) {
      case ForwardedApiVersions.METADATA,
          ForwardedApiVersions.FIND_COORDINATOR,
          ForwardedApiVersions.API_VERSIONS,
          ForwardedApiVersions.DESCRIBE_CLUSTER ->
          true;
      case ForwardedApiVersions.PRODUCE -> version >= 10;
      default -> false;
    };
  }

  /**
   * Rewrites a response.
   *
   * @param answer the whole response, starting with the correlation id
   * @throws ProtocolViolationException if the response is malformed
   */
  byte[] rewrite(short apiKey, short version, byte[] answer) throws ProtocolViolationException {
    ByteBuffer in = ByteBuffer.wrap(answer);
    try {
      return switch (apiKey) {
        case ForwardedApiVersions.METADATA ->
            rewriteMetadata(skipHeader(in, version >= 9), version);
        case ForwardedApiVersions.FIND_COORDINATOR ->
            rewriteCoordinators(skipHeader(in, version >= 3), version);
        case ForwardedApiVersions.API_VERSIONS -> rewriteApiVersions(in, version);
        case ForwardedApiVersions.DESCRIBE_CLUSTER -> rewriteCluster(skipHeader(in, true), version);
        case ForwardedApiVersions.PRODUCE -> rewriteProduce(skipHeader(in, true), version);
        default ->
            throw new IllegalArgumentException(
                "Port forwarding does not rewrite responses to API key " + apiKey);
      };
    } catch (BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException e) {
      throw new ProtocolViolationException(
          "the broker's response to API key %d version %d (%d bytes) can't be parsed: %s"
              .formatted(apiKey, version, answer.length, e));
    }
  }

  /** Creates a rewriter and skips the response header. */
  private static MessageRewriter skipHeader(ByteBuffer in, boolean flexible) {
    MessageRewriter answer = new MessageRewriter(in, flexible);
    answer.skip(CORRELATION_ID);
    answer.skipTags();
    return answer;
  }

  private byte[] rewriteMetadata(MessageRewriter answer, short version) {
    if (version >= 3) {
      answer.skip(Integer.BYTES); // throttle time
    }
    for (int left = answer.arrayLength(); left > 0; left--) {
      answer.rewriteAddress(answer.int32(), addresses);
      if (version >= 1) {
        answer.skipString(); // rack
      }
      answer.skipTags();
    }
    return answer.finish();
  }

  private byte[] rewriteCoordinators(MessageRewriter answer, short version) {
    if (version >= 1) {
      answer.skip(Integer.BYTES); // throttle time
    }
    if (version < 4) {
      answer.skip(Short.BYTES); // error code
      if (version >= 1) {
        answer.skipString(); // error message
      }
      answer.rewriteAddress(answer.int32(), addresses);
      return answer.finish();
    }
    for (int left = answer.arrayLength(); left > 0; left--) {
      answer.skipString(); // key
      answer.rewriteAddress(answer.int32(), addresses);
      answer.skip(Short.BYTES); // error code
      answer.skipString(); // error message
      answer.skipTags();
    }
    return answer.finish();
  }

  private byte[] rewriteCluster(MessageRewriter answer, short version) {
    answer.skip(Integer.BYTES + Short.BYTES); // throttle time, error code
    answer.skipString(); // error message
    if (version >= 1) {
      int start = answer.position();
      answer.skip(1);
      if (answer.since(start)[0] != 1) {
        return answer.finish(); // controllers, not brokers
      }
    }
    answer.skipString(); // cluster id
    answer.skip(Integer.BYTES); // controller id
    for (int left = answer.arrayLength(); left > 0; left--) {
      answer.rewriteAddress(answer.int32(), addresses);
      answer.skipString(); // rack
      if (version >= 2) {
        answer.skip(1); // is fenced
      }
      answer.skipTags();
    }
    return answer.finish();
  }

  private byte[] rewriteProduce(MessageRewriter answer, short version) {
    for (int topics = answer.arrayLength(); topics > 0; topics--) {
      if (version >= 13) {
        answer.skip(2 * Long.BYTES); // topic id
      } else {
        answer.skipString(); // topic name
      }
      for (int partitions = answer.arrayLength(); partitions > 0; partitions--) {
        // index, error code, base offset, append time, log start offset
        answer.skip(Integer.BYTES + Short.BYTES + 3 * Long.BYTES);
        for (int errors = answer.arrayLength(); errors > 0; errors--) {
          answer.skip(Integer.BYTES); // batch index
          answer.skipString(); // message
          answer.skipTags();
        }
        answer.skipString(); // error message
        answer.skipTags();
      }
      answer.skipTags();
    }
    answer.skip(Integer.BYTES); // throttle time
    answer.rewriteTag(0, this::rewriteNodeEndpoints);
    return answer.finish();
  }

  private void rewriteNodeEndpoints(MessageRewriter field) {
    for (int left = field.arrayLength(); left > 0; left--) {
      field.rewriteAddress(field.int32(), addresses);
      field.skipString(); // rack
      field.skipTags();
    }
  }

  private static byte[] rewriteApiVersions(ByteBuffer in, short version) {
    boolean fallback = in.getShort(CORRELATION_ID) == UNSUPPORTED_VERSION;
    MessageRewriter answer = new MessageRewriter(in, version >= 3 && !fallback);
    answer.skip(CORRELATION_ID); // the header of this answer never has tagged fields
    answer.skip(Short.BYTES); // error code
    int start = answer.position();
    ApiVersionsIntersection offer = new ApiVersionsIntersection();
    for (int left = answer.arrayLength(); left > 0; left--) {
      short apiKey = answer.int16();
      short lowest = answer.int16();
      short highest = answer.int16();
      int tags = answer.position();
      answer.skipTags();
      offer.add(apiKey, lowest, highest, answer.since(tags));
    }
    answer.leaveOutSince(start);
    offer.writeTo(answer);
    return answer.finish();
  }
}
