package dev.slipway.mesh.istio.internal;

import dev.slipway.core.facts.ServedKind;
import dev.slipway.core.plan.MeshPlan;
import dev.slipway.mesh.istio.Istio;
import dev.slipway.mesh.istio.internal.version.IstioVersion;
import io.fabric8.istio.api.api.networking.v1alpha3.ServiceEntry;
import io.fabric8.istio.api.api.networking.v1alpha3.Sidecar;
import io.fabric8.istio.api.api.security.v1beta1.AuthorizationPolicy;
import io.fabric8.istio.api.api.security.v1beta1.PeerAuthentication;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Creates Istio's objects in the API version that the cluster serves. Their content is the same in
 * all versions.
 *
 * @see <a href="https://istio.io/latest/news/releases/1.22.x/announcing-1.22/change-notes/">Istio
 *     1.22: v1 of the APIs</a>
 */
final class IstioResources {
  static final String PEER_AUTHENTICATION = "PeerAuthentication";
  static final String AUTHORIZATION_POLICY = "AuthorizationPolicy";
  static final String SIDECAR = "Sidecar";

  static final String SERVICE_ENTRY = "ServiceEntry";
  static final String SECURITY = "security.istio.io/";
  static final String NETWORKING = "networking.istio.io/";
  private static final String STABLE = "v1";
  private static final String BETA = "v1beta1";

  private final Istio mesh;
  private final MeshPlan plan;

  IstioResources(Istio mesh, MeshPlan plan) {
    this.mesh = mesh;
    this.plan = plan;
  }

  /** Returns all kinds that can be rendered, in every version. */
  static Stream<ServedKind> all() {
    return Stream.of(PEER_AUTHENTICATION, AUTHORIZATION_POLICY, SIDECAR, SERVICE_ENTRY)
        .flatMap(kind ->
            Stream.of(STABLE, BETA)
                .map(version ->
                    new ServedKind(
                        (Set.of(SIDECAR, SERVICE_ENTRY).contains(kind) ? NETWORKING : SECURITY)
                            + version,
                        kind)));
  }

  /** Returns the kinds that every cluster in this mesh needs, in every version. */
  static Stream<ServedKind> neededBy(Istio mesh) {
    return all()
        .filter(kind -> !kind.kind().equals(SERVICE_ENTRY))
        .filter(kind -> mesh.restrictsEgress() || !kind.kind().equals(SIDECAR));
  }

  HasMetadata peerAuthentication(ObjectMeta metadata, PeerAuthentication spec) {
    if (isStable(SECURITY, PEER_AUTHENTICATION)) {
      return new io.fabric8.istio.api.security.v1.PeerAuthenticationBuilder()
          .withMetadata(metadata)
          .withSpec(spec)
          .build();
    }
    return new io.fabric8.istio.api.security.v1beta1.PeerAuthenticationBuilder()
        .withMetadata(metadata)
        .withSpec(spec)
        .build();
  }

  HasMetadata authorizationPolicy(ObjectMeta metadata, AuthorizationPolicy spec) {
    if (isStable(SECURITY, AUTHORIZATION_POLICY)) {
      return new io.fabric8.istio.api.security.v1.AuthorizationPolicyBuilder()
          .withMetadata(metadata)
          .withSpec(spec)
          .build();
    }
    return new io.fabric8.istio.api.security.v1beta1.AuthorizationPolicyBuilder()
        .withMetadata(metadata)
        .withSpec(spec)
        .build();
  }

  HasMetadata sidecar(ObjectMeta metadata, Sidecar spec) {
    if (isStable(NETWORKING, SIDECAR)) {
      return new io.fabric8.istio.api.networking.v1.SidecarBuilder()
          .withMetadata(metadata)
          .withSpec(spec)
          .build();
    }
    return new io.fabric8.istio.api.networking.v1beta1.SidecarBuilder()
        .withMetadata(metadata)
        .withSpec(spec)
        .build();
  }

  HasMetadata serviceEntry(ObjectMeta metadata, ServiceEntry spec) {
    if (isStable(NETWORKING, SERVICE_ENTRY)) {
      return new io.fabric8.istio.api.networking.v1.ServiceEntryBuilder()
          .withMetadata(metadata)
          .withSpec(spec)
          .build();
    }
    return new io.fabric8.istio.api.networking.v1beta1.ServiceEntryBuilder()
        .withMetadata(metadata)
        .withSpec(spec)
        .build();
  }

  /**
   * Checks whether to use the stable version. It depends on the kinds that the cluster serves or,
   * if these are unknown, on the specified version of Istio.
   */
  private boolean isStable(String group, String kind) {
    if (!plan.servedKinds().isEmpty()) {
      return !plan.lacks(new ServedKind(group + STABLE, kind));
    }
    return IstioVersion.atLeast(mesh.version(), 1, 22).orElse(true);
  }
}
