package dev.slipway.kubernetes.internal.render;

import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.PlannedSetting;
import dev.slipway.kubernetes.internal.render.image.ImageEntrypoint;
import dev.slipway.kubernetes.internal.render.image.NodeAgent;
import dev.slipway.kubernetes.internal.render.image.Workload;
import dev.slipway.kubernetes.spi.RenderContext;
import dev.slipway.kubernetes.spi.WorkloadContribution.Mount.Source;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Renders the complete configuration of the nodes of one kind, in files named after their pods.
 * They are in a ConfigMap, or in a Secret if a setting is secret, since ConfigMaps are readable for
 * all users with access to the namespace.
 */
final class ConfigObjects {

  private ConfigObjects() {}

  static HasMetadata render(Workload workload, RenderContext context) {
    ObjectMeta metadata = context.metadata(workload.role(), workload.name());
    Map<String, String> files = files(workload);
    if (!isSecret(workload)) {
      return new ConfigMapBuilder()
          .withMetadata(metadata)
          .withData(files)
          .withBinaryData(NodeAgent.files(workload))
          .build();
    }
    Map<String, String> encoded = new TreeMap<>(files);
    encoded.replaceAll(
        (name, text) -> Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
    encoded.putAll(NodeAgent.files(workload));
    return new SecretBuilder().withMetadata(metadata).withType("Opaque").withData(encoded).build();
  }

  /**
   * Returns the files that are missing in the objects because an address isn't known yet, with a
   * description in its place.
   */
  static Map<String, String> incompleteFiles(List<Workload> workloads) {
    Map<String, String> files = new TreeMap<>();
    for (Workload workload : workloads) {
      for (NodePlan node : workload.nodes()) {
        if (node.config().whenKnown().isEmpty()) {
          files.put(
              ImageEntrypoint.of(workload).settingsFile(node), node.config().described().render());
        }
      }
    }
    return files;
  }

  /** Returns the object that contains the files. */
  static Source source(Workload workload) {
    return isSecret(workload)
        ? new Source.OfSecret(workload.name())
        : new Source.OfConfigMap(workload.name());
  }

  /** Returns the name of the first node's file. The user's settings are the same in each file. */
  static String firstFile(Workload workload) {
    return ImageEntrypoint.of(workload).settingsFile(workload.nodes().get(0));
  }

  private static Map<String, String> files(Workload workload) {
    ImageEntrypoint program = ImageEntrypoint.of(workload);
    Map<String, String> files = new TreeMap<>();
    workload.nodes().forEach(node -> files.putAll(program.files(node)));
    files.putAll(program.commonFiles());
    return files;
  }

  /**
   * Checks whether a setting is secret. The first node is enough, since only addresses differ
   * between the nodes of one kind.
   */
  private static boolean isSecret(Workload workload) {
    return workload.nodes().stream()
        .limit(1)
        .flatMap(node -> node.config().settings().stream())
        .map(PlannedSetting::key)
        .anyMatch(Secrets::isSecret);
  }
}
