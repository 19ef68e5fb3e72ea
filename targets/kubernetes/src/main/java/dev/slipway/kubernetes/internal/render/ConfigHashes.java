package dev.slipway.kubernetes.internal.render;

import dev.slipway.kubernetes.internal.render.compatibility.FormerPod;
import dev.slipway.kubernetes.internal.render.image.DynamicConfigParts;
import dev.slipway.kubernetes.internal.render.image.MountedFiles;
import dev.slipway.kubernetes.internal.render.image.NodeAgent;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * Adds digests of the configuration, without its dynamic parts, to each pod template. A pod whose
 * digest changes is outdated. This is the last step of rendering, after patches.
 */
final class ConfigHashes {
  private static final int DIGITS = 12;

  private final MountedFiles mounted;
  private final KubernetesSerialization serialization;
  private final DynamicConfigParts live;
  private final FormerPod former;

  private ConfigHashes(
      MountedFiles mounted,
      KubernetesSerialization serialization,
      DynamicConfigParts live,
      FormerPod former) {
    this.mounted = mounted;
    this.serialization = serialization;
    this.live = live;
    this.former = former;
  }

  /**
   * Returns the objects with digests in their pod templates.
   *
   * @param live removes the parts that change without a restart
   * @param former removes what later builds have added
   * @param incomplete the files that are missing in the objects until all addresses are known
   */
  static List<HasMetadata> stamped(
      List<HasMetadata> objects,
      KubernetesSerialization serialization,
      DynamicConfigParts live,
      FormerPod former,
      Map<String, String> incomplete) {
    ConfigHashes revisions =
        new ConfigHashes(new MountedFiles(objects, incomplete), serialization, live, former);
    return objects.stream().map(revisions::stampedIfItHasPods).toList();
  }

  private HasMetadata stampedIfItHasPods(HasMetadata object) {
    if (object instanceof StatefulSet set) {
      return stamped(set);
    }
    return object instanceof Deployment deployment ? stamped(deployment) : object;
  }

  private HasMetadata stamped(Deployment deployment) {
    PodTemplateSpec template = deployment.getSpec().getTemplate();
    return deployment
        .edit()
        .editSpec()
        .editTemplate()
        .editMetadata()
        .addToAnnotations(
            InternalLabels.CONFIG_HASH,
            digest(
                serialization.asYaml(FormerPod.withoutDefaults(template))
                    + mounted.of(deployment, template)))
        .endMetadata()
        .endTemplate()
        .endSpec()
        .build();
  }

  private HasMetadata stamped(StatefulSet set) {
    String template =
        serialization.asYaml(live.without(former.ofNode(set.getSpec().getTemplate())));
    Map<String, String> given = mounted.of(set, set.getSpec().getTemplate());
    Map<String, String> files = new TreeMap<>(given);
    files.remove(NodeAgent.FILE);
    files.replaceAll(FormerPod::file);
    files.replaceAll(live::without);
    StringJoiner hashes = new StringJoiner(" ");
    MountedFiles.byNode(set, files)
        .forEach((node, own) -> hashes.add(node + "=" + digest(template + own)));
    return set.edit()
        .editSpec()
        .editTemplate()
        .editMetadata()
        .addToAnnotations(InternalLabels.CONFIG_HASH, digest(template + files))
        .addToAnnotations(InternalLabels.NODE_HASHES, hashes.toString())
        .addToAnnotations(live.annotations(given, ConfigHashes::digest))
        .endMetadata()
        .endTemplate()
        .endSpec()
        .build();
  }

  static String digest(String text) {
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
      return HexFormat.of().formatHex(digest).substring(0, DIGITS);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("This JDK lacks SHA-256.", e);
    }
  }
}
