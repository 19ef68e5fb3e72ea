package dev.slipway.core.facts;

import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.builder.SpecStyle;
import dev.slipway.core.model.ClusterSpec;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.immutables.value.Value;

/** The state of a Kubernetes cluster on which a plan is based. */
@Value.Immutable
@SpecStyle
public abstract non-sealed class KubernetesFacts implements TargetFacts {
  KubernetesFacts() {}

  @Value.Default
  @Override
  public String target() {
    return "kubernetes";
  }

  /** The domain of the cluster's DNS names. If unspecified, {@code cluster.local}. */
  @Value.Default
  public String clusterDomain() {
    return "cluster.local";
  }

  /**
   * The nodes of the Kubernetes cluster, on which NodePorts can be reached. If unspecified, none
   * are known.
   */
  public abstract List<MachineFacts> machines();

  /**
   * The range of NodePorts. If unspecified, it is unknown: the API server doesn't publish the
   * range, and checks a port only when a Service requests it.
   */
  public abstract Optional<PortRange> nodePorts();

  /**
   * The external address of each NodePort as {@code host:port}, if it isn't an address of the
   * Kubernetes nodes. This is the case if Kubernetes nodes are containers whose ports are mapped to
   * others. If unspecified, NodePorts are reached at the Kubernetes nodes.
   */
  public abstract Map<Integer, String> mappedNodePorts();

  /** The NodePorts that are used by other Services. If unspecified, none. */
  public abstract Set<Integer> takenNodePorts();

  /**
   * The NodePorts that are assigned to the Services of this Kafka cluster, by the name of the
   * Service. If unspecified, none.
   */
  public abstract Map<String, Integer> assignedNodePorts();

  /**
   * The addresses that are assigned to the load balancers of this Kafka cluster, by the name of the
   * Service. Host names come before IP addresses. If unspecified, none.
   */
  public abstract Map<String, List<String>> loadBalancers();

  /**
   * The name of the Kubernetes node on which each broker runs, by the name of the broker. If
   * unspecified, no broker is running.
   */
  public abstract Map<String, String> placement();

  /**
   * The level of the Pod Security Standards that the brokers' namespace enforces. If unspecified,
   * it is unknown: the namespace doesn't exist yet, can't be read, or has no such label.
   */
  public abstract Optional<String> podSecurity();

  /**
   * The specification of the last deployment, with masked secrets. If unspecified, it is unknown.
   */
  public abstract Optional<ClusterSpec> deployed();

  /**
   * The sizes of the ZooKeeper ensemble in the configurations of the running servers. There are two
   * while a server is added or removed. If unspecified, the size in {@link #deployed()}.
   */
  public abstract Set<Integer> zookeeperServers();

  /**
   * The version of the metadata format in KRaft mode. If unspecified, that of {@link #deployed()}.
   */
  public abstract Optional<BrokerProtocol> metadataProtocol();

  /**
   * The value of {@code advertised.listeners} in the stored configuration file of each broker, by
   * the name of the broker. A running broker may still advertise other addresses. If unspecified,
   * there are no such files.
   */
  public abstract Map<String, String> advertisedListeners();

  /**
   * The ports of the listeners in the stored configuration files of the brokers, by the name of the
   * listener in Kafka's settings. If unspecified, there are no such files.
   */
  public abstract Map<String, Integer> listenerPorts();

  /**
   * The listeners with an identity provider or a CA whose principals don't contain that issuer in
   * the stored configuration files of the brokers, by their names in Kafka's settings. If
   * unspecified, none.
   */
  public abstract Set<String> unqualifiedListeners();

  /**
   * The cluster id in KRaft mode: 16 bytes in the format of {@code kafka-storage.sh random-uuid}.
   * It stays the same as long as the data exists. If unspecified, it is unknown, and a cluster in
   * KRaft mode can't be planned.
   */
  public abstract Optional<String> clusterId();

  /**
   * The number of controllers that are members of the KRaft quorum, or that will form it. Other
   * controllers join it later. If unspecified, 0: the members are listed in the configuration of
   * each node and can't change.
   *
   * @see <a
   *     href="https://cwiki.apache.org/confluence/display/KAFKA/KIP-853%3A+KRaft+Controller+Membership+Changes">KIP-853:
   *     controllers that join and leave, from Kafka 3.9 on</a>
   */
  @Value.Default
  public int quorumMembers() {
    return 0;
  }

  /**
   * The Kubernetes kinds that the API server serves, out of those that the mesh can use. If
   * unspecified, they are unknown, and the kinds of the newest version of the mesh are used.
   */
  public abstract Set<ServedKind> servedKinds();

  /**
   * Returns whether the API server serves the kinds of the Prometheus operator. If unspecified,
   * {@code false}, and no such objects are created.
   */
  @Value.Default
  public boolean prometheusOperator() {
    return false;
  }

  /**
   * The issuer in the tokens of ServiceAccounts. If unspecified, brokers check only the signature
   * and the audience of tokens.
   */
  public abstract Optional<String> tokenIssuer();

  /** The text in the ConfigMap with rules for metrics. If unspecified, it was not read. */
  public abstract Optional<String> metricRules();

  @Override
  public Set<Feature> honoured() {
    return EnumSet.allOf(Feature.class);
  }

  @Override
  public Set<Feature> ignored() {
    return Set.of();
  }

  @Override
  public abstract Map<String, String> kafkaDefaults();

  @Override
  public abstract Map<String, String> zookeeperDefaults();

  /** Returns a new builder of facts about a Kubernetes cluster. */
  public static Builder builder() {
    return ImmutableKubernetesFacts.builder();
  }

  /** Builds {@link KubernetesFacts}. */
  public interface Builder {
    /** Sets {@link KubernetesFacts#target()}. */
    Builder target(String target);

    /** Sets {@link KubernetesFacts#clusterDomain()}. */
    Builder clusterDomain(String domain);

    /** Adds an element to {@link KubernetesFacts#machines()}. */
    Builder machine(MachineFacts machine);

    /** Sets {@link KubernetesFacts#nodePorts()}. */
    Builder nodePorts(PortRange range);

    /** Adds an entry to {@link KubernetesFacts#mappedNodePorts()}. */
    Builder mappedNodePort(int port, String address);

    /** Adds elements to {@link KubernetesFacts#takenNodePorts()}. */
    Builder takenNodePorts(Iterable<Integer> ports);

    /** Adds an entry to {@link KubernetesFacts#assignedNodePorts()}. */
    Builder assignedNodePort(String service, int port);

    /** Adds an entry to {@link KubernetesFacts#loadBalancers()}. */
    Builder loadBalancer(String service, List<String> addresses);

    /** Adds an entry to {@link KubernetesFacts#placement()}. */
    Builder placement(String broker, String machine);

    /** Sets {@link KubernetesFacts#podSecurity()}. */
    Builder podSecurity(String level);

    /** Sets {@link KubernetesFacts#deployed()}. */
    Builder deployed(ClusterSpec spec);

    /** Adds elements to {@link KubernetesFacts#zookeeperServers()}. */
    Builder zookeeperServers(Iterable<Integer> servers);

    /** Sets {@link KubernetesFacts#metadataProtocol()}. */
    Builder metadataProtocol(BrokerProtocol protocol);

    /** Adds an entry to {@link KubernetesFacts#advertisedListeners()}. */
    Builder advertisedListener(String broker, String setting);

    /** Adds an entry to {@link KubernetesFacts#listenerPorts()}. */
    Builder listenerPort(String kafkaName, int port);

    /** Adds elements to {@link KubernetesFacts#unqualifiedListeners()}. */
    Builder unqualifiedListeners(Iterable<String> kafkaNames);

    /** Sets {@link KubernetesFacts#clusterId()}. */
    Builder clusterId(String id);

    /** Sets {@link KubernetesFacts#quorumMembers()}. */
    Builder quorumMembers(int controllers);

    /** Adds an element to {@link KubernetesFacts#servedKinds()}. */
    Builder servedKind(ServedKind kind);

    /** Sets {@link KubernetesFacts#prometheusOperator()}. */
    Builder prometheusOperator(boolean served);

    /** Sets {@link KubernetesFacts#metricRules()}. */
    Builder metricRules(String text);

    /** Sets {@link KubernetesFacts#tokenIssuer()}. */
    Builder tokenIssuer(String issuer);

    /** Builds the value. */
    @CheckReturnValue
    KubernetesFacts build();
  }
}
