package dev.slipway.kubernetes.internal.planning;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Changes.Change;
import dev.slipway.kubernetes.change.Step;
import java.util.List;
import java.util.stream.Stream;

/**
 * Divides the change between a plaintext cluster and a secured one into stages, each with a rolling
 * restart. Stage 0 is plaintext. The stored specification has the stage that was begun last.
 */
public final class SecurityMigration {
  private static final int SECURED = SecuritySpec.MIGRATION_STAGES + 1;

  private SecurityMigration() {}

  public static int stage(ClusterSpec spec) {
    return spec.security()
        .map(security -> security.migrationStage() > 0 ? security.migrationStage() : SECURED)
        .orElse(0);
  }

  /**
   * Returns the first stage of a deployment. One that another deployment has begun is completed
   * first.
   */
  static int first(int deployed, int goal) {
    return deployed == 0 || deployed == SECURED ? after(deployed, goal) : deployed;
  }

  /** Returns the same stage, unless another deployment has continued meanwhile. */
  static int again(int planned, int deployed, int goal) {
    return Math.abs(planned - deployed) <= 1 ? planned : first(deployed, goal);
  }

  static int after(int completed, int goal) {
    return completed + Integer.signum(goal - completed);
  }

  /**
   * Returns the specification of a stage. On the way to plaintext, it has the deployed users and
   * listeners.
   */
  static ClusterSpec at(int stage, ClusterSpec wanted, ClusterSpec deployed) {
    if (stage == stage(wanted)) {
      return wanted;
    }
    SecuritySpec.Builder security =
        wanted
            .security()
            .map(SecuritySpec::toBuilder)
            .orElseGet(
                () ->
                    remaining(
                        deployed.security().orElseGet(() -> SecuritySpec.builder().build()),
                        wanted));
    return wanted.toBuilder().security(security.migrationStage(stage).build()).build();
  }

  private static SecuritySpec.Builder remaining(SecuritySpec deployed, ClusterSpec wanted) {
    SecuritySpec.Builder security =
        SecuritySpec.builder()
            .caGeneration(deployed.caGeneration())
            .trustedCaGeneration(deployed.trustedCaGeneration());
    deployed.users().forEach(security::user);
    deployed.signingKeys().ifPresent(security::signingKeys);
    Stream.concat(Stream.of("client"), wanted.listeners().stream().map(ListenerSpec::name))
        .map(deployed::listener)
        .forEach(security::listener);
    return security;
  }

  /** Adds the later stages to the changes of this one. */
  public static Changes inStages(Changes first, ClusterSpec stage, ClusterSpec wanted) {
    int left = Math.abs(stage(wanted) - stage(stage));
    if (left == 0) {
      return first;
    }
    Change later =
        new Change(
            Action.RESTART,
            "all nodes",
            "further rolling restarts until they use "
                + (stage(wanted) == 0 ? "plaintext" : "TLS")
                + ": "
                + left
                + "; clients of a listener whose protocol changes need other settings");
    return new Changes(
        Stream.concat(
                first.steps().stream(), Stream.of(new Step(Step.Kind.REPEAT, "", List.of(later))))
            .toList());
  }
}
