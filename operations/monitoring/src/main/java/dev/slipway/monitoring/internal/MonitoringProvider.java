package dev.slipway.monitoring.internal;

import dev.slipway.core.facts.ServedKind;
import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.model.ConsumerLagSpec;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.model.PrometheusSpec;
import dev.slipway.core.model.ResourcesSpec;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.CompanionPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.MonitoringPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.spi.CompanionProgram;
import dev.slipway.kubernetes.spi.Contribution;
import dev.slipway.kubernetes.spi.MonitoringRenderer;
import dev.slipway.kubernetes.spi.RenderContext;
import dev.slipway.kubernetes.spi.VariableExpansion;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Renders the metrics of the nodes, the exporter for consumer lag, Prometheus and the dashboards.
 * Loaded by {@link java.util.ServiceLoader}.
 */
public final class MonitoringProvider implements MonitoringRenderer {
  private static final String DATA = "/prometheus";

  /** Creates a renderer; called by {@link java.util.ServiceLoader}. */
  public MonitoringProvider() {}

  @Override
  public Stream<ServedKind> kinds() {
    return PrometheusOperatorObjects.kinds();
  }

  @Override
  public Contribution contribute(MonitoringSpec spec, RenderContext context) {
    Contribution nodes = new NodeMetrics(context, spec.agent()).contribution();
    List<HasMetadata> objects = new ArrayList<>(nodes.objects());
    if (spec.dashboards()) {
      objects.add(dashboards(context));
    }
    if (context.plan().monitoring().map(MonitoringPlan::operated).orElse(false)) {
      PrometheusOperatorObjects.render(context).forEach(objects::add);
    }
    return new Contribution(objects, nodes.workloads());
  }

  @Override
  public Map<String, String> certificateMetrics(ClusterPlan plan, String owner, Instant due) {
    return Map.of(
        NodeMetrics.RULES_WITH_CERTIFICATE, JmxExporterRules.of(plan).withCertificate(owner, due));
  }

  private static HasMetadata dashboards(RenderContext context) {
    return new ConfigMapBuilder()
        .withMetadata(context.metadata(NodeRole.BROKER, context.plan().name() + "-dashboards"))
        .editMetadata()
        .addToLabels("grafana_dashboard", "1")
        .endMetadata()
        .withData(ClusterDashboards.files(context.plan()))
        .build();
  }

  @Override
  public CompanionProgram program(
      CompanionPlan workload, MonitoringSpec spec, RenderContext context) {
    return switch (workload.role()) {
      case LAG_EXPORTER -> exporter(workload, spec.consumerLag().orElseThrow(), context);
      case PROMETHEUS -> prometheus(workload, spec.prometheus().orElseThrow(), context);
    };
  }

  /**
   * Returns the exporter for consumer lag. It uses the listener for clients inside the cluster. In
   * a secured cluster it uses that of the brokers, which always accepts certificates.
   *
   * @see <a href="https://github.com/danielqsj/kafka_exporter#flags">kafka_exporter: flags</a>
   */
  private static CompanionProgram exporter(
      CompanionPlan workload, ConsumerLagSpec spec, RenderContext context) {
    ListenerPlan clients =
        SecurityPlan.of(context.plan()).isPresent()
            ? context.plan().interBrokerListener()
            : context.plan().listeners().get(0);
    List<String> arguments = new ArrayList<>();
    if (clients.security() instanceof MutualTls tls) {
      arguments.addAll(
          List.of(
              "--tls.enabled",
              "--tls.ca-file=" + tls.authority(),
              "--tls.cert-file=" + tls.folder() + "/user.crt",
              "--tls.key-file=" + tls.folder() + "/user.key"));
    }
    for (BrokerPlan broker : context.plan().brokers()) {
      arguments.add("--kafka.server=" + broker.listener(clients.kafkaName()).inCluster());
    }
    arguments.add("--kafka.version=" + ofThreeNumbers(context.plan().spec().kafka().version()));
    arguments.add("--web.listen-address=:" + workload.port().number());
    spec.groups()
        .map(VariableExpansion::escape)
        .ifPresent(groups -> arguments.add("--group.filter=" + groups));
    spec.topics()
        .map(VariableExpansion::escape)
        .ifPresent(topics -> arguments.add("--topic.filter=" + topics));
    return new CompanionProgram(
        arguments, Map.of(), "/healthz", Optional.empty(), ResourcesSpec.unspecified());
  }

  /** Returns the version with three numbers, because the exporter rejects a version with two. */
  private static String ofThreeNumbers(String version) {
    return version.matches("\\d+\\.\\d+") ? version + ".0" : version;
  }

  private static CompanionProgram prometheus(
      CompanionPlan workload, PrometheusSpec spec, RenderContext context) {
    return new CompanionProgram(
        List.of(
            "--config.file=" + CompanionProgram.FOLDER + "/" + PrometheusFiles.CONFIG,
            "--storage.tsdb.path=" + DATA,
            "--storage.tsdb.retention.time=" + PrometheusDurations.text(spec.retention()),
            "--web.listen-address=:" + workload.port().number()),
        PrometheusFiles.of(context.plan(), spec),
        "/-/ready",
        Optional.of(new CompanionProgram.Data(DATA, spec.storage())),
        spec.resources());
  }
}
