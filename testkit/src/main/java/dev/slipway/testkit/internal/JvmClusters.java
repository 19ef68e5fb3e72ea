package dev.slipway.testkit.internal;

import dev.slipway.core.configuration.Configuration;
import dev.slipway.core.configuration.ConfigurationProperty;
import dev.slipway.core.loading.ProviderSearch;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.target.Deployment;
import dev.slipway.core.target.Target;
import dev.slipway.core.target.TestRun;
import dev.slipway.core.target.TestTarget;
import dev.slipway.core.target.TestTargetProvider;
import dev.slipway.testkit.service.ClusterService;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The clusters that run until this JVM ends. Each starts once, also for parallel callers. */
public final class JvmClusters {
  private static final Map<Object, Entry> CLUSTERS = new ConcurrentHashMap<>();
  private static final Map<String, TestTarget> TARGETS = new ConcurrentHashMap<>();

  static {
    Runtime.getRuntime().addShutdownHook(new Thread(JvmClusters::end, "slipway-clusters"));
  }

  private JvmClusters() {}

  /** Returns the cluster of a request, on the target of the setting {@code slipway.target}. */
  public static Deployment of(TestTarget.Request request, List<ClusterService<?>> services) {
    Configuration configuration = Configuration.ofProcess();
    String name = configuration.value(ConfigurationProperty.TARGET);
    return of(
        List.of(name, request),
        services,
        () -> TARGETS.computeIfAbsent(name, first -> open(name, configuration)).deploy(request));
  }

  /** Returns the cluster of a specification on a target. */
  public static Deployment of(
      ClusterSpec spec, Target<?> target, List<ClusterService<?>> services) {
    return of(List.of(target, spec), services, () -> target.deploy(spec));
  }

  private static Deployment of(
      Object key, List<ClusterService<?>> services, Supplier<Deployment> launch) {
    return CLUSTERS
        .computeIfAbsent(List.of(key, services), first -> new Entry())
        .get(() -> ClusterServers.launch(services, launch));
  }

  /** Removes a cluster that the caller has ended, so that the next caller starts another. */
  public static void remove(Deployment ended) {
    CLUSTERS.values().removeIf(entry -> ended.equals(entry.deployment));
  }

  private static TestTarget open(String name, Configuration configuration) {
    return TestTargets.provider(
            name, ProviderSearch.of(TestTargetProvider.class).all(), IllegalArgumentException::new)
        .open(new Run(UUID.randomUUID().toString().substring(0, 8), configuration));
  }

  /** Removes what would outlive this JVM. The other clusters still serve shutdown hooks. */
  private static void end() {
    for (Entry entry : CLUSTERS.values()) {
      Deployment cluster = entry.deployment;
      if (cluster != null && !cluster.endsWithProcess()) {
        try {
          cluster.deleteWithVolumes();
        } catch (RuntimeException e) {
          System.getLogger(JvmClusters.class.getName())
              .log(System.Logger.Level.WARNING, cluster.plan().name() + " was not deleted", e);
        }
      }
    }
    TARGETS.values().forEach(TestTarget::close);
  }

  private static final class Entry {
    private volatile @Nullable Deployment deployment;

    synchronized Deployment get(Supplier<Deployment> launch) {
      Deployment running = deployment;
      if (running == null) {
        running = launch.get();
        deployment = running;
      }
      return running;
    }
  }

  private record Run(String id, Configuration configuration) implements TestRun {
    @Override
    public Optional<String> setting(String key) {
      return configuration.text(key);
    }
  }
}
