package dev.slipway.it.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.testing.ApiServerExtension;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests that the next deployment continues where a release stopped, and uses its Secrets. The
 * objects are in a real API server that runs no pods.
 */
@Tag("cluster")
@Execution(ExecutionMode.SAME_THREAD)
class ReleasedStagesApiServerTest {
  @RegisterExtension static final ApiServerExtension API = new ApiServerExtension();

  private final List<HasMetadata> created = new ArrayList<>();

  @AfterEach
  void deleteObjects() {
    for (HasMetadata object : created) {
      // No controller removes the finalizers of claims.
      API.client()
          .resource(object)
          .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\":{\"finalizers\":null}}");
      API.client().resource(object).withGracePeriod(0).delete();
    }
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "SECURED")
  void listsRemainingStages(ReleasedStage stage) throws IOException {
    create(stage);

    Changes changes = KubernetesTarget.of(API.client()).diff(stage.goal());

    String phases =
        changes.steps().stream()
            .filter(step -> step.kind() == Step.Kind.MIGRATE)
            .map(Step::subject)
            .collect(Collectors.joining(", "));
    if (phases.isEmpty()) {
      assertThat(changes.toString()).contains(stage.remaining());
    } else {
      assertThat(phases).isEqualTo(stage.remaining());
    }
  }

  @Test
  void usesStoredCredentials() throws IOException {
    StoredObjects objects = create(ReleasedStage.SECURED);

    try (KubernetesDeployment kafka = KubernetesTarget.of(API.client()).attach("vault")) {
      assertThat(kafka.plan().spec()).isEqualTo(ReleasedStage.SECURED.goal());
      assertThat(kafka.clientSettingsAs("clerk", "scram").values())
          .anyMatch(value -> value.toString().contains(text(objects, "clerk", "password")))
          .contains(text(objects, "clerk", "ca.crt"));
      assertThat(kafka.clientSettingsAs("till", "client").values())
          .contains(text(objects, "till", "user.key"), text(objects, "till", "user.crt"));
    }
  }

  private static String text(StoredObjects objects, String user, String key) {
    Secret secret = objects.find(Secret.class, "vault-user-" + user).orElseThrow();
    return new String(
        Base64.getDecoder().decode(secret.getData().get(key)), StandardCharsets.UTF_8);
  }

  /** Creates the objects of a stage, without the fields that their API server assigned. */
  private StoredObjects create(ReleasedStage stage) throws IOException {
    API.client()
        .resource(
            new NamespaceBuilder()
                .withNewMetadata()
                .withName(stage.goal().name())
                .endMetadata()
                .build())
        .serverSideApply();
    createNodes();
    StoredObjects objects = stage.objects();
    for (HasMetadata object : objects.all()) {
      object.setMetadata(
          new ObjectMetaBuilder(object.getMetadata())
              .withUid(null)
              .withResourceVersion(null)
              .withDeletionTimestamp(null)
              .withDeletionGracePeriodSeconds(null)
              .withFinalizers(List.of())
              .build());
      if (object instanceof Service service && !"None".equals(service.getSpec().getClusterIP())) {
        service.getSpec().setClusterIP(null);
        service.getSpec().setClusterIPs(List.of());
      }
      if (object instanceof Pod pod) {
        // Without a Kubernetes node, the API server connects to no kubelet.
        pod.getSpec().setNodeName(null);
      }
      created.add(API.client().resource(object).fieldManager("slipway").serverSideApply());
    }
    return objects;
  }

  private void createNodes() {
    for (int node = 1; node <= 3; node++) {
      created.add(
          API.client()
              .resource(
                  new NodeBuilder()
                      .withNewMetadata()
                      .withName("node" + node)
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
}
