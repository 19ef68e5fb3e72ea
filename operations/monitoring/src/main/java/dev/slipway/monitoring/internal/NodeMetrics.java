package dev.slipway.monitoring.internal;

import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.plan.MonitoringPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.PortPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.spi.Contribution;
import dev.slipway.kubernetes.spi.RenderContext;
import dev.slipway.kubernetes.spi.VariableExpansion;
import dev.slipway.kubernetes.spi.WorkloadContribution;
import dev.slipway.kubernetes.spi.WorkloadContribution.Mount;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Adds the JMX exporter to the Kafka nodes as a Java agent. The agent is mounted from a ConfigMap,
 * so that the official image can be used. ZooKeeper exposes metrics without an agent.
 */
final class NodeMetrics {
  /** The rules of the brokers of a secured cluster, which are stored with their certificates. */
  static final String RULES_WITH_CERTIFICATE = "metrics_rules.yml";

  private static final String NAME = "jmx-exporter";
  private static final String FOLDER = "/opt/" + NAME;
  private static final String AGENT = "agent.jar";
  private static final String RULES = "rules.yml";
  private static final String RESOURCE = "/META-INF/slipway/jmx_prometheus_javaagent.jar";

  private final RenderContext context;
  private final Optional<String> ownAgent;

  /**
   * Creates a renderer for a cluster.
   *
   * @param ownAgent the path of another version of the agent in the image, if any
   */
  NodeMetrics(RenderContext context, Optional<String> ownAgent) {
    this.context = context;
    this.ownAgent = ownAgent;
  }

  Contribution contribution() {
    List<WorkloadPlan> ofKafka =
        context.plan().workloads().stream()
            .filter(workload -> workload.role() != NodeRole.ZOOKEEPER)
            .filter(workload -> workload.port(MonitoringPlan.PORT).isPresent())
            .toList();
    Contribution contribution =
        Contribution.of(ofKafka.isEmpty() ? Stream.of() : Stream.of(agent()));
    for (WorkloadPlan workload : ofKafka) {
      PortPlan port = workload.port(MonitoringPlan.PORT).orElseThrow();
      String rules =
          SecurityPlan.of(context.plan())
              .filter(security -> workload.role() == NodeRole.BROKER)
              .map(security -> security.folder() + "/" + RULES_WITH_CERTIFICATE)
              .orElse(FOLDER + "/" + RULES);
      contribution = contribution.with(workload.role(), pods(port.number(), rules));
    }
    return contribution;
  }

  private WorkloadContribution pods(int port, String rules) {
    return WorkloadContribution.builder()
        .volume(NAME, new Mount(new Mount.Source.OfConfigMap(name()), FOLDER))
        .serverOption(
            "-javaagent:"
                + ownAgent.map(VariableExpansion::escape).orElse(FOLDER + "/" + AGENT)
                + "="
                + port
                + ":"
                + rules)
        .build();
  }

  private HasMetadata agent() {
    ConfigMapBuilder files =
        new ConfigMapBuilder()
            .withMetadata(context.metadata(NodeRole.BROKER, name()))
            .addToData(RULES, JmxExporterRules.of(context.plan()).text());
    if (ownAgent.isEmpty()) {
      files.addToBinaryData(AGENT, Agent.ENCODED);
    }
    return files.build();
  }

  private String name() {
    return context.plan().name() + "-" + NAME;
  }

  /** Reads the agent at its first use, and only once. */
  private static final class Agent {
    static final String ENCODED = read();

    private static String read() {
      try (InputStream jar = NodeMetrics.class.getResourceAsStream(RESOURCE)) {
        if (jar == null) {
          throw new IllegalStateException(
              RESOURCE
                  + ", the JMX exporter, is missing from the jar of slipway-monitoring\n  fix: keep this resource when you repackage the jar");
        }
        return Base64.getEncoder().encodeToString(jar.readAllBytes());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
