package dev.slipway.kubernetes.internal.call.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.testing.Until;
import java.util.Collections;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class RequestExecutorTest {

  @Test
  void endsWaitForRequestsThatHaveNotBegunWhenItIsClosed() throws Exception {
    RequestExecutor requests = new RequestExecutor();
    CompletableFuture<Boolean> begun = new CompletableFuture<>();
    CompletableFuture<Boolean> response = new CompletableFuture<>();
    Supplier<Boolean> request =
        () -> {
          begun.complete(true);
          return response.join();
        };
    AtomicReference<RuntimeException> failure = new AtomicReference<>();
    Thread caller =
        new Thread(() -> {
          try {
            requests.atOnce(Collections.nCopies(20, request));
          } catch (RuntimeException e) {
            failure.set(e);
          }
        });
    caller.setDaemon(true);
    caller.start();
    Until.met(() -> begun.isDone() && caller.getState() == Thread.State.WAITING);

    requests.close();
    response.complete(true);

    Until.met(() -> !caller.isAlive());
    assertThat(failure.get()).isNotNull();
  }
}
