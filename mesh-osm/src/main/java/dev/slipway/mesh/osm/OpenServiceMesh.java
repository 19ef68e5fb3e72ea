package dev.slipway.mesh.osm;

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
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * The options for Open Service Mesh 1.2.
 *
 * <p>The traffic between pods uses mutual TLS, and the sidecar of a server refuses every
 * ServiceAccount that no policy allows. This applies only if {@code
 * enablePermissiveTrafficPolicyMode} and {@code enableEgress} are false in the MeshConfig. Both are
 * true in a new installation, where no policy has an effect. Slipway checks the MeshConfig, and
 * changes it only with {@link #managingMeshConfig()}.
 *
 * <p>Clients outside the mesh can't connect to a port that a sidecar protects. So ports for
 * external clients are excluded from the mesh, and have neither mutual TLS nor policies.
 *
 * <p>A node can start before its sidecar, and retries its connections until the sidecar runs. The
 * sidecar exits as soon as its pod is deleted, so Slipway stops a broker before it deletes the pod.
 * If the caller is killed in between, Kubernetes replaces the pod 15 seconds after its grace
 * period. Stopping the broker needs {@code patch} of pods. If an admission policy refuses the
 * patch, Slipway warns and deletes the pod at once. After an eviction, the sidecar ends first, and
 * the broker still closes its logs within its grace period.
 *
 * <p>Objects are immutable: each option returns a copy.
 *
 * <p>The rules are based on the source code of v1.2.4, the last release (the project is archived).
 *
 * @see <a href="https://github.com/openservicemesh/osm/tree/v1.2.4">Open Service Mesh v1.2.4</a>
 */
@CheckReturnValue
@JsonAutoDetect(
    fieldVisibility = JsonAutoDetect.Visibility.NONE,
    getterVisibility = JsonAutoDetect.Visibility.NONE,
    isGetterVisibility = JsonAutoDetect.Visibility.NONE)
public final class OpenServiceMesh implements MeshSpec {
  /** The name of this kind of mesh. */
  public static final String KIND = "osm";

  /** The default name of the mesh, which {@code osm install} uses. */
  public static final String DEFAULT_NAME = "osm";

  /** The default namespace of the control plane, which {@code osm install} uses. */
  public static final String DEFAULT_CONTROL_PLANE = "osm-system";

  /** The default name of Flomesh Service Mesh, which {@code fsm install} uses. */
  public static final String DEFAULT_SUCCESSOR_NAME = "fsm";

  /**
   * The default namespace of the control plane of Flomesh Service Mesh, which {@code fsm install}
   * uses.
   */
  public static final String DEFAULT_SUCCESSOR_CONTROL_PLANE = "fsm-system";

  /** Open Service Mesh with default options. */
  public static final OpenServiceMesh OSM =
      of(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), false, false);

  /**
   * Flomesh Service Mesh with default options. It has weaker guarantees, see {@link
   * Distribution#FSM}; the plan reports this too ({@code PLAN-066}).
   */
  public static final OpenServiceMesh FSM =
      of(
          Optional.of(Distribution.FSM),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          false,
          false);

  // The port of the DNS proxy of Flomesh Service Mesh.
  private static final int SUCCESSOR_DNS_PORT = 15053;
  private static final int SIDECAR_UID = 1500;
  // The excluded ports are one iptables rule with the module multiport, which supports 15 ports.
  private static final int MAX_EXCLUDED_PORTS = 15;

  @JsonProperty("distribution")
  private final Distribution distribution;

  @JsonProperty("name")
  private final String name;

  @JsonProperty("controlPlane")
  private final String controlPlane;

  @JsonProperty("localProxyMode")
  private final LocalProxyMode localProxyMode;

  @JsonProperty("managesMeshConfig")
  private final boolean managesMeshConfig;

  @JsonProperty("skipsPreflight")
  private final boolean skipsPreflight;

  private OpenServiceMesh(
      Distribution distribution,
      String name,
      String controlPlane,
      LocalProxyMode localProxyMode,
      boolean managesMeshConfig,
      boolean skipsPreflight) {
    this.distribution = distribution;
    this.name = requireText("mesh name", TextFormat.LABEL_VALUE, name);
    this.controlPlane =
        requireText("namespace of the control plane", TextFormat.NAMESPACE, controlPlane);
    this.localProxyMode = localProxyMode;
    this.managesMeshConfig = managesMeshConfig;
    this.skipsPreflight = skipsPreflight;
  }

  @JsonCreator
  static OpenServiceMesh of(
      @JsonProperty("distribution") Optional<Distribution> distribution,
      @JsonProperty("name") Optional<String> name,
      @JsonProperty("controlPlane") Optional<String> controlPlane,
      @JsonProperty("localProxyMode") Optional<LocalProxyMode> localProxyMode,
      @JsonProperty("managesMeshConfig") boolean managesMeshConfig,
      @JsonProperty("skipsPreflight") boolean skipsPreflight) {
    boolean successor = distribution.orElse(Distribution.OSM) == Distribution.FSM;
    return new OpenServiceMesh(
        distribution.orElse(Distribution.OSM),
        name.orElse(successor ? DEFAULT_SUCCESSOR_NAME : DEFAULT_NAME),
        controlPlane.orElse(successor ? DEFAULT_SUCCESSOR_CONTROL_PLANE : DEFAULT_CONTROL_PLANE),
        localProxyMode.orElse(LocalProxyMode.POD_IP),
        managesMeshConfig,
        skipsPreflight);
  }

  /**
   * Sets the name of the mesh. If unspecified, {@value #DEFAULT_NAME}.
   *
   * @throws IllegalArgumentException if the value is blank
   */
  public OpenServiceMesh named(String name) {
    return new OpenServiceMesh(
        distribution, name, controlPlane, localProxyMode, managesMeshConfig, skipsPreflight);
  }

  /**
   * Sets the namespace of the control plane and its MeshConfig. If unspecified, {@value
   * #DEFAULT_CONTROL_PLANE}.
   *
   * @throws IllegalArgumentException if the value is blank
   */
  public OpenServiceMesh controlPlaneIn(String namespace) {
    return new OpenServiceMesh(
        distribution, name, namespace, localProxyMode, managesMeshConfig, skipsPreflight);
  }

  /**
   * Sets the expected mode of the mesh for incoming traffic. If unspecified, {@link
   * LocalProxyMode#POD_IP}.
   *
   * <p>With {@link LocalProxyMode#LOCALHOST}, ZooKeeper servers listen at all addresses ({@code
   * quorumListenOnAllIPs=true}).
   */
  public OpenServiceMesh localProxyMode(LocalProxyMode mode) {
    return new OpenServiceMesh(
        distribution, name, controlPlane, mode, managesMeshConfig, skipsPreflight);
  }

  /**
   * Allows Slipway to change the MeshConfig if necessary. If unspecified, it is only checked. This
   * needs the permission to patch the MeshConfig, and affects all applications in the mesh.
   *
   * <p>Slipway changes the MeshConfig once all other checks have passed, and never changes its list
   * of excluded ports. Restart all pods after a change of {@code localProxyMode} or of excluded
   * ports, because the mesh reads both when it injects a sidecar.
   */
  public OpenServiceMesh managingMeshConfig() {
    return new OpenServiceMesh(
        distribution, name, controlPlane, localProxyMode, true, skipsPreflight);
  }

  /**
   * Skips the check of the mesh before the deployment. Pods without a sidecar are then reported as
   * a warning. If unspecified, such pods are an error, and a missing or differently configured mesh
   * stops the deployment before anything is applied.
   */
  public OpenServiceMesh withoutPreflight() {
    return new OpenServiceMesh(
        distribution, name, controlPlane, localProxyMode, managesMeshConfig, true);
  }

  /** Returns the distribution of the mesh. */
  public Distribution distribution() {
    return distribution;
  }

  /** Returns the name of the mesh. */
  @Format(TextFormat.LABEL_VALUE) public String name() {
    return name;
  }

  /** Returns the namespace of the control plane. */
  @Format(TextFormat.NAMESPACE) public String controlPlane() {
    return controlPlane;
  }

  /** Returns the address of a pod to which the mesh delivers. */
  public LocalProxyMode localProxyMode() {
    return localProxyMode;
  }

  /** Checks whether Slipway may change the MeshConfig. */
  public boolean managesMeshConfig() {
    return managesMeshConfig;
  }

  /** Returns true if deployments skip the check of the mesh. */
  public boolean skipsPreflight() {
    return skipsPreflight;
  }

  @Override
  public String kind() {
    return KIND;
  }

  /** {@inheritDoc} Each mesh has its own certificates. */
  @Override
  public String membership() {
    return name.equals(DEFAULT_NAME) ? KIND : KIND + "-" + name;
  }

  @Override
  public boolean sidecarEndsWithPod() {
    return true;
  }

  @Override
  public MeshRules rules() {
    // pkg/constants/constants.go: Envoy's admin, outbound, inbound and Prometheus ports, then those
    // to which probes are rewritten (liveness, readiness, startup, TCP).
    MeshRules.Builder rules =
        MeshRules.builder().reservedPorts(15000, 15001, 15003, 15010, 15901, 15902, 15903, 15904);
    if (distribution == Distribution.FSM) {
      rules.reservedPorts(SUCCESSOR_DNS_PORT);
    }
    return rules
        .reservedUid(SIDECAR_UID)
        .delivery(
            localProxyMode == LocalProxyMode.POD_IP
                ? MeshRules.Delivery.POD_ADDRESS
                : MeshRules.Delivery.LOOPBACK)
        .outsiders(MeshRules.Outsiders.PORT_EXCLUDED)
        .mostExcludedPorts(MAX_EXCLUDED_PORTS)
        // An identity has the format <name>.<namespace>.<trust domain> and is split at dots.
        .dotInIdentityAllowed(false)
        .authorizesOnServer(distribution == Distribution.OSM)
        .build();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof OpenServiceMesh that
        && distribution == that.distribution
        && name.equals(that.name)
        && controlPlane.equals(that.controlPlane)
        && localProxyMode == that.localProxyMode
        && managesMeshConfig == that.managesMeshConfig
        && skipsPreflight == that.skipsPreflight;
  }

  @Override
  public int hashCode() {
    return Objects.hash(
        distribution, name, controlPlane, localProxyMode, managesMeshConfig, skipsPreflight);
  }

  /** Returns the kind and its options. */
  @Override
  public String toString() {
    StringJoiner joined = new StringJoiner(", ", KIND + "{", "}");
    if (distribution != Distribution.OSM) {
      joined.add("distribution=" + distribution);
    }
    joined.add("name=" + name);
    joined.add("controlPlane=" + controlPlane);
    joined.add("localProxyMode=" + localProxyMode);
    if (managesMeshConfig) {
      joined.add("managing the MeshConfig");
    }
    if (skipsPreflight) {
      joined.add("without preflight");
    }
    return joined.toString();
  }

  private static String requireText(String what, TextFormat format, String value) {
    if (value.isBlank()) {
      throw new InvalidValueException(what, "'" + PrintableText.of(value) + "'", "not blank");
    }
    return format.normalize(value);
  }
}
