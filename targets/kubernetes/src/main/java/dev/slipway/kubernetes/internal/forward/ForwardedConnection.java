package dev.slipway.kubernetes.internal.forward;

import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.internal.thread.DaemonThreads;
import dev.slipway.kubernetes.internal.forward.stream.ByteStream;
import dev.slipway.kubernetes.internal.forward.stream.ProtocolViolationException;
import java.io.IOException;
import java.nio.channels.Channel;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * An accepted connection and the stream to which it is forwarded, with one thread for each
 * direction.
 */
final class ForwardedConnection {
  private static final Logger LOG = Loggers.of(ForwardedConnection.class);

  /** The time for which one direction may be idle after the other one has ended. */
  private static final Duration SILENCE = Duration.ofSeconds(10);

  private final String name;
  private final ByteStream client;
  private final ProxyProtocol relay;
  private final Route route;
  private final Thread requests;
  private final CountDownLatch requestsEnded = new CountDownLatch(1);
  private final CountDownLatch answersEnded = new CountDownLatch(1);

  private @Nullable ByteStream node;
  private boolean closed;

  ForwardedConnection(String name, ByteStream client, ProxyProtocol relay, Route route) {
    this.name = name;
    this.client = client;
    this.relay = relay;
    this.route = route;
    this.requests = thread("requests", this::run);
  }

  void start() {
    requests.start();
  }

  /** Closes both directions; their threads end soon after. */
  void close() {
    ByteStream opened;
    synchronized (this) {
      closed = true;
      opened = node;
    }
    requests.interrupt();
    closeQuietly(client);
    if (opened != null) {
      closeQuietly(opened);
    }
  }

  /** Checks whether both threads have ended. Call it after {@link #start}. */
  boolean hasEnded() {
    return !requests.isAlive();
  }

  /** Waits until both threads have ended. Call it after {@link #close}. */
  void awaitEnd(Duration limit) throws InterruptedException {
    requests.join(limit.toMillis());
  }

  private void run() {
    try {
      if (isClosed()) {
        return;
      }
      ByteStream opened = route.open();
      if (keep(opened)) {
        carry(opened);
      } else {
        closeQuietly(opened);
      }
    } catch (IOException e) {
      LOG.debug("{}: {}", name, e.toString());
    } catch (InterruptedException e) {
      LOG.debug("{}: the forwarded connection was closed", name);
    } finally {
      close();
    }
  }

  private synchronized boolean isClosed() {
    return closed;
  }

  private synchronized boolean keep(ByteStream opened) {
    node = opened;
    return !closed;
  }

  private void carry(ByteStream opened) throws InterruptedException {
    Thread answers = thread("answers", () -> forwardResponses(opened));
    answers.start();
    try {
      relay.forwardRequests(client, opened);
      if (relay.halfCloses()) {
        awaitAnswers(opened.closeOutput());
      }
    } catch (IOException e) {
      report("requests", e);
    } finally {
      requestsEnded.countDown();
      close();
      joinUninterruptibly(answers);
    }
  }

  private void awaitAnswers(boolean outputClosed) throws InterruptedException {
    if (outputClosed) {
      answersEnded.await();
      return;
    }
    long before;
    do {
      before = relay.progress();
    } while (!answersEnded.await(SILENCE.toMillis(), TimeUnit.MILLISECONDS)
        && relay.progress() != before);
  }

  private void forwardResponses(ByteStream opened) {
    try {
      relay.forwardResponses(opened, client);
      if (relay.halfCloses()) {
        answersEnded.countDown();
        client.closeOutput();
        if (!opened.isOpen()) {
          // The node has closed its side, but the client may still read the last bytes.
          requestsEnded.await(SILENCE.toMillis(), TimeUnit.MILLISECONDS);
        } else {
          requestsEnded.await();
        }
      }
    } catch (IOException e) {
      report("answers", e);
    } catch (InterruptedException e) {
      LOG.debug("{}: the forwarded connection was closed", name);
    } finally {
      answersEnded.countDown();
      close();
    }
  }

  private void report(String direction, IOException e) {
    if (e instanceof ProtocolViolationException) {
      LOG.warn(
          "{}: closed a forwarded connection after a protocol error: {}", name, e.getMessage());
    } else {
      LOG.debug("{}: the forwarding of {} ended: {}", name, direction, e.toString());
    }
  }

  private static void joinUninterruptibly(Thread thread) {
    boolean interrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private Thread thread(String direction, Runnable work) {
    return DaemonThreads.create(name + "-" + direction, work);
  }

  static void closeQuietly(Channel channel) {
    try {
      channel.close();
    } catch (IOException e) {
      LOG.debug("A forwarded connection could not be closed: {}", e.toString());
    }
  }

  /** Opens the stream to the node. */
  @FunctionalInterface
  interface Route {
    ByteStream open() throws IOException;
  }
}
