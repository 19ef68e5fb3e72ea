package dev.slipway.core.internal.loading;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sets the context class loader of a thread for libraries that load classes by name. */
public final class ContextLoader {
  private ContextLoader() {}

  /**
   * Runs code that uses a library, with a context class loader that can load this library. If the
   * context class loader of this thread is {@code null}, or has another copy of the library or
   * none, the library's own class loader replaces it until the code returns. Threads that are
   * created meanwhile keep that class loader.
   *
   * @param type any class of the library
   */
  public static <T> T seeing(Class<?> type, Supplier<T> work) {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    if (isKnown(type, before)) {
      return work.get();
    }
    thread.setContextClassLoader(type.getClassLoader());
    try {
      return work.get();
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  private static boolean isKnown(Class<?> type, @Nullable ClassLoader loader) {
    try {
      return loader != null && Class.forName(type.getName(), false, loader) == type;
    } catch (ClassNotFoundException | LinkageError unknown) {
      return false;
    }
  }
}
