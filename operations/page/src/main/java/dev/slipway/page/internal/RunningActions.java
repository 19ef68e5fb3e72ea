package dev.slipway.page.internal;

import dev.slipway.core.internal.thread.DaemonThreads;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs actions in the background, and publishes the progress or the result of the last one of each
 * subject. So each browser shows them, also after a reload.
 */
final class RunningActions implements AutoCloseable {
  private final EventStream events;
  private final UnaryOperator<String> mask;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(DaemonThreads.factory("slipway-page"));
  private final Set<String> running = new HashSet<>();
  private final Map<String, Map<String, Object>> last = new HashMap<>();

  RunningActions(EventStream events, UnaryOperator<String> mask) {
    this.events = events;
    this.mask = mask;
  }

  /** Starts an action, unless its subject has a running one. */
  synchronized void start(String subject, String action, Runnable work) {
    if (!running.add(subject)) {
      throw new IllegalStateException("Another action is still running. Wait for its result.");
    }
    publish(subject, Map.of("action", action, "started", System.currentTimeMillis()));
    CompletableFuture<?> unused =
        CompletableFuture.runAsync(work, threads)
            .whenComplete((done, failure) -> finish(subject, action, failure));
  }

  private synchronized void finish(String subject, String action, @Nullable Throwable failure) {
    Map<String, Object> result =
        new HashMap<>(Map.of("action", action, "ended", System.currentTimeMillis()));
    if (failure != null) {
      Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
      result.put(
          "failure", mask.apply(Objects.requireNonNullElse(cause.getMessage(), cause.toString())));
    }
    running.remove(subject);
    publish(subject, result);
  }

  private void publish(String subject, Map<String, Object> state) {
    last.put(subject, state);
    events.publish("actions", Map.copyOf(last));
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
