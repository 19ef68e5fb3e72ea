package dev.slipway.core.internal.listener;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.HostSource;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.model.PrometheusSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The requirements of all exposures in a specification. A target uses them to decide which facts to
 * read, and the planner to allocate ports. Each exposure is evaluated only here, and only once.
 *
 * @param brokers the number of brokers
 * @param names the names of the external listeners, in the order of the specification
 * @param needs the requirements of each external listener, in the same order
 * @param entrances the requirements of other exposed ports, by their path in the specification
 */
public record ListenerNeeds(
    int brokers,
    List<String> names,
    List<ExposureNeeds> needs,
    Map<String, ExposureNeeds> entrances) {
  /** The path of ZooKeeper's exposure in the specification. */
  public static final String ZOOKEEPER = "zookeeper.exposure";

  /** The path of JMX's exposure in the specification. */
  public static final String JMX = "kafka.jmx.exposure";

  /** The path of Prometheus's exposure in the specification. */
  public static final String PROMETHEUS = "monitoring.prometheus.exposure";

  /** Copies the collections. */
  public ListenerNeeds {
    names = List.copyOf(names);
    needs = List.copyOf(needs);
    entrances = Collections.unmodifiableMap(new TreeMap<>(entrances));
  }

  /**
   * Collects the requirements from a specification. The number of brokers is limited to the largest
   * one that a plan accepts.
   */
  public static ListenerNeeds of(ClusterSpec spec) {
    return new ListenerNeeds(
        Math.min(maxBrokers(spec), spec.kafka().brokers()),
        spec.listeners().stream().map(ListenerSpec::name).toList(),
        spec.listeners().stream().map(listener -> listener.exposure().needs()).toList(),
        entrances(spec));
  }

  private static Map<String, ExposureNeeds> entrances(ClusterSpec spec) {
    Map<String, ExposureNeeds> entrances = new TreeMap<>();
    if (spec.quorum() instanceof ZooKeeperSpec zookeeper) {
      zookeeper.exposure().ifPresent(exposure -> entrances.put(ZOOKEEPER, exposure.needs()));
    }
    spec.kafka().jmx().ifPresent(jmx -> entrances.put(JMX, jmx.exposure().needs()));
    spec.monitoring()
        .flatMap(MonitoringSpec::prometheus)
        .flatMap(PrometheusSpec::exposure)
        .ifPresent(exposure -> entrances.put(PROMETHEUS, exposure.needs()));
    return entrances;
  }

  private static int maxBrokers(ClusterSpec spec) {
    return spec.quorum() instanceof CombinedKraft
        ? KraftSpec.MOST_CONTROLLERS
        : KafkaSpec.MOST_BROKERS;
  }

  /**
   * Returns the requirements of the listener with the given name, or of the first one if there are
   * several.
   */
  public Optional<ExposureNeeds> of(String listener) {
    return IntStream.range(0, names.size())
        .filter(i -> names.get(i).equals(listener))
        .mapToObj(needs::get)
        .findFirst();
  }

  /**
   * Returns whether the Kubernetes nodes must be read, for their addresses or to check whether
   * there are enough of them.
   */
  public boolean machines() {
    return machineOfOwn()
        || needs.stream()
            .flatMap(one -> one.hostSource().stream())
            .anyMatch(HostSource.OfNodes.class::isInstance);
  }

  /** Returns whether no two brokers may run on the same Kubernetes node. */
  public boolean machineOfOwn() {
    return needs.stream().anyMatch(ExposureNeeds::machineOfOwn);
  }

  /** Returns whether the Kubernetes node of each broker must be read. */
  public boolean placement() {
    return needs.stream().anyMatch(one -> one.ownNodeAddress().isPresent());
  }

  /** Returns whether brokers use host ports, which some namespaces forbid. */
  public boolean hostPorts() {
    return needs.stream().anyMatch(ExposureNeeds::hostPort);
  }

  /** Returns the NodePorts that are requested by number. */
  public SortedSet<Integer> namedNodePorts() {
    SortedSet<Integer> named = new TreeSet<>();
    needs.forEach(one -> named.addAll(one.namedNodePorts(brokers)));
    needs.forEach(one -> one.bootstrapNodePort().ifPresent(port -> named.add(port)));
    entrances.values().forEach(one -> named.addAll(one.namedNodePorts(brokers)));
    return named;
  }

  /** Returns the client ports that are requested by number, for all brokers together. */
  public SortedSet<Integer> namedPorts() {
    SortedSet<Integer> named = new TreeSet<>();
    needs.forEach(one -> named.addAll(one.namedPorts(brokers)));
    return named;
  }

  /**
   * Returns how many ports must be chosen for each broker on a target whose nodes share one
   * machine.
   */
  public int chosenPorts() {
    return Math.toIntExact(needs.stream().filter(one -> one.namedPorts(brokers).isEmpty()).count());
  }
}
