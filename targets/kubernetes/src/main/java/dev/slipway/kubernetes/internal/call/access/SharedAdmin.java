package dev.slipway.kubernetes.internal.call.access;

import dev.slipway.core.internal.admin.ClusterAdmin;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One admin client for several steps. It is opened when the first of them needs it. */
final class SharedAdmin implements AutoCloseable {
  private final Supplier<ClusterAdmin> opener;
  private @Nullable ClusterAdmin open;
  private boolean isClosed;

  SharedAdmin(Supplier<ClusterAdmin> opener) {
    this.opener = opener;
  }

  /** Returns a view whose {@code close()} has no effect, or a client of its own after the end. */
  synchronized ClusterAdmin get() {
    if (isClosed) {
      return opener.get();
    }
    ClusterAdmin admin = open == null ? opener.get() : open;
    open = admin;
    return (ClusterAdmin)
        Proxy.newProxyInstance(
            ClusterAdmin.class.getClassLoader(),
            new Class<?>[] {ClusterAdmin.class},
            (view, method, arguments) -> {
              try {
                return method.getName().equals("close") ? null : method.invoke(admin, arguments);
              } catch (InvocationTargetException e) {
                throw e.getTargetException();
              }
            });
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    if (open != null) {
      open.close();
    }
  }
}
