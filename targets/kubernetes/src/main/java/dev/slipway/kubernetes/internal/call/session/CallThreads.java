package dev.slipway.kubernetes.internal.call.session;

import dev.slipway.core.internal.thread.DaemonThreads;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import org.slf4j.MDC;

/** Creates the threads that work for one call. They have the caller's logging context (MDC). */
public final class CallThreads {
  private CallThreads() {}

  public static ThreadFactory factory(String prefix) {
    Map<String, String> context = MDC.getCopyOfContextMap();
    ThreadFactory daemons = DaemonThreads.factory(prefix);
    return task ->
        daemons.newThread(() -> {
          if (context != null) {
            MDC.setContextMap(context);
          }
          task.run();
        });
  }
}
