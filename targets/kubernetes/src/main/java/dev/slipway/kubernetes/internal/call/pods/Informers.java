package dev.slipway.kubernetes.internal.call.pods;

import dev.slipway.core.internal.thread.DaemonThreads;
import dev.slipway.kubernetes.internal.call.session.ApiServerError;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Starts and stops informers, which watch objects of the API server. */
public final class Informers {
  private static final Duration STOP = Duration.ofSeconds(5);

  private Informers() {}

  /**
   * Starts an informer whose store contains all objects that currently exist. By default the client
   * lists objects from the cache of an API server, which may be older than what this process has
   * read before. If the client is given an initial state, it requests a consistent list.
   *
   * @throws KubernetesClientException if the watch can't start, also where the client's HTTP
   *     library reports that the connection has ended
   * @see <a
   *     href="https://kubernetes.io/docs/reference/using-api/api-concepts/#the-resourceversion-parameter">Kubernetes:
   *     the resourceVersion parameter</a>
   */
  public static <T> SharedIndexInformer<T> start(
      Informable<T> objects, ResourceEventHandler<T> handler) {
    try {
      SharedIndexInformer<T> informer =
          objects.runnableInformer(0).initialState(Stream.empty()).addEventHandler(handler);
      return informer.run();
    } catch (KubernetesClientException e) {
      throw e;
    } catch (RuntimeException e) {
      throw new KubernetesClientException(
          "A watch of Kubernetes objects can't start: " + ApiServerError.message(e), e);
    }
  }

  /** Stops the informers and waits until their handlers receive no more events. */
  public static void stop(Collection<SharedIndexInformer<?>> informers) {
    informers.forEach(SharedIndexInformer::stop);
    for (SharedIndexInformer<?> informer : informers) {
      DaemonThreads.call(() ->
              informer
                  .stopped()
                  .toCompletableFuture()
                  .orTimeout(STOP.toSeconds(), TimeUnit.SECONDS))
          .exceptionally(e -> null)
          .join();
    }
  }
}
