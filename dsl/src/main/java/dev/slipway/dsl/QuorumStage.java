package dev.slipway.dsl;

import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.ExistingZooKeeper;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.MetadataQuorum;
import dev.slipway.core.model.ZooKeeperSpec;
import java.util.function.Consumer;

/** The implementation of the first stages, until the brokers are set. */
record QuorumStage(String name) implements NeedsQuorum {
  static QuorumStage named(String name) {
    if (name.isBlank()) {
      throw new IllegalArgumentException(
          "cluster name: '" + PrintableText.of(name) + "' (expected: not blank)");
    }
    return new QuorumStage(name);
  }

  @Override
  public NeedsKafka zookeeper(int servers) {
    return zookeeper(zookeeper -> zookeeper.servers(servers));
  }

  @Override
  public NeedsKafka zookeeper(Consumer<? super ZooKeeperSpec.Builder> described) {
    ZooKeeperSpec.Builder builder = ZooKeeperSpec.builder();
    described.accept(builder);
    return new WithQuorum(name, builder.build());
  }

  @Override
  public NeedsKafka zookeeper(ExistingZooKeeper existing) {
    return new WithQuorum(name, existing);
  }

  @Override
  public NeedsKafka kraft(int controllers) {
    return kraft(kraft -> kraft.controllers(controllers));
  }

  @Override
  public NeedsKafka kraft(Consumer<? super KraftSpec.Builder> described) {
    KraftSpec.Builder builder = KraftSpec.builder();
    described.accept(builder);
    return new WithQuorum(name, builder.build());
  }

  @Override
  public NeedsKafka kraft() {
    return new WithQuorum(name, new CombinedKraft());
  }

  private record WithQuorum(String name, MetadataQuorum quorum) implements NeedsKafka {
    @Override
    public MeshlessSentence kafka(int brokers) {
      return kafka(kafka -> kafka.brokers(brokers));
    }

    @Override
    public MeshlessSentence kafka(Consumer<? super KafkaSpec.Builder> described) {
      KafkaSpec.Builder builder = KafkaSpec.builder();
      described.accept(builder);
      return DefaultClusterStage.of(name, quorum, builder.build());
    }
  }
}
