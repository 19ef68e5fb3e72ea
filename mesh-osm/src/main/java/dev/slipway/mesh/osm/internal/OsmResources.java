package dev.slipway.mesh.osm.internal;

import dev.slipway.core.facts.ServedKind;
import dev.slipway.kubernetes.internal.render.library.UnstableVersions;
import dev.slipway.mesh.osm.OpenServiceMesh;
import dev.slipway.mesh.osm.internal.smi.SmiTcpRoute;
import dev.slipway.mesh.osm.internal.smi.TrafficTarget;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.stream.Stream;

/** The kinds of the objects that every cluster in the mesh has. */
final class OsmResources {
  private OsmResources() {}

  static Stream<ServedKind> all() {
    return Stream.of(SmiTcpRoute.class, TrafficTarget.class)
        .map(kind -> new ServedKind(HasMetadata.getApiVersion(kind), HasMetadata.getKind(kind)));
  }

  /**
   * Avoids fabric8's warnings about these kinds, Egress and the MeshConfig, which have no stable
   * version.
   */
  static void acceptAlphaVersions() {
    Stream.of(SmiTcpRoute.class, TrafficTarget.class)
        .forEach(kind ->
            UnstableVersions.accept(HasMetadata.getPlural(kind), HasMetadata.getVersion(kind)));
    UnstableVersions.accept("egresses", EgressPolicies.VERSION);
    Stream.of(OpenServiceMesh.OSM, OpenServiceMesh.FSM)
        .forEach(
            mesh -> UnstableVersions.accept("meshconfigs", OsmLabels.of(mesh).configVersion()));
  }
}
