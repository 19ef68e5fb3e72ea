package dev.slipway.kubernetes.internal.render.image;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.model.VersionedSpec;
import dev.slipway.core.plan.CompanionPlan;
import dev.slipway.core.plan.WorkloadPlan;
import java.util.Optional;

/** Names the registry of the default images, since CRI-O can refuse short names. */
public final class ImageRegistry {

  private static final String HOST = "docker.io/";

  /** The namespace of the images whose names have none. */
  private static final String LIBRARY = "library/";

  private ImageRegistry() {}

  /** Returns the image of nodes. One that the user has specified stays as it is. */
  public static String of(WorkloadPlan nodes, ClusterSpec spec) {
    VersionedSpec options = nodes.spec() instanceof VersionedSpec own ? own : spec.kafka();
    return options.image().orElseGet(() -> qualified(nodes.image()));
  }

  /** Returns the image of a monitoring workload. */
  public static String of(CompanionPlan workload, MonitoringSpec spec) {
    Optional<String> specified =
        workload.role() == CompanionPlan.Role.PROMETHEUS
            ? spec.prometheus().orElseThrow().image()
            : spec.consumerLag().orElseThrow().image();
    return specified.orElseGet(() -> qualified(workload.image()));
  }

  private static String qualified(String image) {
    return HOST + (image.contains("/") ? "" : LIBRARY) + image;
  }

  /** Returns the name of an image without the registry of the default images. */
  public static String shortName(String image) {
    return image.replaceFirst("^docker\\.io/(library/)?", "");
  }
}
