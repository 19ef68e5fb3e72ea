package dev.slipway.mesh.osm.internal.smi;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A set of ports to which traffic targets refer: the kind {@code TCPRoute} of the Service Mesh
 * Interface. The Gateway API has another kind with the same name.
 *
 * @see <a
 *     href="https://github.com/servicemeshinterface/smi-spec/blob/main/apis/traffic-specs/v1alpha4/traffic-specs.md">SMI:
 *     traffic specs v1alpha4</a>
 */
@Group("specs.smi-spec.io")
@Version("v1alpha4")
@Kind("TCPRoute")
@Plural("tcproutes")
public final class SmiTcpRoute extends CustomResource<SmiTcpRoute.Spec, Void>
    implements Namespaced {
  private static final long serialVersionUID = 1L;

  /** Creates an empty route; called by Jackson. */
  public SmiTcpRoute() {}

  /** Creates a route to these ports of pods. */
  public static SmiTcpRoute of(ObjectMeta metadata, List<Integer> ports) {
    SmiTcpRoute route = new SmiTcpRoute();
    route.setMetadata(metadata);
    route.setSpec(new Spec(new Matches(ports)));
    return route;
  }

  @Override
  protected @Nullable Spec initSpec() {
    return null;
  }

  /**
   * The spec of a route.
   *
   * @param matches the matching traffic
   */
  public record Spec(@JsonProperty("matches") Matches matches) {}

  /**
   * The traffic that a route matches.
   *
   * @param ports the ports of pods; an empty list matches all
   */
  public record Matches(@JsonProperty("ports") List<Integer> ports) {
    /** Copies the list. */
    public Matches {
      ports = List.copyOf(ports);
    }
  }
}
