package dev.slipway.kubernetes.internal.step.planning;

import dev.slipway.core.internal.migration.KraftMigration;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.PatchSpec;
import dev.slipway.core.planning.Planner;
import dev.slipway.kubernetes.internal.call.observe.AssumedFacts;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.render.ManifestRenderer;
import dev.slipway.kubernetes.manifest.Patches;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.stream.Stream;

/**
 * Chooses the patches of the phases of a migration, in which ZooKeeper and the controllers both
 * run. New nodes need the wanted patches from their start, and leaving nodes keep the deployed ones
 * until they are deleted.
 */
final class MigrationPatches {
  private MigrationPatches() {}

  /**
   * Returns a migration whose phases have both kinds of patches, and checks those of its result.
   */
  static KraftMigration addTo(KraftMigration migration, TargetContext target) {
    List<HasMetadata> remaining = render(withPatches(migration.result(), List.of()), target);
    List<PatchSpec> leaving =
        migration.deployed().patches().stream()
            .filter(patch ->
                remaining.stream()
                    .noneMatch(object ->
                        object.getKind().equals(patch.kind())
                            && object.getMetadata().getName().equals(patch.name())))
            .toList();
    // A specification that was read during a migration has the patches of the leaving nodes.
    List<PatchSpec> wanted =
        migration.wanted().patches().stream()
            .filter(patch -> migration.wanted().migration().isEmpty() || !leaving.contains(patch))
            .toList();
    KraftMigration patched =
        new KraftMigration(
            withPatches(
                migration.deployed(), Stream.concat(wanted.stream(), leaving.stream()).toList()),
            withPatches(migration.wanted(), wanted),
            migration.holdsBeforeFinalizing());
    // A migration that is held doesn't render its result.
    List<HasMetadata> unused = render(patched.result(), target);
    return patched;
  }

  private static List<HasMetadata> render(ClusterSpec spec, TargetContext target) {
    return ManifestRenderer.render(
            Planner.adopt(spec, AssumedFacts.of(spec)),
            target.version(),
            target.providers(),
            Patches.none())
        .objects();
  }

  private static ClusterSpec withPatches(ClusterSpec spec, List<PatchSpec> patches) {
    ClusterSpec without = spec;
    for (PatchSpec patch : spec.patches()) {
      without = without.withoutPatch(patch.kind(), patch.name());
    }
    ClusterSpec.Builder builder = without.toBuilder();
    patches.forEach(builder::patch);
    return builder.build();
  }
}
