package dev.slipway.kubernetes.internal.render.image;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the files that pods mount from ConfigMaps and Secrets.
 *
 * @param objects the objects of a cluster
 * @param incomplete the files that are missing in the objects until all addresses are known
 */
public record MountedFiles(List<HasMetadata> objects, Map<String, String> incomplete) {
  /**
   * Returns the files that the pods of a workload mount. Files of the ConfigMap or Secret with the
   * workload's name have their own names. The others are prefixed with the name of their object.
   */
  public Map<String, String> of(HasMetadata workload, PodTemplateSpec template) {
    Map<String, String> files = new TreeMap<>();
    Set<String> mounted = mounted(template);
    String own = workload.getMetadata().getName();
    incomplete.forEach((file, text) -> {
      if (file.startsWith(own + "-")) {
        files.put(file, text);
      }
    });
    for (HasMetadata object : objects) {
      String name = object.getMetadata().getName();
      boolean beside =
          workload.getMetadata().getNamespace().equals(object.getMetadata().getNamespace());
      if (name.equals(own) || (beside && mounted.contains(object.getKind() + "/" + name))) {
        data(object)
            .forEach((file, text) -> files.put(name.equals(own) ? file : name + "/" + file, text));
      }
    }
    return files;
  }

  private static Set<String> mounted(PodTemplateSpec template) {
    Set<String> mounted = new HashSet<>();
    for (Volume volume : template.getSpec().getVolumes()) {
      if (volume.getConfigMap() != null) {
        mounted.add("ConfigMap/" + volume.getConfigMap().getName());
      } else if (volume.getSecret() != null) {
        mounted.add("Secret/" + volume.getSecret().getSecretName());
      }
    }
    return mounted;
  }

  private static Map<String, String> data(HasMetadata object) {
    Map<String, String> data = new TreeMap<>();
    if (object instanceof ConfigMap map) {
      Stream.of(map.getData(), map.getBinaryData()).filter(Objects::nonNull).forEach(data::putAll);
    } else if (object instanceof Secret secret) {
      data.putAll(SecretData.texts(secret));
    }
    return data;
  }

  /** Returns the files of each node of a StatefulSet: its own, and those that all nodes share. */
  public static Map<String, Map<String, String>> byNode(
      StatefulSet set, Map<String, String> files) {
    List<String> nodes =
        IntStream.range(0, set.getSpec().getReplicas())
            .mapToObj(ordinal -> set.getMetadata().getName() + "-" + ordinal)
            .toList();
    Set<String> shared = new HashSet<>(files.keySet());
    nodes.forEach(node -> shared.removeIf(file -> file.startsWith(node + ".")));
    Map<String, Map<String, String>> byNode = new LinkedHashMap<>();
    for (String node : nodes) {
      Map<String, String> own = new TreeMap<>(files);
      own.keySet().removeIf(file -> !file.startsWith(node + ".") && !shared.contains(file));
      byNode.put(node, own);
    }
    return byNode;
  }
}
