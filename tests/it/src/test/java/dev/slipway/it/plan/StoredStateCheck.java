package dev.slipway.it.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.internal.render.OwnerObject;
import dev.slipway.kubernetes.internal.render.SecretSource;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.render.KubernetesRenderer;
import dev.slipway.kubernetes.spi.ProviderSource;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Optional;

/**
 * A rendered cluster as {@code attach} finds it.
 *
 * @param plan the plan of the cluster
 * @param manifests the objects of the cluster, as if they had been applied
 */
public record StoredStateCheck(ClusterPlan plan, Manifests manifests) implements SecretSource {
  @Override
  public Optional<Secret> secret(String namespace, String name) {
    return find(Secret.class, namespace, name);
  }

  @Override
  public Optional<StatefulSet> statefulSet(String namespace, String name) {
    return find(StatefulSet.class, namespace, name);
  }

  private <T extends HasMetadata> Optional<T> find(Class<T> type, String namespace, String name) {
    return manifests
        .objects(type)
        .filter(object -> object.getMetadata().getName().equals(name))
        .filter(object -> object.getMetadata().getNamespace().equals(namespace))
        .findFirst();
  }

  /**
   * Checks that the stored state contains the specification and the plan, and that the plan renders
   * the same bytes. For an incomplete plan it contains only the specification.
   */
  public void check(ServerVersion version, ProviderSource providers) {
    ConfigMap owner =
        find(
                ConfigMap.class,
                plan.spec().namespaces().kafka(),
                OwnerObject.name(plan.spec().name()))
            .orElseThrow();

    ClusterSpec spec = OwnerObject.spec(owner, providers.json(), this).orElseThrow();
    assertThat(spec).isEqualTo(plan.spec());
    Optional<ClusterPlan> stored = OwnerObject.plan(owner, spec, providers.json(), this);
    assertThat(stored.isPresent()).isEqualTo(plan.complete());
    stored.ifPresent(read -> checkPlan(read, version, providers));
  }

  private void checkPlan(ClusterPlan read, ServerVersion version, ProviderSource providers) {
    assertThat(read.quorum()).isEqualTo(plan.quorum());
    assertThat(read.brokers()).isEqualTo(plan.brokers());
    assertThat(read.listeners()).isEqualTo(plan.listeners());
    assertThat(KubernetesRenderer.render(read, version, providers).toYaml())
        .isEqualTo(manifests.toYaml());
  }
}
