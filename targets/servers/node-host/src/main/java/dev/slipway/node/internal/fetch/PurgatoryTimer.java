package dev.slipway.node.internal.fetch;

import java.io.IOException;
import kafka.server.KafkaBroker;
import org.apache.kafka.server.util.timer.Timer;
import org.apache.kafka.server.util.timer.TimerTask;

/**
 * Wraps the timer of one broker's fetch purgatory, and passes the idle fetch requests to a {@link
 * ConnectionWatcher}. The broker adds each request that begins to wait, and closes the timer at its
 * shutdown.
 */
@SuppressWarnings("try") // Kafka's close() may throw any exception
final class PurgatoryTimer implements Timer {
  private final Timer timer;
  private final PurgatoryAccess purgatory;
  private final ConnectionWatcher watcher;
  private volatile boolean failed;

  private PurgatoryTimer(Timer timer, PurgatoryAccess purgatory, ConnectionWatcher watcher) {
    this.timer = timer;
    this.purgatory = purgatory;
    this.watcher = watcher;
  }

  static void install(KafkaBroker broker) throws IOException, ReflectiveOperationException {
    PurgatoryAccess purgatory = new PurgatoryAccess(broker);
    purgatory.setTimer(new PurgatoryTimer(purgatory.timer(), purgatory, ConnectionWatcher.start()));
  }

  @Override
  public void add(TimerTask task) {
    timer.add(task);
    if (failed) {
      return;
    }
    try {
      purgatory.idleFetch(task).ifPresent(watcher::watch);
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      failed = true;
      EarlyFetchResponse.warn(e);
    }
  }

  @Override
  public boolean advanceClock(long timeoutMs) throws InterruptedException {
    return timer.advanceClock(timeoutMs);
  }

  @Override
  public int size() {
    return timer.size();
  }

  @Override
  public void close() throws Exception {
    try {
      watcher.close();
    } finally {
      timer.close();
    }
  }
}
