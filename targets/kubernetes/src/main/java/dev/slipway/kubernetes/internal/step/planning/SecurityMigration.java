package dev.slipway.kubernetes.internal.step.planning;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Divides the change between a plaintext cluster and a secured one into stages, each with a rolling
 * restart. Stage 0 is plaintext. The stored specification has the stage that was begun last.
 */
final class SecurityMigration implements StagedChange {
  private static final int SECURED = SecuritySpec.MIGRATION_STAGES + 1;

  @Override
  public List<Stage> remainingStages(
      ClusterSpec goal, KubernetesFacts facts, Optional<ClusterSpec> completed) {
    ClusterSpec deployed = facts.deployed().orElse(goal);
    int begun = stage(deployed);
    int last = stage(goal);
    boolean isComplete =
        begun == 0
            || begun == SECURED
            || completed.filter(spec -> stage(spec) == begun).isPresent();
    int direction = Integer.signum(last - begun);
    int first = isComplete ? begun + direction : begun;
    if (first == last) {
      return List.of();
    }
    ChangeStep restarts = restarts(Math.abs(last - first), last);
    List<ChangeStep> description =
        last > 0
            ? List.of(restarts)
            : List.of(
                restarts,
                new ChangeStep(
                    Step.Kind.UNSECURE,
                    "",
                    List.of(
                        ChangeItem.of(
                            Action.REMOVE,
                            ChangeSubject.Part.SECURITY,
                            ChangeReason.NOT_SECURED.of()))));
    return Stream.concat(
            IntStream.iterate(first, number -> number != last, number -> number + direction)
                .mapToObj(number ->
                    new Stage(
                        spec -> at(number, spec, deployed),
                        description,
                        Map.of(
                            "security",
                            "stage " + number + " between plaintext and TLS is complete"),
                        true,
                        Set.of(NodeRole.values()),
                        List.of())),
            Stream.of(Stage.last()))
        .toList();
  }

  private static int stage(ClusterSpec spec) {
    return spec.security()
        .map(security -> security.migrationStage() > 0 ? security.migrationStage() : SECURED)
        .orElse(0);
  }

  /**
   * Returns the specification of a stage. On the way to plaintext, it has the deployed users and
   * listeners.
   */
  private static ClusterSpec at(int stage, ClusterSpec wanted, ClusterSpec deployed) {
    SecuritySpec.Builder security =
        wanted
            .security()
            .map(SecuritySpec::toBuilder)
            .orElseGet(() ->
                remaining(
                    deployed.security().orElseGet(() -> SecuritySpec.builder().build()), wanted));
    return wanted.toBuilder().security(security.migrationStage(stage).build()).build();
  }

  private static SecuritySpec.Builder remaining(SecuritySpec deployed, ClusterSpec wanted) {
    SecuritySpec.Builder security =
        SecuritySpec.builder()
            .allowAnonymous(deployed.allowAnonymous())
            .allowUnlistedUsers(deployed.allowUnlistedUsers())
            .caGeneration(deployed.caGeneration())
            .trustedCaGeneration(deployed.trustedCaGeneration());
    deployed.users().forEach(security::user);
    deployed.acls().forEach(security::acl);
    deployed.quotas().forEach(security::quota);
    deployed.signingKeys().ifPresent(security::signingKeys);
    Stream.concat(Stream.of("client"), wanted.listeners().stream().map(ListenerSpec::name))
        .map(deployed::listener)
        .forEach(security::listener);
    return security;
  }

  private static ChangeStep restarts(int count, int last) {
    String protocol = last == 0 ? "plaintext" : "TLS";
    return new ChangeStep(
        Step.Kind.REPEAT,
        "",
        List.of(
            ChangeItem.of(
                Action.RESTART,
                ChangeSubject.Part.NODES,
                count == 1
                    ? ChangeReason.LAST_SECURITY_STAGE.of(protocol)
                    : ChangeReason.SECURITY_STAGES.of(count, protocol),
                ChangeReason.OTHER_CLIENT_SETTINGS.of())));
  }
}
