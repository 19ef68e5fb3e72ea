package dev.slipway.embedded.internal.process;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The child JVMs of this JVM that wait for their next cluster. They end if none comes soon. */
final class IdleJvms {
  private static final int MOST = 2;
  private static final Duration LONGEST_WAIT = Duration.ofMinutes(1);

  /** The waiting JVMs with their timers, the oldest first. */
  private static final Map<WarmJvm, Thread> IDLE = new LinkedHashMap<>();

  private IdleJvms() {}

  static synchronized Optional<WarmJvm> take(List<Object> key) {
    Optional<WarmJvm> found =
        IDLE.keySet().stream().filter(jvm -> jvm.key().equals(key)).findFirst();
    found.ifPresent(IdleJvms::remove);
    return found;
  }

  static synchronized void add(WarmJvm jvm) {
    Thread timer = new Thread(() -> expire(jvm), "slipway-idle-jvm");
    timer.setDaemon(true);
    IDLE.put(jvm, timer);
    timer.start();
    if (IDLE.size() > MOST) {
      WarmJvm oldest = IDLE.keySet().iterator().next();
      remove(oldest);
      oldest.close();
    }
  }

  private static void remove(WarmJvm jvm) {
    Objects.requireNonNull(IDLE.remove(jvm)).interrupt();
  }

  private static void expire(WarmJvm jvm) {
    try {
      Thread.sleep(LONGEST_WAIT.toMillis());
    } catch (InterruptedException taken) {
      return;
    }
    synchronized (IdleJvms.class) {
      if (!IDLE.remove(jvm, Thread.currentThread())) {
        return;
      }
    }
    jvm.close();
  }
}
