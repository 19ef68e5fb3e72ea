package dev.slipway.node.internal.fetch;

import java.io.IOException;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.Map;
import java.util.Queue;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Ends the wait of an idle fetch request when its connection becomes readable. It has a selector of
 * its own, and never reads from a connection. Its thread sleeps while nothing arrives.
 */
final class ConnectionWatcher implements Runnable {
  private final Selector selector;
  private final Thread thread = new Thread(this, "early-fetch-response");
  private final Queue<IdleFetch> added = new ConcurrentLinkedQueue<>();

  /** The correlation id of the last early response of each connection; only the thread uses it. */
  private final Map<SelectableChannel, Integer> lastEarly = new WeakHashMap<>();

  private ConnectionWatcher(Selector selector) {
    this.selector = selector;
  }

  /** Starts a watcher, whose thread belongs to the same node as the calling one. */
  static ConnectionWatcher start() throws IOException {
    ConnectionWatcher watcher = new ConnectionWatcher(Selector.open());
    watcher.thread.setDaemon(true);
    watcher.thread.start();
    return watcher;
  }

  void watch(IdleFetch fetch) {
    if (selector.isOpen()) {
      added.add(fetch);
      selector.wakeup();
    }
  }

  @Override
  public void run() {
    try (selector) {
      while (!thread.isInterrupted()) {
        // A connection can be registered again only after a selection has removed its former key.
        int ready = selector.select(this::onReadable);
        while (ready > 0) {
          ready = selector.selectNow(this::onReadable);
        }
        for (IdleFetch fetch = added.poll(); fetch != null; fetch = added.poll()) {
          register(fetch);
        }
      }
    } catch (ClosedSelectorException brokerHasStopped) {
      added.clear();
    } catch (IOException | RuntimeException | LinkageError e) {
      EarlyFetchResponse.warn(e);
    }
  }

  private void register(IdleFetch fetch) {
    if (followsEarlyResponse(fetch)) {
      return;
    }
    if (fetch.hasBytesBuffered()) {
      respond(fetch);
      return;
    }
    try {
      fetch.connection().register(selector, SelectionKey.OP_READ, fetch);
    } catch (ClosedChannelException | CancelledKeyException closed) {
      // No request can follow.
    }
  }

  /**
   * Checks whether this is the request that waited behind the last early response. Such a request
   * keeps its whole wait. Otherwise two consumers that share a connection would end each other's
   * waits without a pause.
   */
  private boolean followsEarlyResponse(IdleFetch fetch) {
    Integer last = lastEarly.get(fetch.connection());
    return last != null && fetch.correlationId() == last + 1;
  }

  private void onReadable(SelectionKey key) {
    key.cancel();
    respond((IdleFetch) key.attachment());
  }

  private void respond(IdleFetch fetch) {
    if (!fetch.expiration().isCancelled()) {
      lastEarly.put(fetch.connection(), fetch.correlationId());
      fetch.expiration().run();
    }
  }

  /** Stops the thread, and waits for its end. */
  void close() throws IOException, InterruptedException {
    selector.close();
    thread.join();
  }
}
