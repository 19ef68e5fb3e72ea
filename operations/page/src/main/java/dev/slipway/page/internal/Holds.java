package dev.slipway.page.internal;

import dev.slipway.core.internal.time.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The callers that wait while a browser shows the page. */
final class Holds {
  /** The time in which a browser that reloads the page connects again. */
  private static final Duration RELOAD = Duration.ofSeconds(2);

  private final EventStream events;
  private final Map<Thread, String> messages = new ConcurrentHashMap<>();

  Holds(EventStream events) {
    this.events = events;
  }

  void hold(String message) {
    Thread caller = Thread.currentThread();
    messages.put(caller, message);
    publish();
    boolean held = events.hasBrowsers();
    while (held) {
      held =
          events.await(
                  () -> !events.hasBrowsers() || !messages.containsKey(caller), Deadline.never())
              && messages.containsKey(caller)
              && events.await(events::hasBrowsers, Deadline.exact(RELOAD));
    }
    messages.remove(caller);
    publish();
  }

  void release() {
    messages.clear();
    publish();
  }

  private synchronized void publish() {
    events.publish("holds", List.copyOf(messages.values()));
  }
}
