package dev.slipway.mesh.istio;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.text.InvalidValueException;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.model.Format;
import dev.slipway.core.model.MeshRules;
import dev.slipway.core.model.MeshSpec;
import dev.slipway.core.model.TextFormat;
import dev.slipway.mesh.istio.internal.version.IstioVersion;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The options for Istio with strict mutual TLS, with sidecars or in ambient mode ({@link
 * #ambient()}).
 *
 * <p>The sidecar of a server refuses every ServiceAccount that no policy allows. Listeners for
 * external clients stay in the mesh, but their ports accept plaintext: policies and telemetry still
 * apply to them, mutual TLS does not.
 *
 * <p>Headless Services declare every port, since sidecars connect in plaintext to undeclared ports.
 * They publish pods that aren't ready, since nodes become ready only after they have found each
 * other. Pod annotations keep an installation's {@code excludeInboundPorts} from applying to the
 * cluster. Running pods without these annotations are reported (MESH-013), but not restarted.
 *
 * <p>A node starts after its sidecar. From Istio 1.12 on, the sidecar stops after the node, so that
 * a broker can hand over its partitions. From Kubernetes 1.32 on, pods request native sidecars.
 * Istio before 1.24 ignores that request, so set such a {@linkplain #version(String) version}
 * (MESH-021).
 *
 * <p>A ZooKeeper election can take up to twice {@code initLimit} longer than without a mesh: a
 * sidecar accepts a follower's connection before the new leader listens, and the follower doesn't
 * retry. Brokers and producers wait meanwhile.
 *
 * <p>Objects are immutable: each option returns a copy.
 *
 * @see <a href="https://istio.io/latest/docs/ops/deployment/application-requirements/">Istio:
 *     application requirements</a>
 */
@CheckReturnValue
@JsonAutoDetect(
    fieldVisibility = JsonAutoDetect.Visibility.NONE,
    getterVisibility = JsonAutoDetect.Visibility.NONE,
    isGetterVisibility = JsonAutoDetect.Visibility.NONE)
public final class Istio implements MeshSpec {
  /** The name of this kind of mesh. */
  public static final String KIND = "istio";

  /** The default namespace of the control plane. */
  public static final String DEFAULT_CONTROL_PLANE = "istio-system";

  /** The default trust domain. */
  public static final String DEFAULT_TRUST_DOMAIN = "cluster.local";

  private static final int SIDECAR_UID = 1337;
  private static final Pattern VERSION = Pattern.compile("(\\d{1,3})\\.(\\d{1,3})(?:\\.\\d{1,3})?");
  private static final Istio UNSPECIFIED =
      of(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          false,
          false);

  @JsonProperty("revision")
  private final Optional<String> revision;

  @JsonProperty("version")
  private final Optional<String> version;

  @JsonProperty("trustDomain")
  private final String trustDomain;

  @JsonProperty("controlPlane")
  private final String controlPlane;

  @JsonProperty("dataPlane")
  private final DataPlane dataPlane;

  @JsonProperty("restrictsEgress")
  private final boolean restrictsEgress;

  @JsonProperty("skipsPreflight")
  private final boolean skipsPreflight;

  private Istio(
      Optional<String> revision,
      Optional<String> version,
      String trustDomain,
      String controlPlane,
      DataPlane dataPlane,
      boolean restrictsEgress,
      boolean skipsPreflight) {
    this.revision = revision.map(given -> requireText("revision", TextFormat.LABEL_VALUE, given));
    this.version = version.map(given -> parse(TextFormat.VERSION.normalize(given)).group());
    this.trustDomain = requireText("trust domain", TextFormat.TRUST_DOMAIN, trustDomain);
    this.controlPlane =
        requireText("namespace of the control plane", TextFormat.NAMESPACE, controlPlane);
    this.dataPlane = dataPlane;
    this.restrictsEgress = restrictsEgress;
    this.skipsPreflight = skipsPreflight;
  }

  @JsonCreator
  static Istio of(
      @JsonProperty("revision") Optional<String> revision,
      @JsonProperty("version") Optional<String> version,
      @JsonProperty("trustDomain") Optional<String> trustDomain,
      @JsonProperty("controlPlane") Optional<String> controlPlane,
      @JsonProperty("dataPlane") Optional<DataPlane> dataPlane,
      @JsonProperty("restrictsEgress") boolean restrictsEgress,
      @JsonProperty("skipsPreflight") boolean skipsPreflight) {
    return new Istio(
        revision,
        version,
        trustDomain.orElse(DEFAULT_TRUST_DOMAIN),
        controlPlane.orElse(DEFAULT_CONTROL_PLANE),
        dataPlane.orElse(DataPlane.SIDECAR),
        restrictsEgress,
        skipsPreflight);
  }

  /** Returns Istio with default options: the default revision, version 1.10 or later. */
  public static Istio istio() {
    return UNSPECIFIED;
  }

  /**
   * Selects the control plane by its revision, such as {@code 1-22}, or by a revision tag, such as
   * {@code stable}. If unspecified, the default revision is used.
   *
   * @throws IllegalArgumentException if the value is blank
   */
  public Istio revision(String revision) {
    return new Istio(
        Optional.of(revision),
        version,
        trustDomain,
        controlPlane,
        dataPlane,
        restrictsEgress,
        skipsPreflight);
  }

  /**
   * Sets the version of Istio, such as {@code 1.9} or {@code 1.22.3}, which determines the rules
   * for pods. If unspecified, the rules of 1.10 and later apply. Before 1.10 a sidecar delivers to
   * 127.0.0.1, from 1.10 on to the pod's own address.
   *
   * <p>From 1.25 on, policies name ServiceAccounts, which don't depend on the trust domain.
   * Otherwise, and if the name of a ServiceAccount has a dot (CVE-2026-39350), they name
   * principals. Objects have the API version {@code v1} or {@code v1beta1}, whichever the API
   * server serves; without a cluster, it follows from this version, or is {@code v1}.
   *
   * @throws IllegalArgumentException if the value is not a valid version
   * @see <a href="https://istio.io/latest/blog/2021/upcoming-networking-changes/">Istio: upcoming
   *     networking changes in Istio 1.10</a>
   */
  public Istio version(String version) {
    return new Istio(
        revision,
        Optional.of(version),
        trustDomain,
        controlPlane,
        dataPlane,
        restrictsEgress,
        skipsPreflight);
  }

  /**
   * Sets the trust domain of the identities. If unspecified, {@value #DEFAULT_TRUST_DOMAIN}.
   *
   * @throws IllegalArgumentException if the value is blank
   */
  public Istio trustDomain(String trustDomain) {
    return new Istio(
        revision, version, trustDomain, controlPlane, dataPlane, restrictsEgress, skipsPreflight);
  }

  /**
   * Sets the namespace of the control plane. If unspecified, {@value #DEFAULT_CONTROL_PLANE}.
   *
   * @throws IllegalArgumentException if the value is blank
   */
  public Istio controlPlaneIn(String namespace) {
    return new Istio(
        revision, version, trustDomain, namespace, dataPlane, restrictsEgress, skipsPreflight);
  }

  /**
   * Enables ambient mode: a proxy on each Kubernetes node handles the traffic of its pods. If
   * unspecified, each pod has a sidecar. Ambient mode needs Istio's CNI plugin and ztunnel, version
   * 1.24 or later.
   *
   * @see <a href="https://istio.io/latest/docs/ambient/overview/">Istio: ambient mode</a>
   */
  public Istio ambient() {
    return new Istio(
        revision,
        version,
        trustDomain,
        controlPlane,
        DataPlane.AMBIENT,
        restrictsEgress,
        skipsPreflight);
  }

  /**
   * Restricts outgoing connections to those in the planned traffic graph, with a {@code Sidecar}
   * for each workload. If unspecified, all are allowed. In ambient mode ({@link #ambient()}) this
   * has no effect. With an existing ZooKeeper, all services in the mesh's registry are allowed.
   *
   * @see <a href="https://istio.io/latest/docs/reference/config/networking/sidecar/">Istio:
   *     Sidecar</a>
   */
  public Istio restrictingEgress() {
    return new Istio(revision, version, trustDomain, controlPlane, dataPlane, true, skipsPreflight);
  }

  /**
   * Skips the check of the mesh before the deployment. Pods without the mesh are then reported as a
   * warning. If unspecified, such pods are an error, and a missing or too old mesh stops the
   * deployment before anything is applied.
   */
  public Istio withoutPreflight() {
    return new Istio(
        revision, version, trustDomain, controlPlane, dataPlane, restrictsEgress, true);
  }

  /** Returns the revision, or an empty result for the default one. */
  @Format(TextFormat.LABEL_VALUE) public Optional<String> revision() {
    return revision;
  }

  /** Returns the version, or an empty result for 1.10 or later. */
  @Format(TextFormat.VERSION) public Optional<String> version() {
    return version;
  }

  /** Returns the trust domain. */
  @Format(TextFormat.TRUST_DOMAIN) public String trustDomain() {
    return trustDomain;
  }

  /** Returns the namespace of the control plane. */
  @Format(TextFormat.NAMESPACE) public String controlPlane() {
    return controlPlane;
  }

  /** Returns the type of proxy that handles the traffic. */
  public DataPlane dataPlane() {
    return dataPlane;
  }

  /** Checks whether outgoing connections are restricted to the planned traffic graph. */
  public boolean restrictsEgress() {
    return restrictsEgress;
  }

  /** Returns true if deployments skip the check of the mesh. */
  public boolean skipsPreflight() {
    return skipsPreflight;
  }

  @Override
  public String kind() {
    return KIND;
  }

  /** {@inheritDoc} Sidecars and ambient pods can't communicate where TLS is strict. */
  @Override
  public String membership() {
    return dataPlane == DataPlane.AMBIENT ? KIND + "-ambient" : KIND;
  }

  @Override
  public MeshRules rules() {
    if (dataPlane == DataPlane.AMBIENT) {
      return MeshRules.builder()
          // These are the ports that the node's proxy opens inside a pod.
          .reservedPorts(15001, 15006, 15008, 15053)
          .delivery(MeshRules.Delivery.POD_ADDRESS)
          .outsiders(MeshRules.Outsiders.PORT_PERMISSIVE)
          .build();
    }
    return MeshRules.builder()
        // These are the "Ports used by Istio" of the application requirements: those of the sidecar
        // and of the processes that it starts.
        .reservedPorts(15000, 15001, 15002, 15004, 15006, 15008, 15009, 15020, 15021, 15053, 15090)
        .reservedUid(SIDECAR_UID)
        .delivery(
            IstioVersion.atLeast(version, 1, 10).orElse(true)
                ? MeshRules.Delivery.POD_ADDRESS
                : MeshRules.Delivery.LOOPBACK)
        .outsiders(MeshRules.Outsiders.PORT_PERMISSIVE)
        .build();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Istio that
        && revision.equals(that.revision)
        && version.equals(that.version)
        && trustDomain.equals(that.trustDomain)
        && controlPlane.equals(that.controlPlane)
        && dataPlane == that.dataPlane
        && restrictsEgress == that.restrictsEgress
        && skipsPreflight == that.skipsPreflight;
  }

  @Override
  public int hashCode() {
    return Objects.hash(
        revision, version, trustDomain, controlPlane, dataPlane, restrictsEgress, skipsPreflight);
  }

  /** Returns the kind and its options. */
  @Override
  public String toString() {
    StringJoiner joined = new StringJoiner(", ", KIND + "{", "}");
    revision.ifPresent(given -> joined.add("revision=" + given));
    version.ifPresent(given -> joined.add("version=" + given));
    joined.add("trustDomain=" + trustDomain);
    if (!controlPlane.equals(DEFAULT_CONTROL_PLANE)) {
      joined.add("controlPlane=" + controlPlane);
    }
    if (dataPlane != DataPlane.SIDECAR) {
      joined.add("dataPlane=" + dataPlane);
    }
    if (restrictsEgress) {
      joined.add("restricting egress");
    }
    if (skipsPreflight) {
      joined.add("without preflight");
    }
    return joined.toString();
  }

  private static Matcher parse(String version) {
    Matcher parsed = VERSION.matcher(version);
    if (!parsed.matches()) {
      throw new InvalidValueException(
          "version of Istio",
          "'" + PrintableText.of(version) + "'",
          "a version such as 1.22 or 1.22.3");
    }
    return parsed;
  }

  private static String requireText(String what, TextFormat format, String value) {
    if (value.isBlank()) {
      throw new InvalidValueException(what, "'" + PrintableText.of(value) + "'", "not blank");
    }
    return format.normalize(value);
  }
}
