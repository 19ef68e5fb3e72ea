package dev.slipway.it.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.ServedKind;
import dev.slipway.core.internal.plan.ClientNamespaces;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.EntrancePlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.PortPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.it.plan.StoredStateCheck;
import dev.slipway.kubernetes.internal.render.LightKinds;
import dev.slipway.kubernetes.internal.render.image.DataLayout;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.manifest.Labels;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.kubernetes.mesh.RenderedWorkload;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests invariants of the manifests of every cluster, such as labels, names and sizes. */
class ManifestInvariantsTest {
  // The limit of RFC 1123, which Kubernetes applies to names of Services and pods and to label
  // values.
  private static final int LABEL_LENGTH = 63;

  @ParameterizedTest
  @EnumSource
  void rendersTheSameBytesTwice(ManifestCase manifestCase) {
    assertThat(manifestCase.render().toYaml()).isEqualTo(manifestCase.manifests().toYaml());
  }

  @ParameterizedTest
  @EnumSource
  void readsBackEqualObjects(ManifestCase manifestCase) {
    Manifests manifests = manifestCase.manifests();

    KubernetesSerialization serialization = new KubernetesSerialization();

    List<?> read = serialization.unmarshal(manifests.toYaml());

    assertThat(read).hasSameSizeAs(manifests.objects());
    for (int i = 0; i < read.size(); i++) {
      Object rendered = manifests.objects().get(i);
      // The client has classes for some kinds that are rendered as generic resources.
      Object same = serialization.convertValue(read.get(i), rendered.getClass());
      assertThat(same).isEqualTo(rendered);
    }
  }

  @ParameterizedTest
  @EnumSource
  void storesSpecAndPlanForAttach(ManifestCase manifestCase) {
    new StoredStateCheck(manifestCase.plan(), manifestCase.manifests())
        .check(manifestCase.version(), ManifestCase.providers());
  }

  @ParameterizedTest
  @EnumSource
  void declaresEveryPortOfThePlanInTheHeadlessService(ManifestCase manifestCase) {
    assertThat(manifestCase.plan().workloads()).isNotEmpty();
    for (WorkloadPlan workload : manifestCase.plan().workloads()) {
      Service headless =
          manifestCase
              .manifests()
              .objects(Service.class)
              .filter(service -> service.getMetadata().getName().equals(workload.name()))
              .findFirst()
              .orElseThrow();

      assertThat(headless.getSpec().getClusterIP()).isEqualTo("None");
      assertThat(headless.getSpec().getPublishNotReadyAddresses()).isTrue();
      assertThat(headless.getSpec().getPorts().stream().map(ServicePort::getPort))
          .containsExactlyElementsOf(workload.ports().stream().map(PortPlan::number).toList());
      assertThat(headless.getSpec().getPorts())
          .isNotEmpty()
          .allSatisfy(port -> {
            assertThat(port.getAppProtocol()).isEqualTo("tcp");
            assertThat(port.getTargetPort().getIntVal()).isEqualTo(port.getPort());
          });
    }
  }

  @ParameterizedTest
  @EnumSource
  void selectsThePodsOfEachWorkloadAndNoOthers(ManifestCase manifestCase) {
    Manifests manifests = manifestCase.manifests();
    List<Map<String, String>> pods =
        RenderedWorkload.all(manifests.objects()).stream().map(RenderedWorkload::labels).toList();

    assertThat(manifests.objects(StatefulSet.class))
        .isNotEmpty()
        .allSatisfy(set ->
            assertThat(countSelected(set.getSpec().getSelector().getMatchLabels(), pods))
                .isEqualTo(1));
    assertThat(
            manifests
                .objects(Service.class)
                .filter(service -> !selectsOnePod(service) && !isExternalName(service)))
        .isNotEmpty()
        .allSatisfy(service ->
            assertThat(countSelected(service.getSpec().getSelector(), pods)).isEqualTo(1));
  }

  private static boolean isExternalName(HasMetadata object) {
    return object.getMetadata().getLabels().containsKey(InternalLabels.ALIAS_OF);
  }

  private static boolean selectsOnePod(Service service) {
    return service.getSpec().getSelector().containsKey("statefulset.kubernetes.io/pod-name");
  }

  private static long countSelected(Map<String, String> selector, List<Map<String, String>> pods) {
    return pods.stream()
        .filter(labels -> labels.entrySet().containsAll(selector.entrySet()))
        .count();
  }

  @ParameterizedTest
  @EnumSource
  void exposesOnlyExistingPods(ManifestCase manifestCase) {
    Manifests manifests = manifestCase.manifests();
    Stream<String> byListeners =
        manifestCase.plan().listeners().stream()
            .filter(listener -> hasServicePerBroker(listener) && !listener.services().isEmpty())
            .flatMap(listener -> manifestCase.plan().brokers().stream().map(BrokerPlan::name));
    Stream<String> byExposedPorts =
        manifestCase.plan().entrances().stream()
            .flatMap(exposedPort -> exposedPort.gates().stream())
            .filter(port -> port.service().isPresent())
            .map(EntrancePlan.Gate::pod);

    assertThat(
            manifests
                .objects(Service.class)
                .filter(ManifestInvariantsTest::selectsOnePod)
                .map(service ->
                    service.getSpec().getSelector().get("statefulset.kubernetes.io/pod-name")))
        .containsExactlyInAnyOrderElementsOf(Stream.concat(byListeners, byExposedPorts).toList());
  }

  private static boolean hasServicePerBroker(ListenerPlan listener) {
    return listener.allotment().stream()
        .noneMatch(
            given -> given.needs().machineOfOwn() || given.needs().clientNamespace().isPresent());
  }

  @ParameterizedTest
  @EnumSource
  void pointsExternalNamesToBrokers(ManifestCase manifestCase) {
    ClusterPlan plan = manifestCase.plan();
    Set<String> names =
        plan.brokers().stream()
            .map(BrokerPlan::host)
            .flatMap(host -> Stream.of(host, host.substring(host.indexOf('.') + 1)))
            .collect(Collectors.toSet());

    assertThat(
            manifestCase
                .manifests()
                .objects(Service.class)
                .filter(ManifestInvariantsTest::isExternalName))
        .hasSize(
            plan.listeners().stream()
                .flatMap(listener -> listener.allotment().stream())
                .filter(given -> given.needs().clientNamespace().isPresent())
                .mapToInt(given -> given.shares().size() + given.needs().bootstraps().size())
                .sum())
        .allSatisfy(alias -> {
          assertThat(alias.getSpec().getExternalName()).isIn(names);
          assertThat(alias.getSpec().getPorts()).isEmpty();
          assertThat(alias.getSpec().getSelector()).isNullOrEmpty();
        });
  }

  @Test
  void coversExposedPodsAndClaims() {
    assertThat(objects(Service.class))
        .anyMatch(ManifestInvariantsTest::selectsOnePod)
        .anyMatch(ManifestInvariantsTest::isExternalName);
    assertThat(objects(StatefulSet.class))
        .anyMatch(set -> !set.getSpec().getVolumeClaimTemplates().isEmpty());
  }

  private static <T extends HasMetadata> Stream<T> objects(Class<T> type) {
    return ManifestCase.all().flatMap(one -> one.manifests().objects(type));
  }

  @ParameterizedTest
  @EnumSource
  void keepsImmutableFieldsConstant(ManifestCase manifestCase) {
    assertThat(manifestCase.manifests().objects(StatefulSet.class))
        .isNotEmpty()
        .allSatisfy(set -> {
          assertThat(set.getSpec().getSelector().getMatchLabels())
              .containsOnlyKeys(Labels.CLUSTER, Labels.COMPONENT);
          for (PersistentVolumeClaim claim : set.getSpec().getVolumeClaimTemplates()) {
            assertThat(claim.getMetadata().getLabels())
                .containsOnlyKeys(Labels.CLUSTER, Labels.COMPONENT);
            Map<String, String> annotations = new HashMap<>(claim.getMetadata().getAnnotations());
            // The layout can't change either.
            annotations.remove(DataLayout.ANNOTATION);
            assertThat(annotations)
                .isEqualTo(
                    manifestCase
                        .plan()
                        .clusterId()
                        .map(id ->
                            Map.of(
                                InternalLabels.CLUSTER_ID,
                                id,
                                InternalLabels.QUORUM,
                                InternalLabels.DYNAMIC))
                        .orElse(Map.of()));
          }
        });
  }

  @ParameterizedTest
  @EnumSource
  void labelsEveryObject(ManifestCase manifestCase) {
    assertThat(manifestCase.manifests().objects())
        .isNotEmpty()
        .allSatisfy(object -> {
          assertThat(object.getMetadata().getLabels())
              .containsKeys(
                  Labels.NAME,
                  InternalLabels.INSTANCE,
                  Labels.COMPONENT,
                  InternalLabels.PART_OF,
                  InternalLabels.MANAGED_BY,
                  InternalLabels.VERSION)
              .containsEntry(
                  isExternalName(object) ? InternalLabels.ALIAS_OF : Labels.CLUSTER,
                  manifestCase.spec().name())
              .containsAllEntriesOf(manifestCase.spec().labels());
          assertThat(object.getMetadata().getLabels().values())
              .allMatch(value -> value.length() <= LABEL_LENGTH);
        });
  }

  @ParameterizedTest
  @EnumSource
  void keepsNamesWithinLengthLimits(ManifestCase manifestCase) {
    assertThat(manifestCase.manifests().objects())
        .isNotEmpty()
        .extracting(HasMetadata::getMetadata)
        .allSatisfy(metadata -> assertThat(metadata.getName()).hasSizeLessThanOrEqualTo(63));
    assertThat(manifestCase.manifests().objects(StatefulSet.class))
        .isNotEmpty()
        .allSatisfy(set ->
            assertThat(set.getSpec().getTemplate().getSpec().getContainers().get(0).getPorts())
                .isNotEmpty()
                .allSatisfy(port -> assertThat(port.getName()).hasSizeLessThanOrEqualTo(15)));
  }

  @ParameterizedTest
  @EnumSource
  void putsEveryObjectIntoTheNamespaceOfItsNodes(ManifestCase manifestCase) {
    String zookeeper = manifestCase.spec().namespaces().zookeeper();
    String kafka = manifestCase.spec().namespaces().kafka();

    assertThat(manifestCase.manifests().objects())
        .filteredOn(object -> !object.getKind().equals("Namespace") && !isExternalName(object))
        .isNotEmpty()
        .allSatisfy(object ->
            assertThat(object.getMetadata().getNamespace())
                .isEqualTo(
                    NodeRole.ZOOKEEPER
                            .word()
                            .equals(object.getMetadata().getLabels().get(Labels.COMPONENT))
                        ? zookeeper
                        : kafka));
  }

  @ParameterizedTest
  @EnumSource
  void leavesClientNamespacesUnmanaged(ManifestCase manifestCase) {
    assertThat(
            manifestCase
                .manifests()
                .objects(Namespace.class)
                .map(namespace -> namespace.getMetadata().getName()))
        .noneMatch(ClientNamespaces.of(manifestCase.plan())::contains);
    assertThat(
            manifestCase
                .manifests()
                .objects(Service.class)
                .filter(ManifestInvariantsTest::isExternalName)
                .map(alias -> alias.getMetadata().getNamespace()))
        .allMatch(ClientNamespaces.of(manifestCase.plan())::contains);
  }

  @ParameterizedTest
  @EnumSource
  void keepsObjectsBelowSizeLimit(ManifestCase manifestCase) {
    KubernetesSerialization serialization = new KubernetesSerialization();
    assertThat(manifestCase.manifests().objects())
        .isNotEmpty()
        .allSatisfy(object ->
            assertThat(serialization.asJson(object).getBytes(StandardCharsets.UTF_8).length)
                .isLessThan(1 << 20));
  }

  @ParameterizedTest
  @EnumSource
  void rendersOnlyKindsThatAreReadBack(ManifestCase manifestCase) {
    Set<ServedKind> readKinds =
        Stream.concat(
                Stream.<Class<? extends HasMetadata>>of(
                    Namespace.class, StatefulSet.class, Deployment.class, NetworkPolicy.class),
                LightKinds.of(manifestCase.version()).stream())
            .map(type -> new ServedKind(HasMetadata.getApiVersion(type), HasMetadata.getKind(type)))
            .collect(Collectors.toSet());
    ManifestCase.providers().exposureKinds().forEach(readKinds::add);
    ManifestCase.providers().meshKinds().forEach(readKinds::add);
    ManifestCase.providers().monitoringKinds().forEach(readKinds::add);

    assertThat(manifestCase.manifests().objects())
        .isNotEmpty()
        .extracting(object -> new ServedKind(object.getApiVersion(), object.getKind()))
        .isSubsetOf(readKinds);
  }
}
