package dev.slipway.core.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.builder.SpecStyle;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.immutables.value.Value;

/** The specification of the Kafka brokers of a cluster. */
@Value.Immutable
@SpecStyle
@JsonDeserialize(as = ImmutableKafkaSpec.class)
@JsonPropertyOrder({"brokers", "version", "image"})
public abstract non-sealed class KafkaSpec extends VersionedSpec {
  /** The default version: the last release line that can use ZooKeeper. */
  public static final String DEFAULT_VERSION = "3.9.2";

  /** The default port of the listener CLIENT. */
  public static final int DEFAULT_CLIENT_PORT = 9092;

  /** The default port of the listener INTERNAL. */
  public static final int DEFAULT_INTERNAL_PORT = 9093;

  /**
   * The largest number of brokers that a plan accepts: one on each node of the largest cluster that
   * Kubernetes supports.
   *
   * @see <a href="https://kubernetes.io/docs/setup/best-practices/cluster-large/">Kubernetes:
   *     considerations for large clusters</a>
   */
  public static final int MOST_BROKERS = 5_000;

  KafkaSpec() {}

  /** The number of brokers. */
  public abstract int brokers();

  /** {@inheritDoc} See {@link #brokers()}. */
  @Override
  public int count() {
    return brokers();
  }

  /** The Kafka version. If unspecified, {@value #DEFAULT_VERSION}. */
  @Value.Default
  @Override
  @Format(TextFormat.VERSION) public String version() {
    return DEFAULT_VERSION;
  }

  /** The container image. If unspecified, {@code apache/kafka:<version>}. */
  @Override
  @Format(TextFormat.IMAGE) public abstract Optional<String> image();

  /**
   * The port of the listener CLIENT, for clients inside the Kubernetes cluster. If unspecified,
   * {@value #DEFAULT_CLIENT_PORT}.
   */
  @Value.Default
  public int clientPort() {
    return DEFAULT_CLIENT_PORT;
  }

  /**
   * The port of the listener INTERNAL, for traffic between brokers. If unspecified, {@value
   * #DEFAULT_INTERNAL_PORT}. If a {@link ListenerSpec} of a new cluster has that port, brokers use
   * 9193 instead.
   */
  @Value.Default
  public int internalPort() {
    return DEFAULT_INTERNAL_PORT;
  }

  /**
   * The settings in {@code server.properties}. They override Slipway's defaults.
   *
   * @see <a href="https://kafka.apache.org/39/documentation.html#brokerconfigs">Kafka: broker
   *     configs</a>
   */
  @Override
  @Format(keys = TextFormat.SETTING_NAME, value = TextFormat.SETTING_VALUE) public abstract Map<String, String> settings();

  /**
   * JMX access from outside the Kubernetes cluster. If unspecified, the brokers have no reachable
   * JMX port.
   */
  public abstract Optional<JmxSpec> jmx();

  /**
   * The label of Kubernetes nodes whose value is the {@code broker.rack} of the brokers on them.
   * Kafka then places the replicas of new partitions in different racks, and consumers with a
   * {@code client.rack} fetch from the replica in their own. Embedded brokers get the racks {@code
   * zone-1} to {@code zone-3} in turn. If unspecified, brokers have no racks.
   *
   * @see <a href="https://kafka.apache.org/39/documentation.html#basic_ops_racks">Kafka: balancing
   *     replicas across racks</a>
   */
  @Format(TextFormat.LABEL_KEY) public abstract Optional<String> rackLabel();

  /** The listeners with SASL and with given passwords. If unspecified, none. */
  public abstract Optional<SaslSpec> sasl();

  /** The topics that are created before the cluster is reported as ready. If unspecified, none. */
  public abstract List<TopicSpec> topics();

  /**
   * The choice that {@link #DEFAULT_VERSION} means exactly this version. If unspecified, the
   * Strimzi operator chooses the version of a cluster that has the default. Other versions are
   * always exact.
   */
  @Value.Default
  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  public boolean pinVersion() {
    return false;
  }

  @Value.Check
  KafkaSpec check() {
    Require.atLeast(1, "kafka.brokers", brokers());
    Require.port("kafka.clientPort", clientPort());
    Require.port("kafka.internalPort", internalPort());
    return Normalizer.normalize(this, ImmutableKafkaSpec.builder());
  }

  /** Returns a new builder of brokers. */
  public static Builder builder() {
    return ImmutableKafkaSpec.builder();
  }

  /**
   * Returns a builder that starts with the content of this value. Attributes that are set replace
   * the existing ones. Elements of lists and entries of maps are added; they replace existing ones
   * with the same name or key.
   */
  @CheckReturnValue
  public Builder toBuilder() {
    return CopyBuilder.of(this, builder());
  }

  @Override
  public String toString() {
    SpecPrinter text =
        SpecPrinter.of("KafkaSpec")
            .value("brokers", brokers())
            .value("version", version())
            .unless(false, "pinVersion", pinVersion())
            .optional("image", image())
            .unless(DEFAULT_CLIENT_PORT, "clientPort", clientPort())
            .unless(DEFAULT_INTERNAL_PORT, "internalPort", internalPort());
    return describe(text)
        .optional("rackLabel", rackLabel())
        .optional("jmx", jmx())
        .optional("sasl", sasl())
        .list("topics", topics())
        .toString();
  }

  /** Builds {@link KafkaSpec}. */
  public interface Builder extends VersionedSpec.Builder<KafkaSpec.Builder> {
    /** Sets {@link KafkaSpec#brokers()}. */
    Builder brokers(int brokers);

    /** Sets {@link KafkaSpec#pinVersion()}. */
    Builder pinVersion(boolean pinVersion);

    /** Sets {@link KafkaSpec#clientPort()}. */
    Builder clientPort(int port);

    /** Sets {@link KafkaSpec#internalPort()}. */
    Builder internalPort(int port);

    /** Sets {@link KafkaSpec#jmx()}. */
    Builder jmx(JmxSpec jmx);

    /** Sets {@link KafkaSpec#jmx()}. */
    default Builder jmx(ExposureSpec exposure, String login) {
      return jmx(new JmxSpec(exposure, login));
    }

    /** Sets {@link KafkaSpec#rackLabel()}. */
    Builder rackLabel(String label);

    /** Sets {@link KafkaSpec#rackLabel()} to {@code topology.kubernetes.io/zone}. */
    default Builder zonesAsRacks() {
      return rackLabel(SpreadSpec.overZones(1).topologyKey());
    }

    /** Sets {@link KafkaSpec#sasl()}. */
    Builder sasl(SaslSpec sasl);

    /** Sets {@link KafkaSpec#sasl()}. */
    default Builder sasl(Consumer<? super SaslSpec.Builder> described) {
      SaslSpec.Builder sasl = SaslSpec.builder();
      described.accept(sasl);
      return sasl(sasl.build());
    }

    /** Adds an element to {@link KafkaSpec#topics()}. */
    Builder topic(TopicSpec topic);

    /** Adds a topic with one partition to {@link KafkaSpec#topics()}. */
    default Builder topic(String name) {
      return topic(TopicSpec.of(name));
    }

    /**
     * Adds an element to {@link KafkaSpec#topics()}. In a copy, it replaces a topic of that name
     * with all its options; {@link ClusterSpec#editTopic} keeps them.
     */
    default Builder topic(String name, Consumer<? super TopicSpec.Builder> described) {
      TopicSpec.Builder topic = TopicSpec.builder().name(name);
      described.accept(topic);
      return topic(topic.build());
    }

    /** Builds the value. */
    @CheckReturnValue
    KafkaSpec build();
  }
}
