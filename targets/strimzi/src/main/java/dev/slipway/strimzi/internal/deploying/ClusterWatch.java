package dev.slipway.strimzi.internal.deploying;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.call.pods.Informers;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Names;
import dev.slipway.strimzi.internal.resource.Resource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Follows the resources and pods of a cluster. */
final class ClusterWatch implements AutoCloseable {
  /** The longest time without a check, for conditions that depend on time. */
  private static final Duration INTERVAL = Duration.ofSeconds(2);

  private final ResourceClient client;
  private final Map<String, Resource> resources = new ConcurrentHashMap<>();
  private final Map<String, Pod> pods = new ConcurrentHashMap<>();
  private final Semaphore events = new Semaphore(0);
  private final List<SharedIndexInformer<?>> informers = new ArrayList<>();

  private ClusterWatch(ResourceClient client) {
    this.client = client;
  }

  static ClusterWatch open(ResourceClient client, Kind... kinds) {
    ClusterWatch watch = new ClusterWatch(client);
    Names names = client.names();
    try {
      watch.follow(
          "pods",
          client.client().pods().inNamespace(names.namespace()).withLabels(names.selector()),
          "",
          watch.pods,
          pod -> pod);
      for (Kind kind : kinds) {
        watch.follow(
            kind.word(),
            kind == Kind.KAFKA
                ? client.objects(kind).withName(names.cluster())
                : client.objects(kind).withLabel(Resource.CLUSTER, names.cluster()),
            kind.word() + " ",
            watch.resources,
            object -> client.resource(kind, object));
      }
      return watch;
    } catch (RuntimeException e) {
      watch.close();
      throw e;
    }
  }

  private <T extends HasMetadata, V> void follow(
      String what,
      Informable<T> objects,
      String prefix,
      Map<String, V> known,
      Function<T, V> value) {
    ResourceEventHandler<T> handler =
        new ResourceEventHandler<>() {
          @Override
          public void onAdd(T object) {
            known.put(prefix + object.getMetadata().getName(), value.apply(object));
            events.release();
          }

          @Override
          public void onUpdate(T before, T object) {
            onAdd(object);
          }

          @Override
          public void onDelete(T object, boolean isStateUnknown) {
            known.remove(prefix + object.getMetadata().getName());
            events.release();
          }
        };
    informers.add(
        ResourceClient.request(
            "watch " + what,
            () -> Informers.start(objects.withLimit(ResourceClient.PAGE), handler)));
  }

  Optional<Resource> current(Resource resource) {
    return Optional.ofNullable(resources.get(resource.toString()));
  }

  /** Returns the pods by name. It may still lack some right after the start. */
  Map<String, Pod> pods() {
    return Map.copyOf(pods);
  }

  /** Waits until a condition holds, and returns whether it does. */
  boolean await(Duration limit, BooleanSupplier condition) {
    Deadline time = Deadline.exact(limit);
    try {
      while (!condition.getAsBoolean()) {
        if (time.passed()) {
          return false;
        }
        if (events.tryAcquire(
            Math.min(time.left().toMillis() + 1, INTERVAL.toMillis()), TimeUnit.MILLISECONDS)) {
          events.drainPermits();
        }
      }
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new NotReadyException(
          FailureCode.INTERRUPTED,
          client.names().context()
              + "The wait for the Strimzi operator was interrupted. The operator continues with the change.",
          List.of(),
          e);
    }
  }

  @Override
  public void close() {
    Informers.stop(informers);
  }
}
