package dev.slipway.kubernetes.internal.step.restart;

import dev.slipway.core.internal.admin.BrokersUnavailableException;
import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.replica.PartitionReplicas;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/** Some methods of an admin client, whose first calls fail. Then broker 7 is the controller. */
public class FailingClusterAdmin {
  private final String reason;
  private int remainingFailures;
  private boolean closed;

  public FailingClusterAdmin(int times, String reason) {
    this.remainingFailures = times;
    this.reason = reason;
  }

  /** Returns a client that calls the methods of this object, and supports no others. */
  public ClusterAdmin client() {
    return (ClusterAdmin)
        Proxy.newProxyInstance(
            ClusterAdmin.class.getClassLoader(),
            new Class<?>[] {ClusterAdmin.class},
            (proxy, method, arguments) -> {
              Method own = getClass().getMethod(method.getName(), method.getParameterTypes());
              own.setAccessible(true);
              try {
                return own.invoke(this, arguments);
              } catch (InvocationTargetException e) {
                throw e.getTargetException();
              }
            });
  }

  boolean closed() {
    return closed;
  }

  public Optional<String> whyNotComplete(int brokers) {
    return remainingFailures-- > 0 ? Optional.of(reason) : Optional.empty();
  }

  public Optional<Integer> controller() {
    if (remainingFailures-- > 0) {
      throw new BrokersUnavailableException(reason, new TimeoutException());
    }
    return Optional.of(7);
  }

  public Optional<String> whyNotRestart(int broker) {
    return remainingFailures-- > 0
        ? Optional.of("broker " + broker + ": " + reason)
        : Optional.empty();
  }

  public Optional<String> whyNotInformed(int broker) {
    return Optional.empty();
  }

  public List<PartitionReplicas> ledBy(int broker) {
    throw new BrokersUnavailableException(reason, new TimeoutException());
  }

  public void electPreferred(List<PartitionReplicas> partitions) {
    throw new BrokersUnavailableException(reason, new TimeoutException());
  }

  public void close() {
    closed = true;
  }
}
