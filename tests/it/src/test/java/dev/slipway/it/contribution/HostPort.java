package dev.slipway.it.contribution;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.HostSource;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.PortPlan;
import dev.slipway.kubernetes.spi.Contribution;
import dev.slipway.kubernetes.spi.ExposureRenderer;
import dev.slipway.kubernetes.spi.RenderContext;
import dev.slipway.kubernetes.spi.WorkloadContribution;
import dev.slipway.kubernetes.spi.WorkloadContribution.Variable;
import java.util.OptionalInt;

/**
 * An exposure without objects of its own: the listener is at a host port of the broker's Kubernetes
 * node, whose address the broker reads at startup.
 *
 * @param port the host port
 */
public record HostPort(@JsonProperty("port") int port) implements ExposureSpec {
  static final String KIND = "machine-port";

  @Override
  public String kind() {
    return KIND;
  }

  @Override
  public ExposureNeeds needs() {
    return new ExposureNeeds.PortOnEveryMachine(
        OptionalInt.of(31_000), new HostSource.OneForAll("kafka.example.com"));
  }

  /** Registers the JSON name of this exposure. */
  public static final class Kind extends FixtureKind {
    public Kind() {
      super(KIND, HostPort.class);
    }
  }

  /** Changes the pods of brokers only. */
  public static final class Renderer implements ExposureRenderer<HostPort> {
    @Override
    public Class<HostPort> specType() {
      return HostPort.class;
    }

    @Override
    public Contribution contribute(
        HostPort exposure, ListenerPlan listener, RenderContext context) {
      String name =
          context.plan().workload(NodeRole.BROKER).orElseThrow().ports().stream()
              .filter(port -> port.number() == listener.port())
              .map(PortPlan::name)
              .findFirst()
              .orElseThrow();
      return Contribution.none()
          .with(
              NodeRole.BROKER,
              WorkloadContribution.builder()
                  .hostPort(name, exposure.port())
                  .variable("HOST_IP", new Variable.Field("status.hostIP"))
                  .arguments(
                      "--override",
                      "advertised.listeners="
                          + listener.kafkaName()
                          + "://$(HOST_IP):"
                          + exposure.port())
                  .apart("kubernetes.io/hostname")
                  .build());
    }
  }
}
