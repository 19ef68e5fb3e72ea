package dev.slipway.page.internal;

import dev.slipway.core.internal.thread.DaemonThreads;
import dev.slipway.core.internal.time.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a cluster at intervals, with one admin client and one consumer. Each section has its own
 * thread, so that a node that doesn't respond delays no other.
 */
final class ClusterPoller implements AutoCloseable {
  /** The duration of a read after which its section counts as old. */
  private static final Duration SLOW = Duration.ofSeconds(5);

  private final EventStream events;
  private final StatusView status;
  private final LatestRecords latest;
  private final Map<String, Deadline> reading = new ConcurrentHashMap<>();
  private final AtomicReference<StatusView.@Nullable Endpoints> endpoints = new AtomicReference<>();
  private final CountDownLatch closed = new CountDownLatch(1);

  /**
   * Starts to read.
   *
   * @param outdated called with this poller when brokers or listeners have changed, so that its
   *     clients may have wrong settings
   */
  ClusterPoller(
      PageClients clients,
      ListenersView listeners,
      RecordText texts,
      StatusView status,
      EventStream events,
      Consumer<ClusterPoller> outdated) {
    this.events = events;
    this.status = status;
    this.latest = new LatestRecords(texts);
    TopicsView topics = new TopicsView(clients);
    poll("slow", Duration.ofMillis(500), this::slowSections, () -> {});
    poll("status", Duration.ofSeconds(1), () -> readStatus(outdated), () -> {});
    poll("listeners", Duration.ofSeconds(10), listeners::read, clients::close);
    poll("topics", Duration.ofMillis(500), topics::read, () -> {});
    poll("counts", Duration.ofSeconds(1), new CountsView(clients, topics)::read, () -> {});
    poll("groups", Duration.ofSeconds(1), new GroupsView(clients, topics)::read, () -> {});
    RecordsView records = new RecordsView(clients, topics, latest);
    poll("records", Duration.ofMillis(100), records::read, records::close);
  }

  LatestRecords latest() {
    return latest;
  }

  private Object readStatus(Consumer<ClusterPoller> outdated) {
    Object view = status.read();
    StatusView.Endpoints present = status.endpoints();
    StatusView.Endpoints former = endpoints.getAndSet(present);
    if (former != null && !former.equals(present)) {
      outdated.accept(this);
    }
    return view;
  }

  private List<String> slowSections() {
    return reading.entrySet().stream()
        .filter(read -> read.getValue().passed())
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  private void poll(String name, Duration interval, Callable<Object> section, Runnable end) {
    events.remove(name);
    DaemonThreads.create(
            "slipway-page",
            () -> {
              try {
                do {
                  publish(name, section);
                } while (!closed.await(interval.toMillis(), TimeUnit.MILLISECONDS));
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              } finally {
                end.run();
              }
            })
        .start();
  }

  private void publish(String name, Callable<Object> section) {
    reading.put(name, Deadline.exact(SLOW));
    try {
      Object value = section.call();
      if (closed.getCount() > 0) {
        events.publish(name, value);
      }
    } catch (Exception e) {
      if (closed.getCount() > 0) {
        events.publishError(
            name, status.masked(PageClients.reason(e)), PageClients.isUnavailable(e));
      }
    } finally {
      reading.remove(name);
    }
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
