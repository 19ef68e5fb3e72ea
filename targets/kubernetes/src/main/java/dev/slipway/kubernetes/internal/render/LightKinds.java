package dev.slipway.kubernetes.internal.render;

import dev.slipway.kubernetes.manifest.ServerVersion;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import java.util.List;

/**
 * The kinds of objects that are removed from a cluster when it does not need them. They can be
 * created again at any time, since they are neither data nor workloads.
 */
public final class LightKinds {
  private LightKinds() {}

  /** Returns the classes of these kinds for an API server of this version. */
  public static List<Class<? extends HasMetadata>> of(ServerVersion version) {
    return List.of(
        Service.class,
        ConfigMap.class,
        Secret.class,
        ServiceAccount.class,
        version.atLeast(1, 21)
            ? io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget.class
            : io.fabric8.kubernetes.api.model.policy.v1beta1.PodDisruptionBudget.class);
  }
}
