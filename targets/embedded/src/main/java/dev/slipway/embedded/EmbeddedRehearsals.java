package dev.slipway.embedded;

import dev.slipway.core.internal.configuration.RunSettings;
import dev.slipway.core.internal.migration.KraftMigration;
import dev.slipway.core.internal.migration.RehearsalRunner;
import dev.slipway.core.internal.migration.ZooKeeperMetadata;
import dev.slipway.core.internal.time.Stopwatch;
import dev.slipway.core.internal.time.WaitLimit;
import dev.slipway.core.migration.MetadataInventory;
import dev.slipway.core.migration.Rehearsal;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.LayoutSpec;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.core.model.MigrationSpec.Phase;
import dev.slipway.core.model.NodeSpec;
import dev.slipway.core.probe.TimeLimit;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.embedded.internal.folder.ClusterDirectory;
import dev.slipway.embedded.internal.process.ClassDataArchiveMode;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Rehearses migrations to KRaft in child JVMs, with one ZooKeeper server and brokers without
 * records.
 */
final class EmbeddedRehearsals {
  private EmbeddedRehearsals() {}

  /** The service provider for rehearsals. */
  public static final class Provider implements RehearsalRunner {
    @Override
    public Rehearsal run(KraftMigration migration, ZooKeeperMetadata metadata, TimeLimit limit) {
      return EmbeddedRehearsals.run(
          migration,
          metadata,
          EmbeddedOptions.unspecified(ClassDataArchiveMode.of(RunSettings.ofProcess()))
              .with(draft -> {
                draft.limit = WaitLimit.exact(limit.limit());
                draft.startsWarm = false;
              }));
    }
  }

  static Rehearsal run(
      KraftMigration migration, ZooKeeperMetadata metadata, EmbeddedOptions options) {
    ZooKeeperMetadata copy = metadata.forRehearsal();
    LogCapacity.ofLocalHost().require(copy.replicas());
    Map<Phase, Duration> durations = new EnumMap<>(Phase.class);
    try (ClusterDirectory temporary = ClusterDirectory.temporary("rehearsal")) {
      DataFolder files = new DataFolder(temporary.path().resolve("copy"));
      try {
        Files.createDirectory(files.root());
        files.setClusterId(copy.clusterId());
      } catch (IOException e) {
        throw FolderMigration.failure(files, e);
      }
      EmbeddedOptions inCopy = options.with(draft -> draft.data = Optional.of(files.root()));
      MetadataInventory after = copy.inventory();
      for (Phase phase : EnumSet.range(Phase.CONTROLLERS, Phase.FINALIZATION)) {
        Stopwatch time = Stopwatch.start();
        try (EmbeddedDeployment cluster =
            new ClusterLauncher(
                    stage(migration, phase),
                    inCopy,
                    phase == Phase.CONTROLLERS
                        ? Optional.of(stores -> stores.restore(copy))
                        : Optional.empty())
                .run()) {
          after = cluster.metadata(options.limit().atPresentLoad()).awaitPhase();
          durations.put(phase, time.elapsed());
        }
      }
      return new Rehearsal(
          copy.inventory().differences(after), copy.inventory(), Optional.of(after), durations);
    } catch (NotReadyException e) {
      return new Rehearsal(
          List.of(String.valueOf(e.getMessage())), copy.inventory(), Optional.empty(), durations);
    }
  }

  /**
   * Returns a cluster with the same node ids. Settings are left out, since they may refer to files,
   * plug-ins and other servers.
   */
  private static ClusterSpec stage(KraftMigration migration, Phase phase) {
    return ClusterSpec.builder()
        .name("rehearsal")
        .zookeeper(zookeeper -> zookeeper.servers(1))
        .kafka(kafka ->
            kafka
                .brokers(migration.deployed().kafka().brokers())
                .layout(onlyIds(migration.deployed().kafka())))
        .migration(
            new MigrationSpec(
                KraftSpec.builder()
                    .controllers(migration.controllers().count())
                    .layout(onlyIds(migration.controllers()))
                    .build(),
                phase))
        .build();
  }

  private static LayoutSpec onlyIds(NodeSpec nodes) {
    LayoutSpec.Builder layout = LayoutSpec.builder();
    nodes.layout().firstId().ifPresent(layout::firstId);
    return layout.build();
  }
}
