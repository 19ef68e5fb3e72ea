package dev.slipway.exposure;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.model.BootstrapAlias;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.TextFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * An exposure with DNS names for the brokers in the namespace of their clients. Each broker
 * advertises the name of its Service of type ExternalName. An optional {@linkplain #bootstrap
 * bootstrap name} leads to all brokers.
 *
 * <p>Such a Service is only an alias in DNS: it has no address, forwards no traffic and can't
 * change the port. It is for clients inside the Kubernetes cluster that may only use names of their
 * own namespace, or that still use the name of an earlier Kafka cluster. This exposure costs one
 * Service for each broker, and the permission to {@code get}, {@code list}, {@code create}, {@code
 * patch} and {@code delete} {@code services} in that namespace. The namespace must exist; Slipway
 * never creates, labels or deletes it. The Services are deleted with the exposure or the cluster.
 *
 * <p>If you delete the cluster's namespace by hand, the Services stay. For the cluster {@code
 * orders}, delete them with {@code kubectl delete services -n shop -l slipway.dev/alias-of=orders}.
 *
 * <p>Objects are immutable: each option returns a copy.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/services-networking/service/#externalname">Kubernetes:
 *     type ExternalName</a>
 */
@CheckReturnValue
@JsonAutoDetect(
    fieldVisibility = JsonAutoDetect.Visibility.NONE,
    getterVisibility = JsonAutoDetect.Visibility.NONE,
    isGetterVisibility = JsonAutoDetect.Visibility.NONE)
public final class ExternalNames implements ExposureSpec {
  /** The name of this kind of exposure. */
  public static final String KIND = "external-names";

  @JsonProperty("namespace")
  private final String namespace;

  @JsonProperty("bootstraps")
  private final List<BootstrapAlias> bootstraps;

  private ExternalNames(String namespace, List<BootstrapAlias> bootstraps) {
    this.namespace = TextFormat.NAMESPACE.normalize(namespace);
    this.bootstraps = bootstraps;
  }

  @JsonCreator
  private static ExternalNames read(
      @JsonProperty("namespace") String namespace,
      @JsonProperty("bootstraps") Optional<List<BootstrapAlias>> bootstraps) {
    ExternalNames names = in(namespace);
    for (BootstrapAlias alias : bootstraps.orElse(List.of())) {
      names = names.with(alias);
    }
    return names;
  }

  static ExternalNames in(String namespace) {
    return new ExternalNames(namespace, List.of());
  }

  /**
   * Adds a name in the same namespace that leads to all brokers, at every port where they listen.
   * It can be called several times. If unspecified, there is no such name.
   *
   * <p>An existing Service with that name that does not belong to this cluster is not changed, and
   * the deployment is rejected. Delete the Service when its clients can move to this cluster.
   *
   * <p>Clients of this name continue with the addresses that brokers advertise for the listener at
   * the port that the clients connected to.
   *
   * @param name the name without its namespace, such as {@code old-kafka}
   * @throws IllegalStateException if the name is added twice
   */
  public ExternalNames bootstrap(String name) {
    return with(new BootstrapAlias(name, OptionalInt.empty()));
  }

  /**
   * Adds a name in the same namespace for clients that connect to this port. A DNS name can't
   * change the port, so the cluster is rejected if no listener of its brokers has it.
   *
   * @throws IllegalArgumentException if {@code port} is not a valid port
   * @throws IllegalStateException if the name is added twice
   */
  public ExternalNames bootstrap(String name, int port) {
    return with(new BootstrapAlias(name, OptionalInt.of(port)));
  }

  private ExternalNames with(BootstrapAlias alias) {
    if (bootstraps.stream().anyMatch(specified -> specified.name().equals(alias.name()))) {
      throw new IllegalStateException(
          "The exposure has the bootstrap name " + alias.name() + " twice. Set it only once.");
    }
    return new ExternalNames(
        namespace, Stream.concat(bootstraps.stream(), Stream.of(alias)).toList());
  }

  @Override
  public String kind() {
    return KIND;
  }

  @Override
  public ExposureNeeds.AliasOfOwn needs() {
    return new ExposureNeeds.AliasOfOwn(namespace, bootstraps);
  }

  /**
   * Compares the requirements of two exposures. The order of the bootstrap names does not matter.
   */
  @Override
  public boolean equals(Object other) {
    return other instanceof ExternalNames that && needs().equals(that.needs());
  }

  @Override
  public int hashCode() {
    return Objects.hash(KIND, needs());
  }

  /** Returns the kind and its options in the syntax of Java. */
  @Override
  public String toString() {
    ExposureValidation words =
        ExposureValidation.words(KIND).words(Optional.of("in(" + namespace + ")"));
    for (BootstrapAlias alias : bootstraps) {
      String port = alias.port().isPresent() ? ", " + alias.port().getAsInt() : "";
      words.words(Optional.of("bootstrap(" + alias.name() + port + ")"));
    }
    return words.toString();
  }
}
