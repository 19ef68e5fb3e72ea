package dev.slipway.mesh.osm.internal;

import static dev.slipway.kubernetes.spi.MeshFinding.error;
import static dev.slipway.kubernetes.spi.MeshFinding.warning;

import dev.slipway.core.facts.ServedKind;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.kubernetes.spi.MeshCode;
import dev.slipway.kubernetes.spi.MeshFinding;
import dev.slipway.mesh.osm.Distribution;
import dev.slipway.mesh.osm.LocalProxyMode;
import dev.slipway.mesh.osm.OpenServiceMesh;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks the observed state of a mesh before a deployment. It sends no requests.
 *
 * <p>All methods are pure functions.
 *
 * @see <a href="https://github.com/openservicemesh/osm/blob/v1.2.4/pkg/injector/webhook.go">OSM:
 *     which pods are injected</a>
 */
final class Preflight {
  private static final Pattern VERSION = Pattern.compile("v?(\\d{1,3})\\.(\\d{1,3})(?:[.+-].*)?");

  /** The values of the annotation that enable sidecar injection. */
  private static final Set<String> INJECTED = Set.of("enabled", "true", "yes");

  private final OpenServiceMesh mesh;
  private final OsmLabels metadata;
  private final OsmState observed;
  private final List<MeshFinding> findings = new ArrayList<>();

  private Preflight(OpenServiceMesh mesh, OsmState observed) {
    this.mesh = mesh;
    this.metadata = OsmLabels.of(mesh);
    this.observed = observed;
  }

  static Stream<MeshFinding> findings(OpenServiceMesh mesh, OsmState observed) {
    Preflight preflight = new Preflight(mesh, observed);
    if (preflight.isMeshMissing()) {
      preflight.findings.add(
          error(
              MeshCode.MESH_MISSING,
              "mesh '" + mesh.name() + "'",
              "neither a MeshConfig nor a control plane in namespace " + mesh.controlPlane(),
              "The mesh is not installed."
                  + " There is neither a MeshConfig nor a control plane in namespace "
                  + mesh.controlPlane()
                  + ".",
              "run '"
                  + preflight.metadata.command()
                  + " install', set its namespace with "
                  + Option.CONTROL_PLANE_IN
                  + ", or use "
                  + Option.WITHOUT_PREFLIGHT));
    } else {
      preflight.checkVersion();
      preflight.checkWebhook();
      preflight.checkConfig();
    }
    preflight.checkKinds();
    preflight.checkNamespaces();
    return preflight.findings.stream();
  }

  /**
   * Checks whether one of these findings is about a field that {@code managingMeshConfig()} sets.
   */
  static boolean isOfManagedField(MeshFinding finding) {
    return finding.code() == MeshCode.MESH_CONFIG;
  }

  private boolean isMeshMissing() {
    return observed.config().value().isEmpty()
        && observed.version().value().isEmpty()
        && (observed.config().isAbsent() || observed.version().isAbsent());
  }

  private void checkVersion() {
    if (mesh.distribution() != Distribution.OSM) {
      return;
    }
    observed
        .version()
        .value()
        .ifPresent(version -> {
          Matcher form = VERSION.matcher(version);
          if (!form.matches()) {
            findings.add(
                warning(
                    MeshCode.MESH_VERSION,
                    "Deployment " + mesh.controlPlane() + "/" + metadata.controller(),
                    "version '" + version + "'",
                    "Slipway can't read the version '"
                        + version
                        + "'. StatefulSets need Open Service Mesh 1.2 or later.",
                    "check that the installed version is 1.2 or later"));
          } else if (Integer.parseInt(form.group(1)) == 0
              || (Integer.parseInt(form.group(1)) == 1 && Integer.parseInt(form.group(2)) < 2)) {
            findings.add(
                error(
                    MeshCode.MESH_VERSION,
                    "Deployment " + mesh.controlPlane() + "/" + metadata.controller(),
                    "version " + version,
                    "1.2 or later, the first whose sidecars support StatefulSets",
                    "upgrade the mesh"));
          }
        });
  }

  private void checkWebhook() {
    if (!observed.injects().value().orElse(true)) {
      findings.add(
          error(
              MeshCode.WEBHOOK_MISSING,
              "mutating webhooks",
              "none that calls namespace " + mesh.controlPlane() + " for pods",
              "No webhook calls the sidecar injector of mesh '"
                  + mesh.name()
                  + "' in namespace "
                  + mesh.controlPlane()
                  + ", so pods get no sidecar.",
              "check that the mesh's sidecar injector runs, because it registers the webhook"));
    }
  }

  private void checkConfig() {
    observed
        .config()
        .value()
        .ifPresent(config -> {
          String expected = OsmLabels.written(mesh.localProxyMode());
          String mode =
              config.localProxyMode().isEmpty()
                  ? OsmLabels.written(LocalProxyMode.LOCALHOST)
                  : config.localProxyMode();
          if (!mode.equals(expected)) {
            reportConfig(
                "sidecar.localProxyMode",
                config.localProxyMode().isEmpty() ? "unspecified, so " + mode : mode,
                expected + ", the cluster's " + Option.LOCAL_PROXY_MODE);
          }
          if (config.permissive()) {
            reportConfig(
                "traffic.enablePermissiveTrafficPolicyMode",
                "true",
                "Permissive mode is on, so the mesh enforces no traffic policy. The value must be false.");
          }
          if (config.egress()) {
            reportConfig(
                "traffic.enableEgress",
                "true",
                "Egress is on, so pods reach addresses unknown to the mesh without mTLS. The value must be false.");
          }
        });
  }

  private void reportConfig(String field, String value, String expectation) {
    findings.add(
        error(
            MeshCode.MESH_CONFIG,
            "MeshConfig " + mesh.controlPlane() + "/" + metadata.meshConfig() + ".spec." + field,
            value,
            expectation,
            changeMeshConfig()));
  }

  private void checkKinds() {
    for (ServedKind kind : OsmResources.all().toList()) {
      if (!observed.servedKinds().contains(kind)) {
        findings.add(
            error(
                MeshCode.KIND_MISSING,
                "API server",
                kind + " is not served",
                "The mesh's custom resource " + kind + " is not installed.",
                "install the mesh, or its custom resource definitions"));
      }
    }
  }

  private void checkNamespaces() {
    observed
        .namespaces()
        .forEach((name, marked) -> {
          String watching = marked.labels().getOrDefault(metadata.monitoredBy(), "no mesh");
          String place = "Namespace " + name;
          String add = "run '" + metadata.command() + " namespace add " + name + "'";
          if (!watching.equals(mesh.name())) {
            findings.add(
                error(
                    MeshCode.NAMESPACE_OUTSIDE,
                    place,
                    "monitored by " + watching,
                    "label " + metadata.monitoredBy() + "=" + mesh.name(),
                    add));
          } else if (neverInjected().contains(name)) {
            findings.add(
                error(
                    MeshCode.NAMESPACE_OUTSIDE,
                    place,
                    "sidecars are never injected",
                    "The mesh never injects sidecars into pods of this namespace.",
                    "choose another namespace"));
          } else if (ignoring(marked.labels()).isPresent()) {
            findings.add(
                error(
                    MeshCode.NAMESPACE_OUTSIDE,
                    place,
                    "label " + ignoring(marked.labels()).get(),
                    "The mesh ignores this namespace because of the label "
                        + ignoring(marked.labels()).get()
                        + ".",
                    "remove the label"));
          } else if (!INJECTED.contains(
              marked
                  .annotations()
                  .getOrDefault(metadata.injection(), "disabled")
                  .toLowerCase(Locale.ROOT))) {
            findings.add(
                error(
                    MeshCode.NAMESPACE_OUTSIDE,
                    place,
                    "no sidecars are injected",
                    "annotation " + metadata.injection() + "=enabled",
                    add));
          }
          if (marked.annotations().getOrDefault(metadata.metrics(), "").equals("enabled")) {
            findings.add(
                warning(
                    MeshCode.METRICS_ANNOTATION,
                    place,
                    "annotation " + metadata.metrics() + "=enabled",
                    "The namespace has the annotation "
                        + metadata.metrics()
                        + "=enabled, so the mesh overwrites prometheus.io/port and prometheus.io/path of every pod.",
                    "configure scrapers to find the metrics by Service, not by annotation"));
          }
        });
  }

  private Set<String> neverInjected() {
    return new TreeSet<>(List.of("kube-public", "kube-system", mesh.controlPlane()));
  }

  /** Returns the label that makes the webhook ignore a namespace, whatever its value. */
  private Optional<String> ignoring(Map<String, String> labels) {
    return Stream.of(metadata.ignored(), "control-plane")
        .filter(labels::containsKey)
        .map(label -> label + "=" + labels.get(label))
        .findFirst();
  }

  private static String changeMeshConfig() {
    return "change this field of the MeshConfig, or let Slipway change it with "
        + Option.MANAGING_MESH_CONFIG
        + "; this affects the whole mesh";
  }
}
