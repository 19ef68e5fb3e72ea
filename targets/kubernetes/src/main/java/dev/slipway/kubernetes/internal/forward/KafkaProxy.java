package dev.slipway.kubernetes.internal.forward;

import dev.slipway.kubernetes.internal.forward.stream.ByteStream;
import dev.slipway.kubernetes.internal.forward.stream.ProtocolViolationException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * Forwards requests and responses of the Kafka protocol. It reads only their headers, and keeps
 * only the few responses in memory that have to be rewritten.
 */
final class KafkaProxy implements ProxyProtocol {
  /**
   * The largest response that can be rewritten, in bytes. Even the metadata of a cluster with
   * hundreds of thousands of partitions is smaller.
   */
  private static final int MAX_REWRITTEN_BYTES = 64 << 20;

  /**
   * The limit for requests that still wait for their responses. A broker reads no further request
   * from a connection until it has responded, so clients send only a few in advance.
   */
  private static final int MAX_PENDING_REQUESTS = 10_000;

  private final ResponseRewriter answers;

  /**
   * The requests that still wait for their responses. Brokers respond in the order of the requests.
   */
  private final BlockingQueue<RequestHeader> unanswered =
      new LinkedBlockingQueue<>(MAX_PENDING_REQUESTS);

  KafkaProxy(ResponseRewriter answers) {
    this.answers = answers;
  }

  @Override
  public void forwardRequests(ByteStream from, ByteStream to)
      throws IOException, InterruptedException {
    BufferedSource in = new BufferedSource(from, to);
    while (in.hasMore()) {
      RequestHeader request = RequestHeader.next(in);
      if (request.answered()) {
        unanswered.put(request);
      }
      in.pass((long) Integer.BYTES + request.size());
    }
  }

  @Override
  public void forwardResponses(ByteStream from, ByteStream to) throws IOException {
    BufferedSource in = new BufferedSource(from, to);
    while (in.hasMore()) {
      int size = in.int32(0);
      if (size < Integer.BYTES) {
        throw new ProtocolViolationException("response: " + size + " bytes (expected: at least 4)");
      }
      RequestHeader request = unanswered.poll();
      int correlationId = in.int32(Integer.BYTES);
      if (request == null || request.correlationId() != correlationId) {
        throw new ProtocolViolationException(
            "the broker's response has the correlation id %d, which does not match %s"
                .formatted(correlationId, request == null ? "any pending request" : request));
      }
      if (ResponseRewriter.rewrites(request.apiKey(), request.version())) {
        rewrite(request, size, in, to);
      } else {
        in.pass((long) Integer.BYTES + size);
      }
    }
  }

  private void rewrite(RequestHeader request, int size, BufferedSource in, ByteStream to)
      throws IOException {
    if (size > MAX_REWRITTEN_BYTES) {
      throw new ProtocolViolationException(
          "response: %d bytes to %s (expected: up to %d)"
              .formatted(size, request, MAX_REWRITTEN_BYTES));
    }
    in.take(Integer.BYTES);
    byte[] answer = answers.rewrite(request.apiKey(), request.version(), in.take(size));
    ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + answer.length);
    frame.putInt(answer.length).put(answer).flip();
    while (frame.hasRemaining()) {
      to.write(frame);
    }
  }

  @Override
  public boolean halfCloses() {
    return false;
  }

  @Override
  public long progress() {
    return 0;
  }
}
