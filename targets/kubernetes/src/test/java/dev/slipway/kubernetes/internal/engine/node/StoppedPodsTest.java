package dev.slipway.kubernetes.internal.engine.node;

import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.target.ClusterNode;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.internal.call.access.Until;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.render.OwnerObject;
import dev.slipway.testing.ApiServerExtension;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests stopped pods with a real API server that neither creates pods nor deletes StatefulSets. */
@Tag("api-server")
class StoppedPodsTest {
  private static final String NAME = "stopped";
  private static final Duration LIMIT = Until.LIMIT;

  private static final ClusterSpec SPEC =
      ClusterSpec.builder()
          .name(NAME)
          .zookeeper(zookeeper -> zookeeper.servers(1))
          .kafka(kafka -> kafka.brokers(1))
          .build();

  @RegisterExtension static final ApiServerExtension API = new ApiServerExtension();

  private static ExecutorService threads;

  @BeforeAll
  static void start() {
    threads = Executors.newCachedThreadPool();
  }

  @AfterAll
  static void stop() {
    threads.shutdownNow();
  }

  /** Applies the objects of a deployment, except pods. */
  private static KubernetesDeployment deploy() {
    KubernetesTarget target = KubernetesTarget.of(API.client()).readyWithin(LIMIT);
    target
        .manifests(SPEC)
        .objects()
        .forEach(object ->
            API.client()
                .resource(object)
                .fieldManager(Ownership.FIELD_MANAGER)
                .forceConflicts()
                .serverSideApply());
    createPod(NAME + "-broker-0");
    return target.attach(NAME);
  }

  @Test
  void holdsLeaseAndKeepsLaterDeployment() throws Exception {
    try (KubernetesDeployment kafka = deploy()) {
      ClusterNode broker = kafka.broker(0);

      Future<?> stopping = threads.submit(broker::stop);
      Until.isTrue(LIMIT, () -> recordedSteps().equals("stop stopped-broker-0"));
      assertThatThrownBy(kafka::delete)
          .isInstanceOf(ApplyException.class)
          .satisfies(hasCode(FailureCode.CONCURRENT_CHANGE))
          .hasMessageContaining("another change");
      ApiServerExtension.finishDeletion(statefulSet());
      stopping.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
      assertThat(lease().get()).isNull();
      assertThat(API.client().pods().inNamespace(NAME).list().getItems()).isEmpty();

      API.client()
          .configMaps()
          .inNamespace(NAME)
          .withName(OwnerObject.name(NAME))
          .edit(owner -> {
            owner.getData().merge(OwnerObject.SPEC, " ", String::concat);
            return owner;
          });
      assertThatThrownBy(broker::start)
          .isInstanceOf(ApplyException.class)
          .satisfies(hasCode(FailureCode.CONCURRENT_CHANGE))
          .hasMessageContainingAll("another specification", "stopped-broker");
      assertThat(statefulSet().get()).isNull();
    }
  }

  @Test
  void keepsFieldsOfOtherManagers() throws Exception {
    KubernetesDeployment kafka = deploy();
    API.client()
        .resource(
            new StatefulSetBuilder()
                .withNewMetadata()
                .withNamespace(NAME)
                .withName(NAME + "-broker")
                .addToLabels("example.com/team", "shop")
                .endMetadata()
                .build())
        .fieldManager("somebody")
        .serverSideApply();
    try (kafka) {
      Future<?> stopping = threads.submit(kafka.broker(0)::stop);
      ApiServerExtension.finishDeletion(statefulSet());
      stopping.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
      Future<?> starting = threads.submit(kafka.broker(0)::start);

      Until.isTrue(
          LIMIT, () -> statefulSet().get() != null && fieldManagers().contains("somebody"));

      assertThat(statefulSet().get().getMetadata().getLabels())
          .containsEntry("example.com/team", "shop");
      starting.cancel(true);
      Until.isTrue(LIMIT, () -> lease().get() == null);
    }
  }

  private static List<String> fieldManagers() {
    return statefulSet().get().getMetadata().getManagedFields().stream()
        .map(ManagedFieldsEntry::getManager)
        .toList();
  }

  private static void createPod(String name) {
    API.client()
        .resource(
            new PodBuilder()
                .withNewMetadata()
                .withNamespace(NAME)
                .withName(name)
                .withLabels(Ownership.selector(NAME))
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("kafka")
                .withImage("kafka")
                .withNewSecurityContext()
                .withAllowPrivilegeEscalation(false)
                .withRunAsNonRoot(true)
                .withNewCapabilities()
                .withDrop("ALL")
                .endCapabilities()
                .withNewSeccompProfile()
                .withType("RuntimeDefault")
                .endSeccompProfile()
                .endSecurityContext()
                .endContainer()
                .endSpec()
                .build())
        .create();
  }

  private static String recordedSteps() {
    Lease lease = lease().get();
    return lease == null
        ? ""
        : lease.getMetadata().getAnnotations().getOrDefault("slipway.dev/steps", "");
  }

  private static Resource<Lease> lease() {
    return API.client().leases().inNamespace(NAME).withName(NAME + "-slipway");
  }

  private static Resource<StatefulSet> statefulSet() {
    return API.client().apps().statefulSets().inNamespace(NAME).withName(NAME + "-broker");
  }
}
