package dev.slipway.core.internal.thread;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Creates threads that never delay the end of a program. They are daemons, and belong to the JVM's
 * root thread group: Maven's {@code exec:java} waits even for the daemons in the group of a
 * program, and can't interrupt a thread that reads from a process or a socket.
 */
public final class DaemonThreads {
  private DaemonThreads() {}

  /** Returns a thread that isn't started yet. */
  public static Thread create(String name, Runnable task) {
    ThreadGroup root = Thread.currentThread().getThreadGroup();
    while (root.getParent() != null) {
      root = root.getParent();
    }
    Thread thread = new Thread(root, task, name);
    thread.setDaemon(true);
    thread.setUncaughtExceptionHandler(DaemonThreads::report);
    return thread;
  }

  /**
   * Reports the failure of a thread, unless the thread has outlived its class loader. {@code
   * exec:java} closes the loader at the end of a program, which then can't even find this class.
   */
  private static void report(Thread thread, Throwable failure) {
    if (DaemonThreads.class.getResource("DaemonThreads.class") != null) {
      thread.getThreadGroup().uncaughtException(thread, failure);
    }
  }

  /** Returns a factory of threads whose names are the prefix and a number. */
  public static ThreadFactory factory(String prefix) {
    AtomicInteger count = new AtomicInteger();
    return task -> create(prefix + "-" + count.incrementAndGet(), task);
  }

  /** Returns an executor that starts a thread for each task. */
  public static Executor executor(String name) {
    return task -> create(name, task).start();
  }

  /**
   * Runs a task in a new thread, and returns its result or throws its exception. Threads that the
   * JDK starts for the task, such as the workers of the common pool, then belong to the root thread
   * group too. The wait can't be interrupted.
   */
  public static <T> T call(Supplier<T> task) {
    try {
      return CompletableFuture.supplyAsync(task, executor("slipway-call")).join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException failure ? failure : e;
    }
  }
}
