package dev.slipway.core.planning.internal.check;

import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.problem.ProblemCode;
import java.util.Map;

/** Checks for labels and annotations that are reserved for Slipway. */
public final class PodMetadataChecks {
  private static final String OWN_PREFIX = "slipway.dev/";
  private static final String STANDARD_PREFIX = "app.kubernetes.io/";

  private PodMetadataChecks() {}

  static void run(PlanningContext inputs, ProblemList problems) {
    check("labels", inputs.spec().labels(), problems);
    check("annotations", inputs.spec().annotations(), problems);
    inputs
        .nodes()
        .forEach((role, nodes) -> {
          check(role.program() + ".pod.labels", nodes.pod().labels(), problems);
          check(role.program() + ".pod.annotations", nodes.pod().annotations(), problems);
          check(role.program() + ".pod.claimAnnotations", nodes.pod().claimAnnotations(), problems);
        });
  }

  private static void check(String place, Map<String, String> metadata, ProblemList problems) {
    metadata.keySet().stream()
        .filter(key -> key.startsWith(OWN_PREFIX) || key.startsWith(STANDARD_PREFIX))
        .forEach(key ->
            problems.error(
                ProblemCode.LABEL_OWNED,
                place,
                key,
                "The key "
                    + PrintableText.of(key)
                    + " has a prefix that Slipway manages ("
                    + OWN_PREFIX
                    + " or "
                    + STANDARD_PREFIX
                    + ").",
                "use a prefix of your own"));
  }
}
