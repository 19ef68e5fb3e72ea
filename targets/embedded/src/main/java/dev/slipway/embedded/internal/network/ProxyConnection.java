package dev.slipway.embedded.internal.network;

import dev.slipway.core.internal.thread.DaemonThreads;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.Stopwatch;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The connection of one client through a proxy. */
final class ProxyConnection {
  private static final int BLOCK = 64 * 1024;

  /**
   * The number of blocks that may be delayed at once. The broker then waits, as for a slow network.
   */
  private static final int MAX_BLOCKS = 256;

  private static final Duration CHECK_INTERVAL = Duration.ofMillis(10);

  private final Socket client;
  private final Socket server = new Socket();
  private final Supplier<NetworkFault> fault;
  private final Consumer<ProxyConnection> ended;
  private final BlockingQueue<Block> responses = new ArrayBlockingQueue<>(MAX_BLOCKS);
  private final List<Thread> threads = new CopyOnWriteArrayList<>();
  private volatile boolean dropped;

  ProxyConnection(Socket client, Supplier<NetworkFault> fault, Consumer<ProxyConnection> ended) {
    this.client = client;
    this.fault = fault;
    this.ended = ended;
  }

  static Thread start(String broker, Runnable work) {
    Thread thread = DaemonThreads.create("slipway-proxy-" + broker, work);
    thread.start();
    return thread;
  }

  void open(String broker, InetSocketAddress address) {
    run(
        broker,
        () -> {
          server.connect(address);
          server.setTcpNoDelay(true);
          client.setTcpNoDelay(true);
          run(broker, this::readResponses);
          run(broker, this::writeResponses);
          client.getInputStream().transferTo(server.getOutputStream());
          close();
        });
  }

  private void run(String broker, Copy copy) {
    threads.add(
        start(
            broker,
            () -> {
              try {
                copy.run();
              } catch (IOException | InterruptedException end) {
                close();
              }
            }));
    if (client.isClosed()) {
      close();
    }
  }

  private void readResponses() throws IOException, InterruptedException {
    byte[] buffer = new byte[BLOCK];
    int length;
    do {
      length = server.getInputStream().read(buffer);
      responses.put(
          new Block(
              ByteBuffer.wrap(Arrays.copyOf(buffer, Math.max(0, length))), Stopwatch.start()));
    } while (length >= 0);
  }

  private void writeResponses() throws IOException, InterruptedException {
    for (Block block = responses.take(); block.bytes().hasRemaining(); block = responses.take()) {
      Stopwatch age = block.age();
      // The fault is read again, since its end releases what it has delayed.
      if (!Deadline.never()
          .until(
              Duration.ofMillis(
                  Math.min(
                      CHECK_INTERVAL.toMillis(), 1 + Deadline.toMillis(fault.get().delay()) / 10)),
              () -> age.elapsed().compareTo(fault.get().delay()) >= 0)) {
        break;
      }
      if (fault.get().drops()) {
        dropped = true;
      } else if (dropped) {
        break;
      } else {
        client.getOutputStream().write(block.bytes().array());
      }
    }
    close();
  }

  /** Checks whether the client lacks a response, so that it can't understand later ones. */
  boolean hasDropped() {
    return dropped;
  }

  void close() {
    closeQuietly(client);
    closeQuietly(server);
    threads.forEach(Thread::interrupt);
    ended.accept(this);
  }

  static void closeQuietly(Closeable socket) {
    try {
      socket.close();
    } catch (IOException e) {
      // The system releases the socket when this JVM ends.
    }
  }

  /** Bytes of the broker, with the time since their arrival. An empty block is the end. */
  private record Block(ByteBuffer bytes, Stopwatch age) {}

  private interface Copy {
    void run() throws IOException, InterruptedException;
  }
}
