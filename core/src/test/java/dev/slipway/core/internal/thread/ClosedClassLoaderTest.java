package dev.slipway.core.internal.thread;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClosedClassLoaderTest {
  @Test
  void reportsFailuresOnlyWhileLoaderIsOpen() throws Exception {
    List<Throwable> reported = new ArrayList<>();
    ThreadGroup group =
        new ThreadGroup("program") {
          @Override
          public void uncaughtException(Thread thread, Throwable failure) {
            reported.add(failure);
          }
        };
    Thread failing = new Thread(group, () -> {});
    Error whileOpen = new NoClassDefFoundError("missing");
    URL classes = DaemonThreads.class.getProtectionDomain().getCodeSource().getLocation();
    Thread.UncaughtExceptionHandler handler;
    try (URLClassLoader loader = new URLClassLoader(new URL[] {classes}, null)) {
      Thread created =
          (Thread)
              loader
                  .loadClass(DaemonThreads.class.getName())
                  .getMethod("create", String.class, Runnable.class)
                  .invoke(null, "test", (Runnable) () -> {});
      handler = created.getUncaughtExceptionHandler();
      handler.uncaughtException(failing, whileOpen);
    }

    handler.uncaughtException(failing, new NoClassDefFoundError("closed"));

    assertThat(reported).containsExactly(whileOpen);
  }
}
