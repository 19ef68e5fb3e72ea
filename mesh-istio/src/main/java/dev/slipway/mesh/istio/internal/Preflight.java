package dev.slipway.mesh.istio.internal;

import static dev.slipway.kubernetes.spi.MeshFinding.error;
import static dev.slipway.kubernetes.spi.MeshFinding.warning;

import dev.slipway.core.facts.ServedKind;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.kubernetes.mesh.ObservedPod;
import dev.slipway.kubernetes.spi.MeshCode;
import dev.slipway.kubernetes.spi.MeshFinding;
import dev.slipway.mesh.istio.DataPlane;
import dev.slipway.mesh.istio.Istio;
import dev.slipway.mesh.istio.internal.version.IstioVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the observed state of a mesh before a deployment. It sends no requests. All methods are
 * pure functions.
 */
final class Preflight {
  private static final Pattern VERSION = Pattern.compile("(\\d{1,3}\\.\\d{1,3})(?:[.-].*)?");

  private static final String DEFAULT = "default";

  private final Istio mesh;
  private final IstioState observed;
  private final IstioRevisions revisions;
  private final List<MeshFinding> findings = new ArrayList<>();

  private Preflight(Istio mesh, IstioState observed) {
    this.mesh = mesh;
    this.observed = observed;
    this.revisions = new IstioRevisions(observed);
  }

  static Stream<MeshFinding> findings(Istio mesh, IstioState observed) {
    Preflight preflight = new Preflight(mesh, observed);
    List<IstioState.ControlPlane> controlPlanes =
        preflight.revisions.controlPlanes(mesh.revision());
    if (controlPlanes.isEmpty() && observed.controlPlanes().value().isPresent()) {
      preflight.reportMissingMesh();
    } else {
      controlPlanes.stream().map(IstioState.ControlPlane::version).forEach(preflight::checkVersion);
      preflight.checkInjection();
    }
    preflight.checkKinds();
    observed.namespaces().forEach(preflight::checkNamespace);
    return preflight.findings.stream();
  }

  static Stream<MeshFinding> outsideAmbient(List<ObservedPod> pods) {
    return pods.stream()
        .filter(pod -> !"enabled".equals(pod.annotations().get(IstioLabels.REDIRECTION)))
        .map(pod ->
            error(
                MeshCode.NOT_INJECTED,
                "Pod " + pod.name(),
                "its traffic is not redirected",
                "The pod is outside the ambient mesh. Istio's CNI plugin has not set the annotation "
                    + IstioLabels.REDIRECTION
                    + "=enabled.",
                "check that the plugin runs on the pod's node."
                    + " A pod without a persistent volume loses its data in a restart; if that is acceptable, restart the pod"));
  }

  private void reportMissingMesh() {
    MeshFinding finding =
        error(
            MeshCode.MESH_MISSING,
            "mesh 'istio'",
            "no control plane"
                + mesh.revision().map(this::ofRevision).orElse("")
                + " in namespace "
                + mesh.controlPlane(),
            "a running Deployment with the label app=istiod",
            "install Istio, set its namespace with "
                + Option.CONTROL_PLANE_IN
                + ", or use "
                + Option.WITHOUT_PREFLIGHT);
    boolean anotherRuns = !revisions.controlPlanes(Optional.empty()).isEmpty();
    boolean hiddenTag = mesh.revision().map(revisions::mayBeHiddenTag).orElse(false);
    findings.add(anotherRuns && hiddenTag ? finding.asWarning() : finding);
  }

  private String ofRevision(String configured) {
    String meant = revisions.meant(configured);
    return " of revision "
        + meant
        + (meant.equals(configured) ? "" : ", to which tag " + configured + " points,");
  }

  private void checkVersion(String tag) {
    Matcher form = VERSION.matcher(tag);
    String place = "control plane in namespace " + mesh.controlPlane();
    if (!form.matches()) {
      findings.add(
          warning(
              MeshCode.MESH_VERSION,
              place,
              "version '" + tag + "'",
              "a version such as 1.22.3",
              "set the version of Istio, as in " + Option.ISTIO.and(Option.VERSION.with("1.22"))));
      return;
    }
    Istio there = mesh.version(form.group(1));
    boolean same = there.rules().delivery().equals(mesh.rules().delivery());
    boolean supportsServiceAccounts =
        IstioVersion.atLeast(there.version(), 1, 25).orElse(false)
            || !IstioVersion.atLeast(mesh.version(), 1, 25).orElse(false);
    if (!same || !supportsServiceAccounts) {
      findings.add(
          error(
              MeshCode.MESH_VERSION,
              place,
              "version " + tag,
              "Istio "
                  + tag
                  + " is installed, but the version in "
                  + Option.ISTIO
                  + " is "
                  + mesh.version().orElse("not set")
                  + (same
                      ? ". The policies use serviceAccounts, which need Istio 1.25 or later."
                      : ". Before Istio 1.10, sidecars forward traffic to another address of the pod."),
              "use " + Option.ISTIO.and(Option.VERSION.with(form.group(1)))));
    } else if (mesh.dataPlane() == DataPlane.AMBIENT
        && !IstioVersion.atLeast(there.version(), 1, 24).orElse(false)) {
      findings.add(
          error(
              MeshCode.MESH_VERSION,
              place,
              "version " + tag,
              "1.24 or later, the first with a stable ambient mode",
              "upgrade Istio, or leave " + Option.AMBIENT + " out"));
    }
  }

  private void checkInjection() {
    if (mesh.dataPlane() == DataPlane.AMBIENT) {
      if (!observed.ambient()) {
        findings.add(
            error(
                MeshCode.WEBHOOK_MISSING,
                "DaemonSet " + mesh.controlPlane() + "/ztunnel",
                "missing",
                "The DaemonSet is missing. "
                    + Option.AMBIENT
                    + " needs this proxy on each Kubernetes node.",
                "install Istio with its profile ambient, or leave " + Option.AMBIENT + " out"));
      }
      return;
    }
    if (observed.injectors().value().isPresent()
        && observed.injectors().value().get().stream().noneMatch(this::matchesRevision)) {
      findings.add(
          error(
              MeshCode.WEBHOOK_MISSING,
              "mutating webhooks",
              "none labelled app=sidecar-injector"
                  + mesh.revision()
                      .map(revision -> " of revision " + revision)
                      .orElse(
                          observed.injectors().value().get().isEmpty()
                              ? ""
                              : " of revision or tag default"),
              "the webhook of Istio's sidecar injector",
              "install the sidecar injector, or use another revision"
                  + known().map(there -> "; the installed revisions are " + there).orElse("")));
    }
  }

  private boolean matchesRevision(Map<String, String> labels) {
    return mesh.revision()
        .map(revision ->
            revision.equals(labels.get(IstioLabels.REVISION))
                || revision.equals(labels.get(IstioRevisions.TAG)))
        .orElseGet(() -> isDefault(labels) || allNamespacesHaveRevision());
  }

  /**
   * Checks whether an injector handles the label {@code istio-injection}, which selects no
   * revision.
   */
  private static boolean isDefault(Map<String, String> labels) {
    return DEFAULT.equals(labels.getOrDefault(IstioLabels.REVISION, DEFAULT))
        || DEFAULT.equals(labels.get(IstioRevisions.TAG));
  }

  private boolean allNamespacesHaveRevision() {
    return !observed.namespaces().isEmpty()
        && observed.namespaces().values().stream()
            .allMatch(labels -> labels.containsKey(IstioLabels.REVISION));
  }

  private Optional<String> known() {
    Set<String> known = revisions.known();
    return known.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", known));
  }

  private void checkKinds() {
    IstioResources.neededBy(mesh)
        .collect(Collectors.groupingBy(ServedKind::kind, TreeMap::new, Collectors.toList()))
        .forEach((kind, versions) -> {
          if (versions.stream().noneMatch(observed.servedKinds()::contains)) {
            findings.add(
                error(
                    MeshCode.KIND_MISSING,
                    "API server",
                    kind + " is not served",
                    "Istio's custom resource "
                        + kind
                        + " is not installed. Slipway needs the API version "
                        + versions.stream()
                            .map(ServedKind::apiVersion)
                            .sorted()
                            .collect(Collectors.joining(" or "))
                        + ".",
                    "install Istio, or its custom resource definitions"));
          }
        });
  }

  private void checkNamespace(String name, Map<String, String> labels) {
    String place = "Namespace " + name;
    String injection = labels.getOrDefault(IstioLabels.INJECTION, "");
    String revision = labels.getOrDefault(IstioLabels.REVISION, "");
    boolean sidecars = injection.equals("enabled") || !revision.isEmpty();
    boolean ambient = IstioLabels.AMBIENT.equals(labels.get(IstioLabels.DATA_PLANE));
    if (mesh.dataPlane() == DataPlane.AMBIENT ? sidecars : ambient) {
      findings.add(
          error(
              MeshCode.JOINED_TWICE,
              place,
              ambient ? IstioLabels.DATA_PLANE + "=ambient" : "sidecars are injected",
              mesh.dataPlane() == DataPlane.AMBIENT
                  ? "The namespace is labelled for sidecar injection, but the cluster uses "
                      + Option.AMBIENT
                      + "."
                  : "The namespace has the label "
                      + IstioLabels.DATA_PLANE
                      + "=ambient, but the cluster uses sidecars.",
              ambient
                  ? "remove the label, or use " + Option.AMBIENT
                  : "leave " + Option.AMBIENT + " out"));
    } else if (mesh.dataPlane() == DataPlane.SIDECAR && injection.equals("disabled")) {
      findings.add(
          error(
              MeshCode.NAMESPACE_OUTSIDE,
              place,
              IstioLabels.INJECTION + "=disabled",
              "The label "
                  + IstioLabels.INJECTION
                  + "=disabled prevents sidecar injection for all pods of the namespace.",
              "remove the label from the namespace"));
    } else if (mesh.dataPlane() == DataPlane.SIDECAR
        && mesh.revision().isPresent()
        && joinsAnother(injection, revision, mesh.revision().get())) {
      findings.add(
          error(
              MeshCode.NAMESPACE_OUTSIDE,
              place,
              "joins " + (revision.isEmpty() ? "the default revision" : "revision " + revision),
              "The namespace is labelled for "
                  + (revision.isEmpty() ? "the default revision" : "revision " + revision)
                  + " of Istio, which overrides the cluster's revision "
                  + mesh.revision().get()
                  + ".",
              "pass the namespace's revision to "
                  + Option.REVISION
                  + ", or remove the namespace's label"));
    }
  }

  /**
   * Checks whether a namespace joins another revision. Injection without a revision selects the
   * default one.
   */
  private boolean joinsAnother(String injection, String revision, String configured) {
    String joined = injection.equals("enabled") ? IstioRevisions.DEFAULT : revision;
    return !joined.isEmpty() && !revisions.meant(joined).equals(revisions.meant(configured));
  }
}
