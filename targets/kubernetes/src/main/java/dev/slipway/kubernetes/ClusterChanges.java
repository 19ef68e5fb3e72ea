package dev.slipway.kubernetes;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.internal.call.session.ClusterCall;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.engine.ClusterDeployer;
import dev.slipway.kubernetes.internal.engine.ClusterRestart;
import dev.slipway.kubernetes.internal.engine.ClusterUpdate;
import dev.slipway.kubernetes.internal.engine.Maintenance;
import dev.slipway.kubernetes.internal.engine.UpdateKey;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Runs the calls of a target that change a cluster. Each has a kind and arguments, by which a
 * repeated call finds a change that continues after a timeout.
 */
final class ClusterChanges {
  private ClusterChanges() {}

  static KubernetesDeployment deploy(
      TargetContext target, ClusterSpec spec, Optional<String> approval) {
    return ClusterCall.run(
        target,
        call ->
            call.validating(() -> ClusterDeployer.validate(spec, target, approval))
                .change(
                    ClusterCall.Kind.REPLACEMENT,
                    List.of(spec, approval),
                    () ->
                        new KubernetesDeployment(
                            target, ClusterDeployer.deploy(spec, target, approval)),
                    earlier -> new ClusterAttacher(target).attachIfCurrent(earlier.plan())));
  }

  static Changes update(
      TargetContext target,
      Optional<UpdateKey> key,
      UnaryOperator<ClusterSpec> change,
      Risk.Kind[] acceptedRisks) {
    Set<Risk.Kind> accepted = Set.copyOf(List.of(acceptedRisks));
    return ClusterCall.run(target, call -> ClusterUpdate.update(call, key, change, accepted))
        .toChanges();
  }

  static Changes restart(TargetContext target, Optional<String> approval, String[] nodes) {
    Set<String> names = Set.copyOf(List.of(nodes));
    return ClusterCall.run(
            target,
            call ->
                call.reportedAs("Restart")
                    .change(
                        ClusterCall.Kind.RESTART,
                        List.of(names, approval),
                        () -> ClusterRestart.run(target, names, approval),
                        Optional::of))
        .toChanges();
  }

  static Changes maintain(TargetContext target) {
    return ClusterCall.run(
            target,
            call ->
                call.reportedAs("Maintain")
                    .change(
                        ClusterCall.Kind.MAINTENANCE,
                        List.of(),
                        () -> Maintenance.run(target),
                        Optional::of))
        .toChanges();
  }
}
