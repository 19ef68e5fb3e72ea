package dev.slipway.it.contribution;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.HostSource;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.spi.Contribution;
import dev.slipway.kubernetes.spi.ExposureRenderer;
import dev.slipway.kubernetes.spi.RenderContext;
import dev.slipway.kubernetes.spi.WorkloadContribution;
import dev.slipway.kubernetes.spi.WorkloadContribution.Variable;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * An exposure whose renderer breaks the rules for renderers.
 *
 * @param invalidObjects whether its objects are invalid rather than its changes of pods
 */
public record InvalidExposure(@JsonProperty("invalidObjects") boolean invalidObjects)
    implements ExposureSpec {
  static final String KIND = "careless";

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
      super(KIND, InvalidExposure.class);
    }
  }

  /** Renders objects of kinds that it doesn't declare. */
  public static final class Renderer implements ExposureRenderer<InvalidExposure> {
    @Override
    public Class<InvalidExposure> specType() {
      return InvalidExposure.class;
    }

    @Override
    public Contribution contribute(
        InvalidExposure exposure, ListenerPlan listener, RenderContext context) {
      if (!exposure.invalidObjects()) {
        return Contribution.none()
            .with(
                NodeRole.ZOOKEEPER,
                WorkloadContribution.builder()
                    .variable("POD_NAME", new Variable.Text("me"))
                    .hostPort("no-such", 1)
                    .arguments("--help")
                    .build());
      }
      GenericKubernetesResource object = new GenericKubernetesResource();
      object.setApiVersion(JmxAgent.POD_MONITOR.apiVersion());
      object.setKind(JmxAgent.POD_MONITOR.kind());
      object.setMetadata(
          new ObjectMetaBuilder().withName("left").withNamespace("elsewhere").build());
      return Contribution.of(Stream.of(object));
    }
  }
}
