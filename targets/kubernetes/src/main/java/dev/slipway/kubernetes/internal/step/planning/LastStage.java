package dev.slipway.kubernetes.internal.step.planning;

import dev.slipway.core.internal.copy.MigrationCopies;
import dev.slipway.core.internal.quorum.Migrations;
import dev.slipway.core.internal.settings.ProtocolSetting;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.kubernetes.internal.call.session.StateStore;
import dev.slipway.kubernetes.internal.call.state.ClusterState;
import dev.slipway.kubernetes.internal.call.state.StageDifference;
import dev.slipway.kubernetes.internal.call.state.StateField;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Records how the last stage of a deployment differs from the one whose specification is stored. An
 * update after an interruption then continues to the specification that was requested.
 *
 * <p>Each difference has the digest of its stage, so it counts only while that stage is stored.
 */
public final class LastStage {
  private LastStage() {}

  /** Records the differences of a stage before its specification is stored. */
  public static void record(DesiredState stage, StateStore annotations) {
    String digest = stage.rendered().state().digest();
    Set<StageDifference> differences = new HashSet<>(annotations.read(StateField.LAST_STAGE));
    differences.removeIf(difference -> difference.stage().equals(digest));
    Map<String, String> own = options(stage.plan().spec());
    options(stage.goal())
        .forEach((option, value) -> {
          if (!value.equals(own.get(option))) {
            differences.add(new StageDifference(digest, option, value));
          }
        });
    annotations.write(StateField.LAST_STAGE, differences);
  }

  /** Records the differences of the stored stage for a copy with other topics and users. */
  public static void keepFor(ClusterState copy, ClusterState stored, StateStore annotations) {
    if (stored.read(StateField.LAST_STAGE).isEmpty()) {
      return;
    }
    Set<StageDifference> differences = new HashSet<>();
    for (StageDifference own : differences(stored)) {
      differences.addAll(
          List.of(own, new StageDifference(copy.digest(), own.option(), own.value())));
    }
    annotations.write(StateField.LAST_STAGE, differences);
  }

  /** Returns the differences of the stage that a state has, ordered by their options. */
  private static List<StageDifference> differences(ClusterState state) {
    String digest = state.digest();
    return state.read(StateField.LAST_STAGE).stream()
        .filter(difference -> difference.stage().equals(digest))
        .sorted(Comparator.comparing(StageDifference::option))
        .toList();
  }

  /** Returns the options in which stages can differ. */
  private static Map<String, String> options(ClusterSpec spec) {
    return Map.of(
        "servers",
        ZooKeeperResizer.number(spec).map(String::valueOf).orElse(""),
        "protocol",
        spec.kafka().settings().getOrDefault(ProtocolSetting.NAME, "").strip(),
        "security",
        spec.security().map(security -> String.valueOf(security.migrationStage())).orElse(""),
        "migration",
        Migrations.phaseOf(spec)
            .map(Enum::name)
            .orElse(spec.quorum() instanceof KraftSpec ? "kraft" : ""));
  }

  /** Returns the specification of the last stage, which is the stored one unless stages remain. */
  public static ClusterSpec of(ClusterState state, ClusterSpec stored) {
    ClusterSpec spec = stored;
    for (StageDifference difference : differences(state)) {
      spec = with(spec, difference.option(), difference.value());
    }
    return spec;
  }

  private static ClusterSpec with(ClusterSpec spec, String option, String value) {
    return switch (option) {
      case "servers" ->
          value.isEmpty() ? spec : ZooKeeperResizer.with(Integer.parseInt(value), spec);
      case "protocol" ->
          value.isEmpty()
              ? MigrationCopies.withoutSetting(spec, ProtocolSetting.NAME)
              : spec.toBuilder().kafka(kafka -> kafka.setting(ProtocolSetting.NAME, value)).build();
      case "security" ->
          value.isEmpty()
              ? MigrationCopies.withoutSecurity(spec)
              : spec.toBuilder().security(security -> security.migrationStage(0)).build();
      case "migration" -> withMigration(spec, value);
      default -> spec;
    };
  }

  private static ClusterSpec withMigration(ClusterSpec spec, String end) {
    KraftSpec controllers = spec.migration().orElseThrow().controllers();
    return switch (end) {
      case "" -> MigrationCopies.withoutMigration(spec);
      case "kraft" -> MigrationCopies.withKraft(spec, controllers);
      default ->
          spec.toBuilder()
              .migration(new MigrationSpec(controllers, MigrationSpec.Phase.valueOf(end)))
              .build();
    };
  }
}
