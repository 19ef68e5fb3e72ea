package dev.slipway.core.facts;

import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.builder.SpecStyle;
import dev.slipway.core.internal.listener.ListenerNeeds;
import dev.slipway.core.internal.quorum.Migrations;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.immutables.value.Value;

/**
 * The facts on which the plan of an embedded cluster is based, whose nodes are processes on the
 * local machine.
 */
@Value.Immutable
@SpecStyle
public abstract non-sealed class LoopbackFacts implements TargetFacts {
  private static final int PORTS_OF_A_SERVER = 3;
  private static final int PORTS_OF_A_BROKER = 2;

  LoopbackFacts() {}

  @Override
  public String target() {
    return "embedded";
  }

  /** The folder that contains a folder for each node, named like the node. */
  public abstract String folder();

  /** The ports that are reserved for this cluster, at least {@link #portsNeeded} of them. */
  public abstract List<Integer> ports();

  /** The version of Kafka that the processes run. */
  public abstract String kafkaVersion();

  /** The versions of Kafka that the target has. If unspecified, only {@link #kafkaVersion()}. */
  public abstract List<String> availableKafkaVersions();

  /** The version of ZooKeeper that the processes run. */
  public abstract String zookeeperVersion();

  /**
   * The fact that the data ends with the cluster. Rules that only protect a cluster in production
   * are then warnings. If unspecified, false.
   */
  @Value.Default
  public boolean temporary() {
    return false;
  }

  /** The specification to which the data in the folder belongs. If unspecified, it has no data. */
  public abstract Optional<ClusterSpec> stored();

  @Override
  public abstract Set<Feature> honoured();

  @Override
  public abstract Set<Feature> ignored();

  @Override
  public abstract Map<String, String> kafkaDefaults();

  @Override
  public abstract Map<String, String> zookeeperDefaults();

  /**
   * Returns how many ports must be reserved for a cluster, in addition to those that the
   * specification requests by number. For a cluster that is too large for any plan, it is the
   * number for the largest possible one.
   */
  public static int portsNeeded(ClusterSpec spec) {
    ListenerNeeds needs = ListenerNeeds.of(spec);
    return ofQuorum(spec, needs)
        + Migrations.controllersOf(spec)
            .map(kraft -> Math.min(KraftSpec.MOST_CONTROLLERS, kraft.controllers()))
            .orElse(0)
        + needs.brokers() * (PORTS_OF_A_BROKER + needs.chosenPorts());
  }

  private static int ofQuorum(ClusterSpec spec, ListenerNeeds needs) {
    if (spec.quorum() instanceof ZooKeeperSpec zookeeper) {
      return Math.min(ZooKeeperSpec.MOST_SERVERS, zookeeper.servers()) * PORTS_OF_A_SERVER;
    }

    return spec.quorum() instanceof CombinedKraft ? needs.brokers() : 0;
  }

  /** Returns a new builder of facts about an embedded cluster. */
  public static Builder builder() {
    return ImmutableLoopbackFacts.builder();
  }

  /** Builds {@link LoopbackFacts}. */
  public interface Builder {
    /** Sets {@link LoopbackFacts#folder()}. */
    Builder folder(String folder);

    /** Sets {@link LoopbackFacts#ports()}. */
    Builder ports(Iterable<Integer> ports);

    /** Sets {@link LoopbackFacts#kafkaVersion()}. */
    Builder kafkaVersion(String version);

    /** Adds elements to {@link LoopbackFacts#availableKafkaVersions()}. */
    Builder availableKafkaVersions(Iterable<String> versions);

    /** Sets {@link LoopbackFacts#zookeeperVersion()}. */
    Builder zookeeperVersion(String version);

    /** Sets {@link LoopbackFacts#temporary()}. */
    Builder temporary(boolean temporary);

    /** Sets {@link LoopbackFacts#stored()}. */
    Builder stored(ClusterSpec spec);

    /** Adds elements to {@link LoopbackFacts#honoured()}. */
    Builder honoured(Iterable<Feature> features);

    /** Adds elements to {@link LoopbackFacts#ignored()}. */
    Builder ignored(Iterable<Feature> features);

    /** Adds entries to {@link LoopbackFacts#kafkaDefaults()}. */
    Builder kafkaDefaults(Map<String, ? extends String> defaults);

    /** Adds entries to {@link LoopbackFacts#zookeeperDefaults()}. */
    Builder zookeeperDefaults(Map<String, ? extends String> defaults);

    /** Builds the value. */
    @CheckReturnValue
    LoopbackFacts build();
  }
}
