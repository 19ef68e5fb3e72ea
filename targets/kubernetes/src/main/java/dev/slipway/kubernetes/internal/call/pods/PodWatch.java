package dev.slipway.kubernetes.internal.call.pods;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Watches the pods of a cluster and the warning events in its namespaces. Callers can wait until
 * these meet a condition.
 */
public final class PodWatch implements AutoCloseable {
  private final List<SharedIndexInformer<Pod>> pods = new ArrayList<>();
  private final List<SharedIndexInformer<Event>> warnings = new ArrayList<>();
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final Set<String> old = new HashSet<>();
  private long changes;

  private PodWatch() {}

  /** Starts to watch pods and warnings. */
  public static PodWatch open(
      KubernetesClient client, String cluster, Collection<String> namespaces) {
    PodWatch watch = ofPods(client, cluster, namespaces);
    for (String namespace : new LinkedHashSet<>(namespaces)) {
      watch.warnings.add(
          watch.startInformer(
              client.v1().events().inNamespace(namespace).withField("type", "Warning")));
    }
    watch.warnings().forEach(event -> watch.old.add(occurrence(event)));
    return watch;
  }

  private static String occurrence(Event event) {
    return event.getMetadata().getUid() + " " + event.getCount();
  }

  /** Checks whether a warning was issued after this watch was opened. */
  public boolean isNew(Event warning) {
    return !old.contains(occurrence(warning));
  }

  /** Starts to watch pods only. */
  public static PodWatch ofPods(
      KubernetesClient client, String cluster, Collection<String> namespaces) {
    PodWatch watch = new PodWatch();
    for (String namespace : new LinkedHashSet<>(namespaces)) {
      watch.pods.add(
          watch.startInformer(
              client.pods().inNamespace(namespace).withLabels(Ownership.selector(cluster))));
    }
    return watch;
  }

  private <T> SharedIndexInformer<T> startInformer(Informable<T> objects) {
    try {
      return Informers.start(objects, new ChangeNotifier<>());
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /**
   * Waits until a condition holds. It is checked after each change, and at least once in every
   * interval {@code maxInterval}.
   *
   * @return true if the condition held before the time limit was over
   */
  public boolean await(Duration limit, Duration maxInterval, BooleanSupplier condition)
      throws InterruptedException {
    Deadline running = Deadline.exact(limit);
    while (true) {
      long seen = changes();
      if (condition.getAsBoolean()) {
        return true;
      }
      Duration left = running.left();
      if (left.isZero()) {
        return false;
      }
      awaitChange(seen, (left.compareTo(maxInterval) < 0 ? left : maxInterval).toNanos());
    }
  }

  /** Waits until a condition holds that depends only on the watched objects. */
  public boolean await(Duration limit, BooleanSupplier condition) throws InterruptedException {
    return await(limit, limit, condition);
  }

  /** Creates the exception for an interrupted wait, and sets the thread's interrupt flag again. */
  public static NotReadyException interrupted(String cluster, InterruptedException e) {
    Thread.currentThread().interrupt();
    return new NotReadyException(
        FailureCode.INTERRUPTED,
        "Cluster '"
            + cluster
            + "': the wait for pods was interrupted; applied changes remain\n  fix: repeat the call",
        List.of(),
        e);
  }

  private long changes() {
    lock.lock();
    try {
      return changes;
    } finally {
      lock.unlock();
    }
  }

  private void awaitChange(long seen, long nanos) throws InterruptedException {
    lock.lock();
    try {
      long left = nanos;
      while (changes == seen && left > 0) {
        left = changed.awaitNanos(left);
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * Returns the latest state of the pods, by name. Right after opening, these are all existing
   * pods.
   */
  public Map<String, Pod> pods() {
    return seen(pods)
        .collect(
            Collectors.toUnmodifiableMap(
                pod -> pod.getMetadata().getName(), pod -> pod, (one, other) -> other));
  }

  /** Checks whether the pod with this name exists and is ready. */
  public boolean isReady(String name) {
    Pod pod = pods().get(name);
    return pod != null && PodHealth.isReady(pod);
  }

  /** Returns the warnings that the API server stores, which it deletes after an hour. */
  public Collection<Event> warnings() {
    return seen(warnings).toList();
  }

  // The store of an informer is complete once it has started; its handlers are called later.
  private static <T> Stream<T> seen(List<SharedIndexInformer<T>> informers) {
    return informers.stream().flatMap(informer -> informer.getStore().list().stream());
  }

  @Override
  public void close() {
    Informers.stop(
        Stream.<SharedIndexInformer<?>>concat(pods.stream(), warnings.stream()).toList());
  }

  /** Wakes the threads that wait for a change. */
  private final class ChangeNotifier<T> implements ResourceEventHandler<T> {
    @Override
    public void onAdd(T object) {
      signalChange();
    }

    @Override
    public void onUpdate(T before, T object) {
      signalChange();
    }

    @Override
    public void onDelete(T object, boolean stateUnknown) {
      signalChange();
    }

    private void signalChange() {
      lock.lock();
      try {
        changes++;
        changed.signalAll();
      } finally {
        lock.unlock();
      }
    }
  }
}
