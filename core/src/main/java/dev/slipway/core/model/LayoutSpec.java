package dev.slipway.core.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.builder.SpecStyle;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.immutables.value.Value;

/**
 * The ids, names and folders of one kind of node. They can't change while the cluster exists.
 * Embedded nodes have no pods, so they can have only {@link #firstId()}.
 */
@Value.Immutable
@SpecStyle
@JsonDeserialize(as = ImmutableLayoutSpec.class)
public abstract class LayoutSpec {
  LayoutSpec() {}

  /**
   * The id of the first node. The others follow without gaps. If unspecified, 0 for brokers, 1 for
   * ZooKeeper servers, and 10000 for controllers that aren't brokers.
   */
  public abstract OptionalInt firstId();

  /**
   * The name of the StatefulSet, with which the names of its pods begin. If unspecified, the name
   * of the cluster with {@code -broker}, {@code -controller} or {@code -zookeeper}.
   */
  @Format(TextFormat.SERVICE_NAME) public abstract Optional<String> statefulSet();

  /** The name of the headless Service. If unspecified, that of the StatefulSet. */
  @Format(TextFormat.SERVICE_NAME) public abstract Optional<String> headlessService();

  /**
   * The name of the Service for clients, which controllers don't have. If unspecified, the name of
   * the cluster with {@code -bootstrap} for brokers, and that of the StatefulSet with {@code
   * -client} for ZooKeeper servers.
   */
  @Format(TextFormat.SERVICE_NAME) public abstract Optional<String> clientService();

  /**
   * The name of the folder with the data, at the top of the volume. If unspecified, {@code logs}
   * for Kafka and {@code zookeeper} for ZooKeeper.
   */
  @Format(TextFormat.FOLDER_NAME) public abstract Optional<String> dataFolder();

  /** The id of the user that runs the nodes and owns their data. If unspecified, 1000. */
  public abstract OptionalInt userId();

  /** The ports that have other names or numbers than by default. If unspecified, none. */
  public abstract List<PortSpec> ports();

  /**
   * The name in Kafka's settings of the brokers' listener for clients inside the Kubernetes
   * cluster. All other options still call it {@code client}. If unspecified, {@code CLIENT}.
   */
  @Format(TextFormat.FREE_TEXT) public abstract Optional<String> clientListener();

  /**
   * The name in Kafka's settings of the listener between brokers. If unspecified, {@code INTERNAL}.
   */
  @Format(TextFormat.FREE_TEXT) public abstract Optional<String> internalListener();

  /**
   * The labels by which the StatefulSet and the Services select the pods. They must include {@code
   * app.kubernetes.io/instance} and {@code app.kubernetes.io/component}. If unspecified, {@code
   * slipway.dev/cluster} and {@code app.kubernetes.io/component}.
   */
  @Format(keys = TextFormat.LABEL_KEY, value = TextFormat.LABEL_VALUE) public abstract Map<String, String> selectorLabels();

  /**
   * The choice to name the Services of brokers with load balancers like those with NodePorts, as in
   * {@code kafka-0-external}. If unspecified, their names end with {@code -lb}.
   */
  @Value.Default
  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  public boolean shortLoadBalancerNames() {
    return false;
  }

  /**
   * The mark of nodes that another tool has created. Until their takeover is finished, such a node
   * doesn't start without its data, and deployments are refused. If unspecified, Slipway has
   * created the nodes.
   */
  @Value.Default
  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  public boolean adopted() {
    return false;
  }

  @Value.Check
  LayoutSpec check() {
    firstId().ifPresent(id -> Require.atLeast(0, "layout.firstId", id));
    userId().ifPresent(id -> Require.atLeast(1, "layout.userId", id));
    return Normalizer.normalize(this, ImmutableLayoutSpec.builder());
  }

  /** Returns the layout that has all defaults. */
  public static LayoutSpec unspecified() {
    return builder().build();
  }

  /** Returns a new builder of a layout. */
  public static Builder builder() {
    return ImmutableLayoutSpec.builder();
  }

  /**
   * Returns a builder that starts with the content of this value. Attributes that are set replace
   * the existing ones. Ports and labels are added.
   */
  @CheckReturnValue
  public Builder toBuilder() {
    return CopyBuilder.of(this, builder());
  }

  @Override
  public String toString() {
    return SpecPrinter.of("LayoutSpec")
        .optional("firstId", firstId().stream().boxed().findFirst())
        .optional("statefulSet", statefulSet())
        .optional("headlessService", headlessService())
        .optional("clientService", clientService())
        .optional("dataFolder", dataFolder())
        .optional("userId", userId().stream().boxed().findFirst())
        .list("ports", ports())
        .optional("clientListener", clientListener())
        .optional("internalListener", internalListener())
        .map("selectorLabels", selectorLabels())
        .unless(false, "shortLoadBalancerNames", shortLoadBalancerNames())
        .unless(false, "adopted", adopted())
        .toString();
  }

  /** Builds {@link LayoutSpec}. */
  public interface Builder {
    /** Sets {@link LayoutSpec#firstId()}. */
    Builder firstId(int id);

    /** Sets {@link LayoutSpec#statefulSet()}. */
    Builder statefulSet(String name);

    /** Sets {@link LayoutSpec#headlessService()}. */
    Builder headlessService(String name);

    /** Sets {@link LayoutSpec#clientService()}. */
    Builder clientService(String name);

    /** Sets {@link LayoutSpec#dataFolder()}. */
    Builder dataFolder(String name);

    /** Sets {@link LayoutSpec#userId()}. */
    Builder userId(int id);

    /** Adds an element to {@link LayoutSpec#ports()}. */
    Builder port(PortSpec port);

    /** Adds a port with another name to {@link LayoutSpec#ports()}. */
    default Builder port(PortSpec.Use use, String name) {
      return port(new PortSpec(use, name, OptionalInt.empty()));
    }

    /**
     * Adds a port with another name and number to {@link LayoutSpec#ports()}. The numbers of the
     * brokers' listeners are {@link KafkaSpec#clientPort()} and {@link KafkaSpec#internalPort()}.
     */
    default Builder port(PortSpec.Use use, String name, int number) {
      return port(new PortSpec(use, name, OptionalInt.of(number)));
    }

    /** Sets {@link LayoutSpec#clientListener()}. */
    Builder clientListener(String kafkaName);

    /** Sets {@link LayoutSpec#internalListener()}. */
    Builder internalListener(String kafkaName);

    /** Adds an entry to {@link LayoutSpec#selectorLabels()}. */
    Builder selectorLabel(String key, String value);

    /** Sets {@link LayoutSpec#shortLoadBalancerNames()}. */
    Builder shortLoadBalancerNames(boolean shortNames);

    /** Sets {@link LayoutSpec#adopted()}. */
    Builder adopted(boolean adopted);

    /** Builds the value. */
    @CheckReturnValue
    LayoutSpec build();
  }
}
