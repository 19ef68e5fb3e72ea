package dev.slipway.node.internal.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.channels.Pipe;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.server.util.timer.TimerTask;
import org.junit.jupiter.api.Test;

class ConnectionWatcherTest {
  @Test
  void respondsIfTlsHasBufferedNextRequestAndEndsItsThread() throws Exception {
    CompletableFuture<Thread> responder = new CompletableFuture<>();
    TimerTask expiration =
        new TimerTask(0) {
          @Override
          public boolean isCancelled() {
            return false;
          }

          @Override
          public void run() {
            responder.complete(Thread.currentThread());
          }
        };
    Pipe silent = Pipe.open();
    ConnectionWatcher watcher = ConnectionWatcher.start();
    try (Pipe.SourceChannel connection = silent.source()) {
      watcher.watch(new IdleFetch(connection.configureBlocking(false), 1, true, expiration));

      assertThat(responder.get(5, TimeUnit.MINUTES).isAlive()).isTrue();
    } finally {
      watcher.close();
      silent.sink().close();
    }
    assertThat(responder.get().isAlive()).isFalse();
  }
}
