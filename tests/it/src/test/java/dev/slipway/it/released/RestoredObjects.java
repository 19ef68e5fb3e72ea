package dev.slipway.it.released;

import com.fasterxml.jackson.databind.JsonNode;
import dev.slipway.kubernetes.internal.call.session.FieldManagers;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.call.write.Request;
import dev.slipway.kubernetes.internal.call.write.WriteAdmission;
import dev.slipway.testing.ApiServerExtension;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Creates stored objects and three Kubernetes nodes in an API server, for one test. */
final class RestoredObjects implements AfterEachCallback {
  /** The name of the lock that a test needs, since Kubernetes nodes have no namespace. */
  static final String NODES = "nodes of the API server";

  private final ApiServerExtension server;
  private final List<HasMetadata> created = new ArrayList<>();

  RestoredObjects(ApiServerExtension server) {
    this.server = server;
  }

  /** Creates the objects, without the fields that their API server assigned. */
  void create(StoredObjects objects) {
    server
        .client()
        .resource(
            new NamespaceBuilder()
                .withNewMetadata()
                .withName(objects.all().get(0).getMetadata().getNamespace())
                .endMetadata()
                .build())
        .serverSideApply();
    createNodes();
    objects
        .all()
        .forEach(object -> create(server.client().getKubernetesSerialization().clone(object)));
  }

  private void create(HasMetadata object) {
    object.setMetadata(
        new ObjectMetaBuilder(object.getMetadata())
            .withUid(null)
            .withResourceVersion(null)
            .withDeletionTimestamp(null)
            .withDeletionGracePeriodSeconds(null)
            .withFinalizers(List.of())
            .build());
    if (object instanceof Pod pod) {
      // Without a Kubernetes node, the API server connects to no kubelet.
      pod.getSpec().setNodeName(null);
      // A deployment would replace such a pod if its spread is required.
      pod.getSpec().setTopologySpreadConstraints(List.of());
    }
    if (object.getMetadata().getManagedFields().isEmpty()) {
      if (object instanceof Service service && !"None".equals(service.getSpec().getClusterIP())) {
        service.getSpec().setClusterIP(null);
        service.getSpec().setClusterIPs(List.of());
      }
      if (object instanceof Pod pod) {
        // An API server ignores the status here, but refuses fields of a later version.
        pod.setStatus(null);
      }
      created.add(server.client().resource(object).fieldManager("slipway").serverSideApply());
      return;
    }
    // A rollback of a takeover reads the field managers, and restores Services with their
    // addresses.
    created.add(server.client().resource(object).create());
    // The creator of an object becomes the manager of all its fields.
    String namespace = object.getMetadata().getNamespace();
    WriteAdmission admission =
        WriteAdmission.withoutLease("any", namespace)
            .under(() -> {}, Request.of("any", namespace, "a test"));
    FieldManagers.restore(new KubernetesWriter(server.client(), admission), object);
    JsonNode status =
        server
            .client()
            .getKubernetesSerialization()
            .convertValue(object, JsonNode.class)
            .path("status");
    if (!status.isEmpty()
        && (object instanceof Pod
            || object instanceof PersistentVolumeClaim
            || object instanceof GenericKubernetesResource)) {
      server
          .client()
          .resource(object)
          .subresource("status")
          .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\":" + status + "}");
    }
  }

  private void createNodes() {
    for (int node = 1; node <= 3; node++) {
      created.add(
          server
              .client()
              .resource(
                  new NodeBuilder()
                      .withNewMetadata()
                      .withName("node" + node)
                      .addToLabels("topology.kubernetes.io/zone", "zone-" + node)
                      .endMetadata()
                      .withNewStatus()
                      .addNewCondition()
                      .withType("Ready")
                      .withStatus("True")
                      .endCondition()
                      .addNewAddress("192.0.2." + node, "InternalIP")
                      .endStatus()
                      .build())
              .create());
    }
  }

  @Override
  public void afterEach(ExtensionContext context) {
    for (HasMetadata object : created) {
      if (server.client().resource(object).get() != null) {
        // No controller removes the finalizers of claims.
        server
            .client()
            .resource(object)
            .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\":{\"finalizers\":null}}");
        server.client().resource(object).withGracePeriod(0).delete();
      }
    }
  }
}
