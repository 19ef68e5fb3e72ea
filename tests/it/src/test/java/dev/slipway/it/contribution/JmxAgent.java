package dev.slipway.it.contribution;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.slipway.core.facts.ServedKind;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.HostSource;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.PortPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.spi.Contribution;
import dev.slipway.kubernetes.spi.Decoration;
import dev.slipway.kubernetes.spi.ExposureRenderer;
import dev.slipway.kubernetes.spi.RenderContext;
import dev.slipway.kubernetes.spi.WorkloadContribution;
import dev.slipway.kubernetes.spi.WorkloadContribution.Mount;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * Metrics of every node by a Java agent. It is an exposure because that is the only extension point
 * for it.
 *
 * @param port the port that is scraped
 * @param rules the configuration of the agent
 */
public record JmxAgent(@JsonProperty("port") int port, @JsonProperty("rules") String rules)
    implements ExposureSpec {
  static final String KIND = "jmx-agent";
  static final String FOLDER = "/opt/jmx";
  static final ServedKind POD_MONITOR = new ServedKind("monitoring.coreos.com/v1", "PodMonitor");

  @Override
  public String kind() {
    return KIND;
  }

  @Override
  public ExposureNeeds needs() {
    return new ExposureNeeds.PortOnEveryMachine(
        OptionalInt.of(32_000 + 10 * (port % 10)), new HostSource.OneForAll("kafka.example.com"));
  }

  /** Registers the JSON name of this exposure. */
  public static final class Kind extends FixtureKind {
    public Kind() {
      super(KIND, JmxAgent.class);
    }
  }

  /** Changes the pods of all nodes. */
  public static final class Renderer implements ExposureRenderer<JmxAgent> {
    @Override
    public Class<JmxAgent> specType() {
      return JmxAgent.class;
    }

    @Override
    public Stream<ServedKind> kinds() {
      return Stream.of(POD_MONITOR);
    }

    @Override
    public Contribution contribute(JmxAgent agent, ListenerPlan listener, RenderContext context) {
      List<WorkloadPlan> workloads = context.plan().workloads();
      Contribution contribution =
          Contribution.of(
              workloads.stream()
                  .map(WorkloadPlan::role)
                  .flatMap(role -> Stream.of(rules(agent, role, context), monitor(role, context))));
      for (WorkloadPlan workload : workloads) {
        contribution = contribution.with(workload.role(), pods(agent, workload.role(), context));
      }
      return contribution;
    }

    private static WorkloadContribution pods(JmxAgent agent, NodeRole role, RenderContext context) {
      return WorkloadContribution.builder()
          .marks(new Decoration(Map.of(), Map.of("example.com/scraped", "yes")))
          .port(new PortPlan("http-metrics", agent.port(), "metrics"))
          .volume("jmx", new Mount(new Mount.Source.OfConfigMap(name(role, context)), FOLDER))
          .jvmOption(
              "-javaagent:" + FOLDER + "/agent.jar=" + agent.port() + ":" + FOLDER + "/rules.yaml")
          .build();
    }

    private static HasMetadata rules(JmxAgent agent, NodeRole role, RenderContext context) {
      return new ConfigMapBuilder()
          .withMetadata(context.metadata(role, name(role, context)))
          .addToData("rules.yaml", agent.rules())
          .build();
    }

    private static HasMetadata monitor(NodeRole role, RenderContext context) {
      GenericKubernetesResource monitor = new GenericKubernetesResource();
      monitor.setApiVersion(POD_MONITOR.apiVersion());
      monitor.setKind(POD_MONITOR.kind());
      monitor.setMetadata(context.metadata(role, name(role, context)));
      monitor.setAdditionalProperty(
          "spec", Map.of("podMetricsEndpoints", List.of(Map.of("port", "http-metrics"))));
      return monitor;
    }

    private static String name(NodeRole role, RenderContext context) {
      return context.plan().workload(role).orElseThrow().name() + "-jmx";
    }
  }
}
