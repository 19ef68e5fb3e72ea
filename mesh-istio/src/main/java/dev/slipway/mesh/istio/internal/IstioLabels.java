package dev.slipway.mesh.istio.internal;

import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.mesh.istio.DataPlane;
import dev.slipway.mesh.istio.Istio;
import dev.slipway.mesh.istio.internal.version.IstioVersion;

/**
 * The labels and annotations of namespaces and pods that configure Istio. All methods are pure
 * functions.
 */
final class IstioLabels {
  static final String REVISION = "istio.io/rev";
  static final String INJECTION = "istio-injection";
  static final String DATA_PLANE = "istio.io/dataplane-mode";
  static final String AMBIENT = "ambient";
  static final String INJECT = "sidecar.istio.io/inject";
  static final String NATIVE = "sidecar.istio.io/nativeSidecar";
  static final String REDIRECTION = "ambient.istio.io/redirection";
  static final String PROXY_CONFIG = "proxy.istio.io/config";
  static final String INCLUDED_INBOUND = "traffic.sidecar.istio.io/includeInboundPorts";
  static final String EXCLUDED_INBOUND = "traffic.sidecar.istio.io/excludeInboundPorts";
  static final String SIDECAR = "istio-proxy";

  private IstioLabels() {}

  /**
   * Checks whether to request native sidecars. They are stable from Kubernetes 1.29 on. A kubelet
   * can be three minor versions older than its API server, so the API server must have 1.32 or
   * later.
   *
   * @see <a href="https://kubernetes.io/releases/version-skew-policy/">Kubernetes: version skew</a>
   */
  static boolean requestsNativeSidecars(Istio mesh, ServerVersion kubernetes) {
    return mesh.dataPlane() == DataPlane.SIDECAR && kubernetes.atLeast(1, 32);
  }

  /**
   * Checks whether sidecars start before init containers. Istio ignores the annotation {@link
   * #NATIVE} before 1.24. An unspecified version counts as a later one.
   *
   * @see <a href="https://istio.io/latest/news/releases/1.24.x/announcing-1.24/change-notes/">Istio
   *     1.24: change notes</a>
   */
  static boolean hasNativeSidecars(Istio mesh, ServerVersion kubernetes) {
    return requestsNativeSidecars(mesh, kubernetes)
        && IstioVersion.atLeast(mesh.version(), 1, 24).orElse(true);
  }
}
