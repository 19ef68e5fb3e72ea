package dev.slipway.kubernetes.internal.render;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Refuses ConfigMaps and Secrets with more data than the API server accepts. */
final class ObjectSizes {
  private static final long MAX_BYTES = 1024 * 1024;

  private ObjectSizes() {}

  static void require(ClusterPlan plan, List<HasMetadata> objects) {
    for (HasMetadata object : objects) {
      long size = 0;
      if (object instanceof ConfigMap map) {
        size = length(map.getData()) + length(map.getBinaryData()) * 3 / 4;
      } else if (object instanceof Secret secret) {
        size = length(secret.getStringData()) + length(secret.getData()) * 3 / 4;
      }
      if (size > MAX_BYTES) {
        throw tooLarge(
            plan,
            object.getKind() + " " + object.getMetadata().getName(),
            size,
            MAX_BYTES,
            "use fewer brokers or shorter settings, or deploy several clusters");
      }
    }
  }

  private static long length(@Nullable Map<String, String> data) {
    return data == null
        ? 0
        : data.values().stream()
            .mapToLong(text -> text.getBytes(StandardCharsets.UTF_8).length)
            .sum();
  }

  static InvalidPlanException tooLarge(
      ClusterPlan plan, String object, long size, long maxBytes, String fix) {
    return new InvalidPlanException(
        plan.name(),
        plan.target(),
        List.of(
            new Problem(
                ProblemCode.ABOVE_LIMIT,
                Severity.ERROR,
                object,
                size / 1024 + " KiB",
                "at most " + maxBytes / 1024 + " KiB",
                fix)));
  }
}
