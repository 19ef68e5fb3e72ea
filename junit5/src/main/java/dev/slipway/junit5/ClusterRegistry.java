package dev.slipway.junit5;

import dev.slipway.core.configuration.Configuration;
import dev.slipway.core.configuration.ConfigurationProperty;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.target.Deployment;
import dev.slipway.core.target.Target;
import dev.slipway.core.target.TestTarget;
import dev.slipway.junit5.internal.sharing.ReusePolicy;
import dev.slipway.junit5.internal.sharing.SharedCluster;
import dev.slipway.junit5.internal.sharing.SharedTarget;
import dev.slipway.junit5.internal.sharing.TargetLocations;
import dev.slipway.testkit.internal.ClusterServers;
import dev.slipway.testkit.internal.JvmClusters;
import dev.slipway.testkit.service.ClusterService;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Finds the entry of the cluster that a test uses, or creates it. This class starts no cluster. */
final class ClusterRegistry {
  private ClusterRegistry() {}

  static SharedCluster find(ExtensionContext context, ClusterRequest request) {
    if (request.sharing() == Sharing.JVM) {
      return ofJvm(context, request);
    }
    // The target is stored first, because stores close their values in reverse order.
    if (request.target().isPresent()) {
      Target<?> target = request.target().get();
      TargetLocations places =
          Stores.ofSession(context)
              .getOrComputeIfAbsent("places", key -> new TargetLocations(), TargetLocations.class);
      Optional<String> place = target.place(request.spec());
      return find(
          context,
          request,
          target,
          false,
          () -> places.launch(place, context.getDisplayName(), () -> target.deploy(request.spec())),
          () -> places.free(place));
    }
    Configuration configuration = RunConfiguration.of(context);
    String name = configuration.value(ConfigurationProperty.TARGET);
    SharedTarget open =
        Stores.ofSession(context)
            .getOrComputeIfAbsent(
                new TargetKey(name),
                key -> new SharedTarget(key.name(), configuration),
                SharedTarget.class);
    boolean reused =
        request.mayBeReused()
            && !request.isKeptOnFailure(context)
            && ReusePolicy.of(configuration, System.getenv()).isReused(request.reused());
    return find(
        context,
        request,
        name,
        reused,
        () ->
            open.deploy(
                new TestTarget.Request(
                    request.spec(), request.oneProcessPerNode(), reused, request.networkFaults())),
        () -> {});
  }

  private static SharedCluster ofJvm(ExtensionContext context, ClusterRequest request) {
    AtomicReference<Optional<Deployment>> launched = new AtomicReference<>(Optional.empty());
    SharedCluster cluster =
        find(
            context,
            request,
            request.target(),
            false,
            () -> {
              Deployment running =
                  request
                      .target()
                      .map(target -> JvmClusters.of(request.spec(), target, request.services()))
                      .orElseGet(
                          () ->
                              JvmClusters.of(
                                  new TestTarget.Request(
                                      request.spec(),
                                      request.oneProcessPerNode(),
                                      false,
                                      request.networkFaults()),
                                  request.services()));
              launched.set(Optional.of(running));
              return running;
            },
            () -> Objects.requireNonNull(launched.get()).ifPresent(JvmClusters::remove));
    cluster.outliveSession();
    return cluster;
  }

  private static SharedCluster find(
      ExtensionContext context,
      ClusterRequest request,
      Object target,
      boolean reused,
      Supplier<? extends Deployment> launch,
      Runnable ended) {
    ExtensionContext owner =
        switch (request.sharing()) {
          case TEST -> test(context, request);
          case CLASS -> Stores.outermostClass(context);
          case SESSION, JVM -> context.getRoot();
        };
    boolean isOfAllClasses =
        request.sharing() == Sharing.SESSION || request.sharing() == Sharing.JVM;
    String where = isOfAllClasses ? request.sharing().name() : owner.getUniqueId();
    ExtensionContext.Store store = isOfAllClasses ? Stores.ofSession(context) : Stores.of(owner);
    AtomicLong numbers =
        Stores.ofSession(context)
            .getOrComputeIfAbsent("numbers", key -> new AtomicLong(), AtomicLong.class);
    // The clusters of the JVM start their servers themselves.
    Supplier<Deployment> withServers =
        () ->
            ClusterServers.launch(
                request.sharing() == Sharing.JVM ? List.of() : request.services(), launch);
    SharedCluster cluster =
        store.getOrComputeIfAbsent(
            new ClusterKey(
                where,
                request.spec(),
                target,
                request.oneProcessPerNode(),
                reused,
                request.networkFaults(),
                request.services()),
            key ->
                new SharedCluster(
                    request.spec().name(),
                    key,
                    request.isOfAnnotation()
                        ? () -> AnnotationFixes.naming(withServers, request.spec().name())
                        : withServers,
                    ended,
                    request.sharing() == Sharing.SESSION
                        ? RunConfiguration.of(context).value(ConfigurationProperty.LINGER)
                        : Duration.ZERO,
                    numbers.incrementAndGet()),
            SharedCluster.class);
    cluster.usedBy(context.getRoot());
    return cluster;
  }

  private static ExtensionContext test(ExtensionContext context, ClusterRequest request) {
    if (context.getTestMethod().isEmpty()) {
      throw new ExtensionConfigurationException(
          context.getDisplayName()
              + ": cluster '"
              + request.spec().name()
              + "' is requested outside of a test (expected: in a test, since it is shared by "
              + Sharing.TEST
              + ")");
    }
    return context;
  }

  /**
   * A key with the id of the owning context, because a store also returns values of its parent
   * contexts.
   */
  private record ClusterKey(
      String where,
      ClusterSpec spec,
      Object target,
      boolean oneProcessPerNode,
      boolean reused,
      boolean networkFaults,
      List<ClusterService<?>> services) {}

  private record TargetKey(String name) {}
}
