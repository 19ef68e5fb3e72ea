package dev.slipway.it.released;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.internal.render.OwnerObject;
import dev.slipway.kubernetes.internal.render.SecretSource;
import dev.slipway.kubernetes.spi.ProviderSource;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesList;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The objects of a cluster in one namespace, as a release left them.
 *
 * @param all the objects
 */
public record StoredObjects(List<HasMetadata> all) implements SecretSource {
  /** Reads the objects of a state of a release. */
  public static StoredObjects of(Release release, String state) throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(release.resolve("state/objects.zip"))) {
      String json = Files.readString(zip.getPath(state + ".json"));
      return new StoredObjects(
          new KubernetesSerialization().unmarshal(json, KubernetesList.class).getItems());
    }
  }

  @Override
  public Optional<Secret> secret(String namespace, String name) {
    return find(Secret.class, name);
  }

  @Override
  public Optional<StatefulSet> statefulSet(String namespace, String name) {
    return find(StatefulSet.class, name);
  }

  /** Returns the state ConfigMap of a cluster. */
  public ConfigMap owner(String cluster) {
    return find(ConfigMap.class, OwnerObject.name(cluster)).orElseThrow();
  }

  /** Reads the stored plan of a cluster, with its specification. */
  ClusterPlan plan(String cluster, ProviderSource providers) {
    ConfigMap owner = owner(cluster);
    ClusterSpec spec = OwnerObject.spec(owner, providers.json(), this).orElseThrow();
    return OwnerObject.plan(owner, spec, providers.json(), this).orElseThrow();
  }

  public <T extends HasMetadata> Optional<T> find(Class<T> type, String name) {
    return objects(type).filter(object -> object.getMetadata().getName().equals(name)).findFirst();
  }

  <T> Stream<T> objects(Class<T> type) {
    return all.stream().filter(type::isInstance).map(type::cast);
  }
}
