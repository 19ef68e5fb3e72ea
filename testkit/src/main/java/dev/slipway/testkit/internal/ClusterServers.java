package dev.slipway.testkit.internal;

import dev.slipway.core.target.Deployment;
import dev.slipway.testkit.service.ClusterService;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The servers beside the running clusters of this JVM. */
public final class ClusterServers {
  private static final Map<Deployment, List<ClusterService.Server>> SERVERS =
      new ConcurrentHashMap<>();

  private ClusterServers() {}

  /** Returns the services of the types that an annotation names. */
  public static List<ClusterService<?>> named(Class<? extends ClusterService.Server>[] types) {
    List<ClusterService<?>> services = new ArrayList<>();
    for (Class<?> type : types) {
      try {
        services.add((ClusterService<?>) type.getMethod("service").invoke(null));
      } catch (ReflectiveOperationException | ClassCastException e) {
        throw new IllegalArgumentException(
            "services: "
                + type.getName()
                + " (expected: a class with a public static method service(), such as KafkaConnect)",
            e);
      }
    }
    return List.copyOf(services);
  }

  /** Starts a cluster and its servers at the same time. If one fails, nothing is left. */
  public static Deployment launch(
      List<ClusterService<?>> services, Supplier<? extends Deployment> launch) {
    if (services.isEmpty()) {
      return launch.get();
    }
    CompletableFuture<Deployment> cluster = new CompletableFuture<>();
    List<CompletableFuture<ClusterService.Server>> starts =
        services.stream()
            .map(
                service ->
                    CompletableFuture.<ClusterService.Server>supplyAsync(
                        () -> service.start(cluster::join), ClusterServers::inThread))
            .toList();
    try {
      Deployment running = launch.get();
      cluster.complete(running);
      SERVERS.put(running, starts.stream().map(CompletableFuture::join).toList());
      return running;
    } catch (RuntimeException | Error e) {
      cluster.completeExceptionally(e);
      starts.forEach(
          start ->
              start
                  .thenAccept(ClusterService.Server::close)
                  .exceptionally(reported -> null)
                  .join());
      cluster
          .thenAccept(
              running -> {
                if (running.isReused()) {
                  running.close();
                } else {
                  running.deleteWithVolumes();
                }
              })
          .exceptionally(reported -> null)
          .join();
      if (e instanceof CompletionException && e.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      throw e;
    }
  }

  private static void inThread(Runnable start) {
    Thread thread = new Thread(start, "slipway-service");
    thread.setDaemon(true);
    thread.start();
  }

  public static List<ClusterService.Server> of(Deployment cluster) {
    return SERVERS.getOrDefault(cluster, List.of());
  }

  /** Returns settings of clients with those of the servers. */
  public static Map<String, Object> withSettings(Deployment cluster, Map<String, Object> settings) {
    Map<String, Object> all = new TreeMap<>(settings);
    of(cluster).forEach(server -> all.putAll(server.clientSettings()));
    return all;
  }

  /** Returns the servers of a cluster, or of a deployment that wraps it. */
  static Stream<ClusterService.Server> withPlanOf(Deployment cluster) {
    return SERVERS.entrySet().stream()
        .filter(known -> known.getKey().plan().equals(cluster.plan()))
        .flatMap(known -> known.getValue().stream());
  }

  /** Ends the servers of a cluster. */
  public static void close(Deployment cluster) {
    Optional.ofNullable(SERVERS.remove(cluster))
        .ifPresent(servers -> servers.forEach(ClusterService.Server::close));
  }
}
