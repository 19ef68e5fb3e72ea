package dev.slipway.embedded;

import dev.slipway.core.facts.Feature;
import dev.slipway.core.facts.LoopbackFacts;
import dev.slipway.core.internal.quorum.Migrations;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.embedded.internal.bundle.ServerVersions;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;

/** Plans a cluster for this machine. Equal folders, data and ports always lead to the same plan. */
record EmbeddedPlanner(ClusterSpec spec, EmbeddedOptions options, ServerVersions versions) {
  ClusterPlan plan(Path folder, List<Integer> ports) {
    return Planner.plan(spec, facts(folder, ports));
  }

  LoopbackFacts facts(Path folder, List<Integer> ports) {
    boolean kraft =
        Migrations.controllersOf(spec).isPresent() || spec.quorum() instanceof CombinedKraft;
    boolean temporary = options.data().isEmpty();
    LoopbackFacts.Builder facts = LoopbackFacts.builder();
    options
        .data()
        .map(DataFolder::new)
        .ifPresent(
            data -> data.access(spec.name(), files -> files.stored().ifPresent(facts::stored)));
    return facts
        .folder(folder.toString())
        .temporary(temporary)
        .ports(ports)
        .kafkaVersion(versions.kafka())
        .availableKafkaVersions(options.catalog().kafkaVersions())
        .zookeeperVersion(versions.zookeeper())
        .honoured(EnumSet.of(Feature.HEAP, Feature.SECURITY))
        .ignored(options.ignored())
        .kafkaDefaults(
            temporary
                ? EmbeddedSettings.ofTemporaryBroker(versions.kafka(), kraft)
                : EmbeddedSettings.ofBroker(versions.kafka(), kraft))
        .zookeeperDefaults(EmbeddedSettings.ofServer(temporary))
        .build();
  }
}
