package dev.slipway.kubernetes.internal.call.session;

import dev.slipway.kubernetes.spi.ProviderSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state that the calls of a target and of its copies share. It doesn't affect the equality of
 * targets.
 */
public final class TargetCache {
  private static final int MAX_CLUSTERS = 1_000;

  private final Map<ClusterRef, LeaseRenewals> renewals = new LinkedHashMap<>(16, 0.75f, true);
  private @Nullable ClassLoader loader;
  private @Nullable ProviderSource providers;

  /** Returns the providers that this thread sees. Their JSON mappers take long to prepare. */
  synchronized ProviderSource providers() {
    ClassLoader context = Thread.currentThread().getContextClassLoader();
    if (providers == null || !Objects.equals(context, loader)) {
      providers = ProviderSource.create();
      loader = context;
    }
    return providers;
  }

  /**
   * Returns the observed renewals of a Lease, so that it also expires during several short calls.
   */
  public synchronized LeaseRenewals renewals(ClusterRef cluster) {
    if (renewals.size() > MAX_CLUSTERS) {
      renewals.remove(renewals.keySet().iterator().next());
    }
    return renewals.computeIfAbsent(cluster, first -> new LeaseRenewals());
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof TargetCache;
  }

  @Override
  public int hashCode() {
    return 0;
  }
}
