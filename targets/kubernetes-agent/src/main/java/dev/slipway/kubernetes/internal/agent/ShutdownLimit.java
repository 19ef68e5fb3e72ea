package dev.slipway.kubernetes.internal.agent;

import java.time.Duration;
import java.util.Map;

/**
 * Ends the waits of a broker that shuts down and reaches nobody, so that it closes its logs before
 * it is killed. Kafka would wait five minutes for KRaft controllers, and without a limit for
 * ZooKeeper.
 *
 * <p>It interrupts threads only where Kafka continues its shutdown afterwards. An interrupt during
 * an operation on a file would close that file.
 */
final class ShutdownLimit {

  /** The variable with the termination grace period of the pod, in seconds. */
  static final String GRACE = "SLIPWAY_GRACE_SECONDS";

  /** The wait for a connection to ZooKeeper. It is longer than an election of its leader. */
  private static final Duration FOR_ZOOKEEPER = Duration.ofSeconds(10);

  private static final long INTERVAL_MILLIS = 200;

  private ShutdownLimit() {}

  /** Applies the limit to the shutdown of this JVM, if the grace period is known. */
  static void install() {
    String seconds = System.getenv(GRACE);
    if (seconds != null && seconds.matches("\\d{1,9}")) {
      Duration grace = Duration.ofSeconds(Long.parseLong(seconds));
      Thread watch = new Thread(() -> watch(grace), "slipway-shutdown-limit");
      // The JVM waits for the hook, but not for the thread that it starts.
      watch.setDaemon(true);
      Runtime.getRuntime().addShutdownHook(new Thread(watch::start));
    }
  }

  private static void watch(Duration grace) {
    long begin = System.nanoTime();
    boolean isReported = false;
    try {
      Thread.sleep(forZooKeeper(grace).toMillis());
      while (true) {
        Duration elapsed = Duration.ofNanos(System.nanoTime() - begin);
        for (Map.Entry<Thread, StackTraceElement[]> one : Thread.getAllStackTraces().entrySet()) {
          Thread thread = one.getKey();
          // The second look is more recent.
          if (isOverdue(one.getValue(), elapsed, grace)
              && isOverdue(thread.getStackTrace(), elapsed, grace)) {
            thread.interrupt();
            if (!isReported) {
              System.out.println(
                  "WARN The controlled shutdown is given up after "
                      + elapsed.toSeconds()
                      + " s, so that this broker can close its logs in time");
              isReported = true;
            }
          }
        }
        Thread.sleep(INTERVAL_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static Duration forZooKeeper(Duration grace) {
    Duration half = grace.dividedBy(2);
    return half.compareTo(FOR_ZOOKEEPER) < 0 ? half : FOR_ZOOKEEPER;
  }

  /**
   * Checks whether a thread has waited too long for ZooKeeper or for the controller. The controller
   * gets half of the grace period.
   *
   * @param elapsed the time since the shutdown began
   */
  static boolean isOverdue(StackTraceElement[] stack, Duration elapsed, Duration grace) {
    String callee = "";
    for (StackTraceElement frame : stack) {
      String method = frame.getClassName() + "." + frame.getMethodName();
      if (method.startsWith("java.") || method.startsWith("jdk.")) {
        callee = method;
      } else if (method.matches("kafka\\.zookeeper\\.ZooKeeperClient\\..*waitUntilConnected.*")) {
        return callee.endsWith(".awaitNanos") && elapsed.compareTo(forZooKeeper(grace)) >= 0;
      } else {
        return waitsForController(method, callee) && elapsed.compareTo(grace.dividedBy(2)) >= 0;
      }
    }
    return false;
  }

  private static boolean waitsForController(String method, String callee) {
    return callee.equals("java.util.concurrent.CompletableFuture.get")
        ? method.equals("kafka.server.BrokerServer.shutdown")
            || method.equals("kafka.server.KafkaServer.controlledShutdown")
        : callee.equals("java.lang.Thread.sleep")
            && method.startsWith("kafka.server.KafkaServer.doControlledShutdown");
  }
}
