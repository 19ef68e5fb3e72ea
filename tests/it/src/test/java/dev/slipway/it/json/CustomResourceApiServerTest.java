package dev.slipway.it.json;

import static dev.slipway.it.json.SpecDocuments.FABRIC8;
import static dev.slipway.it.json.SpecDocuments.JSON;
import static dev.slipway.it.json.SpecDocuments.inManual;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.json.MalformedSpecException;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.testing.ApiServerExtension;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the custom resource of the manual. */
@Tag("api-server")
class CustomResourceApiServerTest {
  @RegisterExtension static final ApiServerExtension SERVER = new ApiServerExtension();

  /** A custom resource whose property {@code spec} is a specification. */
  @Group("manual.example.com")
  @Version("v1")
  public static final class KafkaCluster extends CustomResource<ClusterSpec, Void>
      implements Namespaced {
    private static final long serialVersionUID = 1L;
  }

  @BeforeAll
  static void installDefinition() {
    var definition =
        SERVER
            .client()
            .resource(
                FABRIC8.unmarshal(
                    inManual("custom-resource.md", "yaml", "CustomResourceDefinition"),
                    CustomResourceDefinition.class));
    definition.create();
    definition.waitUntilCondition(
        stored ->
            stored.getStatus().getConditions() != null
                && stored.getStatus().getConditions().stream()
                    .anyMatch(condition ->
                        condition.getType().equals("Established")
                            && condition.getStatus().equals("True")),
        5,
        TimeUnit.MINUTES);
  }

  @Test
  void appliesListsEditsAndWatchesSpecifications() throws Exception {
    var clusters =
        SERVER
            .client()
            .resources(KafkaCluster.class)
            .inNamespace(createNamespace("typed-resources"));
    List<ClusterSpec> specs = SpecDocuments.all().stream().map(JSON::read).toList();
    for (int i = 0; i < specs.size(); i++) {
      KafkaCluster cluster = new KafkaCluster();
      cluster.getMetadata().setName("cluster-" + i);
      cluster.setSpec(specs.get(i));
      KafkaCluster stored = clusters.resource(cluster).serverSideApply();

      assertThat(clusters.resource(stored).update().getMetadata().getGeneration()).isEqualTo(1);
    }
    assertThat(clusters.list().getItems())
        .map(KafkaCluster::getSpec)
        .containsExactlyInAnyOrderElementsOf(specs);

    ClusterSpec changed = SpecDocuments.withEmptyValues();
    var watched =
        clusters
            .withName("cluster-0")
            .informOnCondition(all -> all.get(0).getMetadata().getGeneration() == 2);
    clusters
        .withName("cluster-0")
        .edit(cluster -> {
          cluster.setSpec(changed);
          return cluster;
        });

    assertThat(watched.get(5, TimeUnit.MINUTES))
        .map(KafkaCluster::getSpec)
        .containsExactly(changed);
    assertThat(
            SERVER
                .client()
                .raw(
                    "/apis/manual.example.com/v1/namespaces/typed-resources/kafkaclusters/cluster-0"))
        .contains("hunter2");
  }

  @Test
  void isolatesInvalidResourceOnlyIfItIsConvertedLater() {
    String namespace = createNamespace("invalid-resources");
    var untyped =
        SERVER
            .client()
            .genericKubernetesResources(
                ResourceDefinitionContext.fromResourceType(KafkaCluster.class))
            .inNamespace(namespace);
    for (String brokers : List.of("3", "three")) {
      untyped
          .resource(
              FABRIC8.unmarshal(
                  """
                  apiVersion: manual.example.com/v1
                  kind: KafkaCluster
                  metadata: {name: with-%s}
                  spec:
                    quorum: {kind: combined-kraft}
                    kafka: {brokers: %s, settings: {num.io.threads: 16}, resources: {cpu: 0.5}}
                  """
                      .formatted(brokers, brokers),
                  GenericKubernetesResource.class))
          .create();
    }
    String error = "$.spec.kafka.brokers: \"three\" (expected: a whole number)";

    assertThatThrownBy(
            () -> SERVER.client().resources(KafkaCluster.class).inNamespace(namespace).list())
        .hasStackTraceContaining(error);
    List<GenericKubernetesResource> stored = untyped.list().getItems();
    assertThat(convert(stored.get(0)).kafka().settings()).containsEntry("num.io.threads", "16");
    assertThatThrownBy(() -> convert(stored.get(1)))
        .isInstanceOf(MalformedSpecException.class)
        .hasMessage(error);
  }

  private static ClusterSpec convert(GenericKubernetesResource resource) {
    return FABRIC8.convertValue(resource.get("spec"), ClusterSpec.class);
  }

  private static String createNamespace(String name) {
    SERVER
        .client()
        .resource(new NamespaceBuilder().withNewMetadata().withName(name).endMetadata().build())
        .create();
    return name;
  }
}
