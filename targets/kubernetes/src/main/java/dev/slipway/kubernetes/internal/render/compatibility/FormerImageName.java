package dev.slipway.kubernetes.internal.render.compatibility;

import dev.slipway.kubernetes.internal.render.image.ImageRegistry;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.Objects;
import java.util.Optional;

/**
 * Keeps the image name without a registry that earlier builds gave a monitoring workload.
 * Kubernetes would restart its pod for another name.
 */
public final class FormerImageName {
  private FormerImageName() {}

  /** Gives a workload the short image name of the existing one, unless its pod changes anyway. */
  public static void keep(HasMetadata wanted, HasMetadata there) {
    StartDefaults.template(wanted)
        .ifPresent(next -> StartDefaults.template(there).ifPresent(former -> keep(next, former)));
  }

  private static void keep(PodTemplateSpec wanted, PodTemplateSpec there) {
    if (Objects.equals(hash(wanted), hash(there))) {
      for (Container container : wanted.getSpec().getContainers()) {
        String name = ImageRegistry.shortName(container.getImage());
        if (there.getSpec().getContainers().stream()
            .anyMatch(former -> former.getImage().equals(name))) {
          container.setImage(name);
        }
      }
    }
  }

  private static Optional<String> hash(PodTemplateSpec template) {
    return Optional.ofNullable(
        template.getMetadata().getAnnotations().get(InternalLabels.CONFIG_HASH));
  }
}
