package dev.slipway.mesh.osm.internal.smi;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.slipway.core.model.ServiceAccount;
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
 * Allows identities to use the routes to another identity.
 *
 * @see <a
 *     href="https://github.com/servicemeshinterface/smi-spec/blob/main/apis/traffic-access/v1alpha3/traffic-access.md">SMI:
 *     traffic access control v1alpha3</a>
 */
@Group("access.smi-spec.io")
@Version("v1alpha3")
@Kind("TrafficTarget")
@Plural("traffictargets")
public final class TrafficTarget extends CustomResource<TrafficTarget.Spec, Void>
    implements Namespaced {
  private static final long serialVersionUID = 1L;

  /** Creates an empty traffic target; called by Jackson. */
  public TrafficTarget() {}

  /**
   * Creates a target that allows the sources to use one route to the destination. The metadata must
   * have the destination's namespace, which is also that of the route.
   */
  public static TrafficTarget of(
      ObjectMeta metadata, ServiceAccount destination, String route, List<ServiceAccount> sources) {
    TrafficTarget target = new TrafficTarget();
    target.setMetadata(metadata);
    target.setSpec(
        new Spec(
            Identity.of(destination),
            List.of(new Rule(Rule.TCP_ROUTE, route)),
            sources.stream().map(Identity::of).toList()));
    return target;
  }

  @Override
  protected @Nullable Spec initSpec() {
    return null;
  }

  /**
   * The spec of a traffic target.
   *
   * @param destination the identity of the servers
   * @param rules the allowed routes
   * @param sources the identities of the allowed clients; an empty list allows all
   */
  public record Spec(
      @JsonProperty("destination") Identity destination,
      @JsonProperty("rules") List<Rule> rules,
      @JsonProperty("sources") List<Identity> sources) {
    /** Copies the lists. */
    public Spec {
      rules = List.copyOf(rules);
      sources = List.copyOf(sources);
    }
  }

  /**
   * The identity of a client or server.
   *
   * @param kind {@value #SERVICE_ACCOUNT}
   * @param name its name
   * @param namespace its namespace
   */
  public record Identity(
      @JsonProperty("kind") String kind,
      @JsonProperty("name") String name,
      @JsonProperty("namespace") String namespace) {
    /** The kind of every identity. */
    public static final String SERVICE_ACCOUNT = "ServiceAccount";

    static Identity of(ServiceAccount account) {
      return new Identity(SERVICE_ACCOUNT, account.name(), account.namespace());
    }
  }

  /**
   * A route in the namespace of the target.
   *
   * @param kind its kind, for TCP {@value #TCP_ROUTE}
   * @param name its name
   */
  public record Rule(@JsonProperty("kind") String kind, @JsonProperty("name") String name) {
    /** The kind of {@link SmiTcpRoute}. */
    public static final String TCP_ROUTE = "TCPRoute";
  }
}
