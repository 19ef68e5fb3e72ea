package dev.slipway.kubernetes.internal.step.listener;

import dev.slipway.core.plan.AddressSource;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.call.observe.FactsReader;
import dev.slipway.kubernetes.internal.call.observe.NodeReader;
import dev.slipway.kubernetes.internal.call.pods.Informers;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Watches for changes of the addresses that brokers advertise. These are addresses of load
 * balancers and, if the brokers advertise them, of Kubernetes nodes. In that case a broker that
 * moves to another node counts as well. Watching nodes needs {@code list} and {@code watch} of
 * nodes, and is left out without these permissions.
 */
public final class AddressWatch implements AutoCloseable {
  private final List<SharedIndexInformer<?>> informers = new ArrayList<>();

  private AddressWatch() {}

  /**
   * Starts a watch that runs until it is closed.
   *
   * @param changed called at each change, and once at the beginning; it must not block its thread
   */
  public static AddressWatch open(KubernetesClient client, ClusterPlan plan, Runnable changed) {
    AddressWatch watch = new AddressWatch();
    try {
      watch.informers.add(
          Informers.start(
              client
                  .services()
                  .inNamespace(PodNames.namespace(plan, NodeRole.BROKER))
                  .withLabels(Ownership.selector(plan.name())),
              new Compared<Service>(
                  service ->
                      List.of(
                          FactsReader.loadBalancerAddresses(service),
                          FactsReader.nodePorts(service)),
                  changed)));
      if (advertises(plan, AddressSource.MACHINE_ADDRESS)) {
        watch.informers.add(
            Informers.start(
                client
                    .pods()
                    .inNamespace(PodNames.namespace(plan, NodeRole.BROKER))
                    .withLabels(Ownership.selector(plan.name())),
                new Compared<Pod>(
                    pod -> Optional.ofNullable(pod.getSpec().getNodeName()), changed)));
      }
      if (advertises(plan, AddressSource.NODE_ADDRESS)
          || advertises(plan, AddressSource.MACHINE_ADDRESS)) {
        watch.watchKubernetesNodes(client, changed);
      }
    } catch (KubernetesClientException e) {
      watch.close();
      throw e;
    }
    return watch;
  }

  private static boolean advertises(ClusterPlan plan, AddressSource source) {
    return plan.brokers().stream()
        .flatMap(broker -> broker.listeners().stream())
        .anyMatch(listener -> listener.advertised().source() == source);
  }

  private void watchKubernetesNodes(KubernetesClient client, Runnable changed) {
    try {
      informers.add(Informers.start(client.nodes(), new Compared<Node>(NodeReader::of, changed)));
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
    }
  }

  @Override
  public void close() {
    Informers.stop(informers);
  }

  /**
   * Reports an object only if the relevant part of it has changed, because Kubernetes nodes update
   * their status every few seconds.
   */
  private static final class Compared<T extends HasMetadata> implements ResourceEventHandler<T> {
    private final Function<T, Object> part;
    private final Runnable changed;
    private final Map<String, Object> last = new ConcurrentHashMap<>();

    Compared(Function<T, Object> part, Runnable changed) {
      this.part = part;
      this.changed = changed;
    }

    @Override
    public void onAdd(T object) {
      compare(object);
    }

    @Override
    public void onUpdate(T before, T object) {
      compare(object);
    }

    private void compare(T object) {
      Object now = part.apply(object);
      if (!Optional.of(now)
          .equals(Optional.ofNullable(last.put(object.getMetadata().getName(), now)))) {
        changed.run();
      }
    }

    @Override
    public void onDelete(T object, boolean stateUnknown) {
      last.remove(object.getMetadata().getName());
      changed.run();
    }
  }
}
