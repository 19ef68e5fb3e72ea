package dev.slipway.page;

import dev.slipway.core.internal.thread.DaemonThreads;
import dev.slipway.core.target.Deployment;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Reads a cluster at intervals, with one admin client and one consumer. Each section has its own
 * thread, so that a node that doesn't respond delays no other.
 */
final class ClusterPoller implements AutoCloseable {
  private final EventStream events;
  private final StatusView status;
  private final LatestRecords latest;
  private final CountDownLatch closed = new CountDownLatch(1);

  ClusterPoller(Deployment deployment, RecordText texts, StatusView status, EventStream events) {
    this.events = events;
    this.status = status;
    this.latest = new LatestRecords(texts);
    PageClients clients = new PageClients(deployment);
    TopicsView topics = new TopicsView(clients);
    poll("status", Duration.ofSeconds(1), status::read, () -> {});
    poll("listeners", Duration.ofSeconds(10), status::listeners, clients::closeAdmin);
    poll("topics", Duration.ofMillis(500), topics::read, () -> {});
    poll("counts", Duration.ofSeconds(1), new CountsView(clients, topics)::read, () -> {});
    poll("groups", Duration.ofSeconds(1), new GroupsView(clients, topics)::read, () -> {});
    RecordsView records = new RecordsView(clients, topics, latest);
    poll("records", Duration.ofMillis(100), records::read, records::close);
  }

  LatestRecords latest() {
    return latest;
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
    }
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
