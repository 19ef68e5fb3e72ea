package dev.slipway.it.released;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.slipway.bitnami.BitnamiRelease;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.NamespacesSpec;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.ManagedCluster;
import dev.slipway.kubernetes.internal.render.OwnerObject;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.manifest.Labels;
import dev.slipway.strimzi.StrimziTarget;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.StrimziDefinitions;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Tests that no call uses a stored state that was copied to another name or namespace. */
@Tag("api-server")
class CopiedStateApiServerTest {
  @RegisterExtension static final ApiServerExtension API = new ApiServerExtension();

  /** The method and the path of each request that can change an object. */
  private final List<String> writes = new CopyOnWriteArrayList<>();

  private final KubernetesClient client =
      new KubernetesClientBuilder()
          .withConfig(API.client().getConfiguration())
          .withHttpClientBuilderConsumer(
              http -> http.addOrReplaceInterceptor("writes", new WriteRecorder()))
          .build();
  private final KubernetesTarget target = KubernetesTarget.of(client);

  @AfterEach
  void closeClient() {
    client.close();
  }

  @Test
  void refusesCopyInAnotherNamespace() throws IOException {
    ClusterSpec original = cluster("copied").kraft().kafka(1).build();
    ClusterSpec copy = in(NamespacesSpec.single("copied-scratch"), original);
    apply(original).forEach(object -> create(object, "copied-scratch"));

    assertAllCallsFail(copy, "copied/copied-slipway");
    assertThat(target.clusters())
        .filteredOn(cluster -> cluster.name().equals("copied"))
        .extracting(ManagedCluster::namespace)
        .containsExactly("copied");
    assertThat(target.clusters("copied-scratch")).isEmpty();
    assertThat(target.status("copied", "copied").nodes()).isNotEmpty();
    String documented = Files.readString(Path.of("../../docs/copied-cluster.md"));
    assertThatThrownBy(() -> target.attach("copied", "copied-scratch"))
        .message()
        .satisfies(message ->
            assertThat(documented)
                .contains(
                    message
                        .replace("copied-scratch/", "scratch/")
                        .replaceAll("copied(?=[-/'])", "orders")));
  }

  @Test
  void refusesRenamedCopyBesideOriginal() {
    ClusterSpec original = cluster("named").zookeeper(1).kafka(1).build();
    ConfigMap state = state(apply(original), "named");
    state.getMetadata().setName(OwnerObject.name("named-copy"));
    state.getMetadata().getLabels().put(Labels.CLUSTER, "named-copy");
    state.getMetadata().getLabels().put(InternalLabels.INSTANCE, "named-copy");
    create(state, "named");

    assertAllCallsFail(renamed("named-copy", original), "named/named-slipway");
    assertThat(target.clusters("named")).extracting(ManagedCluster::name).containsExactly("named");
  }

  /** A deployment finds its objects by their label, so it treats this copy as a foreign object. */
  @Test
  void refusesRenamedCopyWithLabelsOfOriginal() {
    ClusterSpec original = cluster("labelled").zookeeper(1).kafka(1).build();
    ConfigMap state = state(apply(original), "labelled");
    state.getMetadata().setName(OwnerObject.name("labelled-copy"));
    create(state, "labelled");

    assertCallsByNameFail(
        "labelled-copy",
        "labelled",
        "ConfigMap labelled/labelled-copy-slipway is a copy of labelled/labelled-slipway");
    assertFails(
        "labelled/labelled-copy-slipway",
        () -> target.forceConflicts().deploy(renamed("labelled-copy", original)));
    assertThat(target.clusters("labelled"))
        .extracting(ManagedCluster::name)
        .containsExactly("labelled");
  }

  @Test
  void refusesCopyThatSharesNamespaceOfZooKeeper() {
    ClusterSpec original =
        in(
            NamespacesSpec.of("split-zookeeper", "split-kafka"),
            cluster("split").zookeeper(1).kafka(1).build());
    apply(original).stream()
        .filter(object -> object.getMetadata().getNamespace().equals("split-kafka"))
        .forEach(object -> create(object, "split-scratch"));

    assertAllCallsFail(
        in(NamespacesSpec.of("split-zookeeper", "split-scratch"), original),
        "split-kafka/split-slipway");
    try (KubernetesDeployment attached = target.attach("split", "split-kafka")) {
      assertThat(attached.plan().spec()).isEqualTo(original);
    }
  }

  @Test
  void refusesCopyInNamespaceOfZooKeeper() {
    ClusterSpec original =
        in(
            NamespacesSpec.of("beside-zookeeper", "beside-kafka"),
            cluster("beside").zookeeper(1).kafka(1).build());
    create(state(apply(original), "beside"), "beside-zookeeper");

    assertAllCallsFail(
        in(NamespacesSpec.single("beside-zookeeper"), original), "beside-kafka/beside-slipway");
    assertThat(target.clusters())
        .extracting(ManagedCluster::name, ManagedCluster::namespace)
        .contains(tuple("beside", "beside-kafka"))
        .doesNotContain(tuple("beside", "beside-zookeeper"));
  }

  @Test
  void refusesCopyWithAdaptedSpecificationAndOriginalPlan() {
    ClusterSpec original = cluster("adapted").kraft().kafka(1).build();
    ClusterSpec adapted = in(NamespacesSpec.single("adapted-scratch"), original);
    ConfigMap state = state(apply(original), "adapted");
    state.getData().put(OwnerObject.SPEC, SpecJson.create().write(adapted));
    create(state, "adapted-scratch");

    assertFails(
        "ConfigMap adapted-scratch/adapted-slipway is a copy of adapted/adapted-slipway",
        () -> target.attach("adapted", "adapted-scratch"));
  }

  @Test
  void refusesCallsOfOpenDeploymentWhoseStateIsReplaced() {
    ClusterSpec source = cluster("replaced").kraft().kafka(1).build();
    ConfigMap state = state(apply(source), "replaced");
    apply(in(NamespacesSpec.single("replaced-other"), source));
    String message =
        "ConfigMap replaced-other/replaced-slipway is a copy of replaced/replaced-slipway";

    try (KubernetesDeployment open = target.attach("replaced", "replaced-other")) {
      API.client().configMaps().inNamespace("replaced-other").withName("replaced-slipway").delete();
      create(state, "replaced-other");

      assertFails(message, open::rebalance);
      assertFails(message, open::recoverPartitions);
      assertFails(message, open::renewCertificates);
      assertReadFails(message, open::verify);
      assertReadFails(message, open::diagnose);
      assertReadFails(message, open::nodes);
      assertReadFails(message, open::deletion);
      assertReadFails(message, open::deletionWithVolumes);
      assertFailsUnderLease(message, "replaced-other", open::delete);
      assertFailsUnderLease(message, "replaced-other", open::deleteWithVolumes);
    }
  }

  @Test
  void refusesCopyOfUnfinishedTakeover() throws IOException {
    create(
        StoredObjects.of(Release.THIRD, "takeover-replaced")
            .find(ConfigMap.class, "shop-kafka-takeover")
            .orElseThrow(),
        "taken-over-scratch");
    ClusterSpec spec =
        SpecJson.create()
            .read(Files.readString(Release.THIRD.resolve("state/takeover-specification.json")));
    BitnamiRelease release = BitnamiRelease.of(client, "taken-over-scratch", "shop");
    String message =
        "ConfigMap taken-over-scratch/shop-kafka-takeover is a copy of taken-over/shop-kafka-takeover";

    assertReadFails(message, release::inspect);
    assertReadFails(message, () -> release.diff(spec));
    assertFails(message, () -> release.takeOver(spec));
    assertFails(message, release::rollBack);
    assertReadFails(message, release::finish);
  }

  @Test
  @ResourceLock(StrimziDefinitions.LOCK)
  void refusesCopyUnderStrimzi() throws IOException {
    StrimziDefinitions.install(API.client(), "1.2.0");
    Secret state =
        StoredObjects.of(Release.THIRD, "operated")
            .find(Secret.class, "operated-slipway-state")
            .orElseThrow();
    create(state, "operated-scratch");
    state.getMetadata().setName("other-slipway-state");
    create(state, "operated-scratch");
    StrimziTarget strimzi = StrimziTarget.of(client);

    for (String name : List.of("operated", "other")) {
      ClusterSpec copy =
          renamed(
              name, in(NamespacesSpec.single("operated-scratch"), ReleasedLayoutSpecs.operated()));
      String message =
          "Secret operated-scratch/%s-slipway-state is a copy of operated/operated-slipway-state"
              .formatted(name);
      assertFails(message, () -> strimzi.attach(name, "operated-scratch"));
      assertReadFails(message, () -> strimzi.diff(copy));
      assertFails(message, () -> strimzi.deploy(copy));
    }
  }

  private void assertAllCallsFail(ClusterSpec copy, String original) {
    String namespace = copy.namespaces().kafka();
    String message =
        "ConfigMap %s/%s is a copy of %s"
            .formatted(namespace, OwnerObject.name(copy.name()), original);
    assertCallsByNameFail(copy.name(), namespace, message);
    assertFails(message, () -> target.deploy(copy));
    assertFails(message, () -> target.forceConflicts().deploy(copy));
    assertFails(message, () -> target.withTimeout(Duration.ofMinutes(5)).deploy(copy));
    assertFails(message, () -> target.deployApproved(copy, "0123456789ab"));
    assertReadFails(message, () -> target.diff(copy));
    assertReadFails(message, () -> target.manifests(copy));
    assertReadFails(message, () -> target.rehearse(copy));
  }

  private void assertCallsByNameFail(String name, String namespace, String message) {
    assertFails(message, () -> target.attach(name, namespace));
    assertReadFails(message, () -> target.status(name, namespace));
    assertFails(message, () -> target.maintain(name, namespace));
    assertFailsUnderLease(message, namespace, () -> target.update(name, namespace, spec -> spec));
    assertFailsUnderLease(
        message, namespace, () -> target.deleteTopics(name, namespace, List.of("orders")));
  }

  private void assertReadFails(String message, Supplier<?> call) {
    assertFails(message, () -> assertThat(call.get()).isNull());
  }

  private void assertFails(String message, ThrowingCallable call) {
    assertThat(writesOfFailure(message, call)).isEmpty();
  }

  /** Tests a call that reads the state under the Lease, which it takes in the copy's namespace. */
  private void assertFailsUnderLease(String message, String namespace, ThrowingCallable call) {
    assertThat(writesOfFailure(message, call))
        .allMatch(write -> write.contains("/namespaces/" + namespace + "/leases"));
    assertThat(API.client().leases().inNamespace(namespace).list().getItems()).isEmpty();
  }

  private List<String> writesOfFailure(String message, ThrowingCallable call) {
    writes.clear();
    assertThatThrownBy(call)
        .isInstanceOf(ApplyException.class)
        .satisfies(hasCode(FailureCode.NOT_OWNED))
        .hasMessageContaining(message);
    return List.copyOf(writes);
  }

  private static ClusterSpec in(NamespacesSpec namespaces, ClusterSpec spec) {
    return spec.toBuilder().namespaces(namespaces).build();
  }

  private static ClusterSpec renamed(String name, ClusterSpec spec) {
    return spec.toBuilder().name(name).namespaces(spec.namespaces()).build();
  }

  /** Applies the objects of a cluster, and returns those that have a namespace. */
  private static List<HasMetadata> apply(ClusterSpec spec) {
    List<HasMetadata> objects = KubernetesTarget.of(API.client()).manifests(spec).objects();
    objects.forEach(
        object -> API.client().resource(object).fieldManager("slipway").serverSideApply());
    return objects.stream().filter(object -> object.getMetadata().getNamespace() != null).toList();
  }

  private static ConfigMap state(List<HasMetadata> objects, String cluster) {
    return API.client()
        .getKubernetesSerialization()
        .clone(new StoredObjects(objects).owner(cluster));
  }

  /** Creates a copy of an object in a namespace, as a restore does. */
  private static void create(HasMetadata object, String namespace) {
    if (API.client().namespaces().withName(namespace).get() == null) {
      API.client()
          .resource(
              new NamespaceBuilder().withNewMetadata().withName(namespace).endMetadata().build())
          .create();
    }
    HasMetadata copy = API.client().getKubernetesSerialization().clone(object);
    copy.setMetadata(
        new ObjectMetaBuilder(copy.getMetadata())
            .withNamespace(namespace)
            .withUid(null)
            .withResourceVersion(null)
            .build());
    API.client().resource(copy).create();
  }

  /** Records the requests that can change an object. Dry runs and access reviews change none. */
  private final class WriteRecorder implements Interceptor {
    @Override
    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
      String uri = request.uri().toString();
      if (!request.method().equals("GET")
          && !uri.contains("dryRun=All")
          && !uri.contains("/authorization.k8s.io/")) {
        writes.add(request.method() + " " + request.uri().getPath());
      }
    }
  }
}
