package dev.slipway.core.model;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.builder.SpecStyle;
import dev.slipway.core.internal.text.PrintableText;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.immutables.value.Value;

/**
 * The metrics of a cluster, and the programs that collect them.
 *
 * <p>Each part can be used without the others. Turning the metrics of nodes on or off restarts
 * every node once, one at a time. So does another JMX exporter, for brokers and controllers.
 */
@Value.Immutable
@SpecStyle
@JsonDeserialize(as = ImmutableMonitoringSpec.class)
@JsonPropertyOrder({"nodes", "agent", "consumerLag", "prometheus"})
public abstract class MonitoringSpec {
  MonitoringSpec() {}

  /**
   * Returns whether every node serves metrics in the text format of Prometheus. Brokers and
   * controllers use the JMX exporter as a Java agent; ZooKeeper uses its own metrics provider. If
   * unspecified, {@code true}.
   *
   * @see <a href="https://github.com/prometheus/jmx_exporter">JMX exporter</a>
   * @see <a href="https://zookeeper.apache.org/doc/r3.9.4/zookeeperMonitor.html">ZooKeeper: monitor
   *     guide</a>
   */
  @Value.Default
  public boolean nodes() {
    return true;
  }

  /**
   * The path of a JMX exporter that the image of the brokers already contains, such as {@code
   * /opt/jmx/agent.jar}. If unspecified, Slipway adds version 0.20.0 to the pods.
   */
  @Format(TextFormat.FILE_PATH) public abstract Optional<String> agent();

  /**
   * Further beans and rules for brokers and controllers, as the text of a configuration file of the
   * JMX exporter, with at most 65,536 characters. A change restarts no node. If unspecified, none.
   *
   * <p>The first rule that matches an attribute names it, and Slipway's rules come first. Without
   * {@code includeObjectNames}, the exporter reads all beans, which is slow with many topics. The
   * options for a remote JVM, such as {@code jmxUrl} and {@code ssl}, are ignored.
   */
  @Format(TextFormat.FREE_TEXT) public abstract Optional<String> rules();

  /**
   * The name of a ConfigMap in the brokers' namespace that has such {@link #rules()}. Each
   * deployment reads it. Under Strimzi, nodes have only these rules. If unspecified, none.
   */
  @Format(TextFormat.OBJECT_NAME) public abstract Optional<String> rulesConfigMap();

  /** The key of the rules in {@link #rulesConfigMap()}. If unspecified, {@code rules.yml}. */
  @Format(TextFormat.SECRET_KEY) public abstract Optional<String> rulesKey();

  /**
   * The exporter that measures the lag of consumer groups, which isn't among the brokers' own
   * metrics. If unspecified, the lag isn't measured.
   */
  public abstract Optional<ConsumerLagSpec> consumerLag();

  /** A Prometheus server for this cluster only. If unspecified, none is deployed. */
  public abstract Optional<PrometheusSpec> prometheus();

  /**
   * Returns whether dashboards for Grafana are created. They are ConfigMaps in the brokers'
   * namespace with the label {@code grafana_dashboard}, which Grafana's sidecar looks for. If
   * unspecified, {@code false}.
   *
   * @see <a
   *     href="https://github.com/grafana/helm-charts/tree/main/charts/grafana#sidecar-for-dashboards">Grafana's
   *     chart: sidecar for dashboards</a>
   */
  @Value.Default
  public boolean dashboards() {
    return false;
  }

  /**
   * Returns whether a PodMonitor and a PrometheusRule are created for the Prometheus operator. If
   * the API server doesn't serve these kinds, they are left out, and the plan reports it. If
   * unspecified, {@code false}.
   *
   * @see <a href="https://prometheus-operator.dev/docs/api-reference/api/">Prometheus operator: API
   *     reference</a>
   */
  @Value.Default
  public boolean operator() {
    return false;
  }

  /**
   * The service accounts of further programs that collect the metrics from inside the mesh. They
   * may connect only to the ports that serve metrics. Without a mesh, every pod in the cluster can
   * collect them. If unspecified, none.
   */
  public abstract List<ServiceAccount> scrapers();

  /**
   * Returns whether metrics can be collected from outside the mesh: in plaintext, and by every
   * client that can reach the pods. If unspecified, {@code false}.
   */
  @Value.Default
  public boolean scrapedFromOutside() {
    return false;
  }

  /**
   * The Kubernetes nodes on which Prometheus and the lag exporter may run, such as tainted ones. If
   * unspecified, any without a taint.
   */
  public abstract Optional<PlacementSpec> placement();

  @Value.Check
  MonitoringSpec check() {
    return Normalizer.normalize(this, ImmutableMonitoringSpec.builder());
  }

  /** Returns a new builder of a monitoring specification. */
  public static Builder builder() {
    return ImmutableMonitoringSpec.builder();
  }

  /**
   * Returns a builder that starts with the content of this value. Attributes that are set replace
   * the existing ones. Elements of lists are added.
   */
  @CheckReturnValue
  public Builder toBuilder() {
    return CopyBuilder.of(this, builder());
  }

  @Override
  public String toString() {
    return SpecPrinter.of("MonitoringSpec")
        .value("nodes", nodes())
        .optional("agent", agent())
        .optional("rules", rules().map(PrintableText::of))
        .optional("rulesConfigMap", rulesConfigMap())
        .optional("rulesKey", rulesKey())
        .optional("consumerLag", consumerLag())
        .optional("prometheus", prometheus())
        .unless(false, "dashboards", dashboards())
        .unless(false, "operator", operator())
        .list("scrapers", scrapers())
        .unless(false, "scrapedFromOutside", scrapedFromOutside())
        .optional("placement", placement())
        .toString();
  }

  /** Builds {@link MonitoringSpec}. */
  public interface Builder {
    /** Sets {@link MonitoringSpec#nodes()}. */
    Builder nodes(boolean measured);

    /** Sets {@link MonitoringSpec#agent()}. */
    Builder agent(String path);

    /** Sets {@link MonitoringSpec#rules()}. */
    Builder rules(String yaml);

    /** Sets {@link MonitoringSpec#rulesConfigMap()}. */
    Builder rulesConfigMap(String name);

    /** Sets {@link MonitoringSpec#rulesKey()}. */
    Builder rulesKey(String key);

    /** Sets {@link MonitoringSpec#consumerLag()}. */
    Builder consumerLag(ConsumerLagSpec lag);

    /** Sets {@link MonitoringSpec#consumerLag()}. */
    default Builder consumerLag(Consumer<? super ConsumerLagSpec.Builder> described) {
      ConsumerLagSpec.Builder lag = ConsumerLagSpec.builder();
      described.accept(lag);
      return consumerLag(lag.build());
    }

    /** Measures the lag of consumer groups with the defaults of {@link ConsumerLagSpec}. */
    default Builder consumerLag() {
      return consumerLag(ConsumerLagSpec.builder().build());
    }

    /** Sets {@link MonitoringSpec#prometheus()}. */
    Builder prometheus(PrometheusSpec prometheus);

    /** Sets {@link MonitoringSpec#prometheus()}. */
    default Builder prometheus(Consumer<? super PrometheusSpec.Builder> described) {
      PrometheusSpec.Builder prometheus = PrometheusSpec.builder();
      described.accept(prometheus);
      return prometheus(prometheus.build());
    }

    /** Adds a Prometheus server with the defaults of {@link PrometheusSpec}. */
    default Builder prometheus() {
      return prometheus(PrometheusSpec.builder().build());
    }

    /** Sets {@link MonitoringSpec#dashboards()}. */
    Builder dashboards(boolean given);

    /** Creates dashboards for Grafana. See {@link MonitoringSpec#dashboards()}. */
    default Builder dashboards() {
      return dashboards(true);
    }

    /** Sets {@link MonitoringSpec#operator()}. */
    Builder operator(boolean operator);

    /** Creates objects for the Prometheus operator. See {@link MonitoringSpec#operator()}. */
    default Builder operator() {
      return operator(true);
    }

    /** Adds an element to {@link MonitoringSpec#scrapers()}. */
    Builder scraper(ServiceAccount scraper);

    /** Adds an element to {@link MonitoringSpec#scrapers()}. */
    default Builder scrapedBy(String serviceAccount, String namespace) {
      return scraper(new ServiceAccount(serviceAccount, namespace));
    }

    /** Sets {@link MonitoringSpec#scrapedFromOutside()}. */
    Builder scrapedFromOutside(boolean open);

    /**
     * Allows collecting metrics from outside the mesh. See {@link
     * MonitoringSpec#scrapedFromOutside()}.
     */
    default Builder scrapedFromOutside() {
      return scrapedFromOutside(true);
    }

    /** Sets {@link MonitoringSpec#placement()}. */
    Builder placement(PlacementSpec placement);

    /** Sets {@link MonitoringSpec#placement()}. */
    default Builder placement(Consumer<? super PlacementSpec.Builder> described) {
      PlacementSpec.Builder placement = PlacementSpec.builder();
      described.accept(placement);
      return placement(placement.build());
    }

    /** Builds the value. */
    @CheckReturnValue
    MonitoringSpec build();
  }
}
