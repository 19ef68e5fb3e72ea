package dev.slipway.kubernetes.internal.step.apply;

import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.call.write.TestWriters;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.testing.ApiServerExtension;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests changes of objects with a real API server, without pods. */
@Tag("api-server")
class ApplierTest {
  private static final ClusterSpec SPEC =
      ClusterSpec.builder()
          .name("orders")
          .zookeeper(zookeeper -> zookeeper.servers(3))
          .kafka(kafka -> kafka.brokers(3))
          .build();

  @RegisterExtension static final ApiServerExtension API = new ApiServerExtension();

  private static RequestExecutor requests;

  @BeforeAll
  static void start() {
    requests = new RequestExecutor();
  }

  @AfterAll
  static void stop() {
    requests.close();
  }

  private static Applier applier(boolean force) {
    return new Applier(
        TestWriters.in(API.client(), "default"),
        requests,
        new ProgressTracker(
            ClusterRef.NONE, Deadline.exact(Duration.ofSeconds(20)), progress -> {}),
        force);
  }

  private static Map<HasMetadata, ObjectChange> changes(HasMetadata... wanted) {
    ServerVersion version = ServerVersion.of(API.client().getKubernetesVersion().getGitVersion());
    return applier(false)
        .changes(
            List.of(wanted),
            ExistingObjects.read(API.client(), requests, version, "orders", List.of("default")));
  }

  private static ConfigMap configMap(String name, String value) {
    return new ConfigMapBuilder()
        .withNewMetadata()
        .withNamespace("default")
        .withName(name)
        .withLabels(Ownership.selector("orders"))
        .endMetadata()
        .withData(Map.of("key", value))
        .build();
  }

  @Test
  void reportsAMissingNamespaceOnce() {
    HasMetadata one = configMap("one", "a");
    HasMetadata other = configMap("other", "a");
    one.getMetadata().setNamespace("missing");
    other.getMetadata().setNamespace("missing");

    assertThatThrownBy(() -> applier(false).dryRun("orders", changes(one, other)))
        .isInstanceOf(ApplyException.class)
        .satisfies(hasCode(FailureCode.API_SERVER_REFUSED))
        .hasMessageEndingWith(
            """
            nothing was changed
              - namespace missing does not exist, but inExistingNamespace(...) requires it.
                fix: create the namespace, or use inNamespace(...), which creates it\
            """);
  }

  @Test
  void appliesChangesOnlyOnce() {
    ConfigMap wanted = configMap("once", "value");
    Map<HasMetadata, ObjectChange> first = changes(wanted);

    applier(false).apply(first.keySet());

    assertThat(first.values()).extracting(ObjectChange::action).containsExactly(Action.CREATE);
    assertThat(changes(wanted)).isEmpty();
    assertThat(changes(configMap("once", "other")).values())
        .extracting(change -> change.item().toChange().why())
        .singleElement()
        .asString()
        .startsWith("data.key ")
        .contains(" → ");
  }

  @Test
  void reportsFieldConflictBeforeApplying() {
    ConfigMap wanted = configMap("conflict", "ours");
    applier(false).apply(changes(wanted).keySet());
    API.client()
        .resource(configMap("conflict", "theirs"))
        .fieldManager("by-hand")
        .forceConflicts()
        .serverSideApply();

    Map<HasMetadata, ObjectChange> changes = changes(wanted);

    assertThat(changes.values())
        .extracting(change -> change.item().toChange().why())
        .containsExactly(".data.key was changed outside Slipway");
    assertThatThrownBy(() -> applier(false).dryRun("orders", changes))
        .isInstanceOf(ApplyException.class)
        .satisfies(hasCode(FailureCode.API_SERVER_REFUSED))
        .hasMessageContaining("by-hand")
        .hasMessageContaining("forceConflicts()");
    applier(true).dryRun("orders", changes);
    applier(true).apply(changes.keySet());
    assertThat(changes(wanted)).isEmpty();
  }

  @Test
  void explainsHowToChangeLoadBalancerClass() {
    applier(false).apply(changes(loadBalancer(null)).keySet());

    Map<HasMetadata, ObjectChange> changes = changes(loadBalancer("example.com/internal"));

    assertThatThrownBy(() -> applier(false).dryRun("orders", changes))
        .isInstanceOf(ApplyException.class)
        .satisfies(hasCode(FailureCode.API_SERVER_REFUSED))
        .hasMessageContaining("apply Service default/balanced")
        .hasMessageContaining("delete this Service");
  }

  @Test
  void refusesInvalidObjectBeforeApplying() {
    ConfigMap valid = configMap("valid", "value");
    Service invalid = nodePort("invalid", 30_200);
    invalid.getSpec().setSessionAffinity("Sometimes");

    assertThatThrownBy(() -> applier(false).dryRun("orders", changes(valid, invalid)))
        .isInstanceOf(ApplyException.class)
        .satisfies(hasCode(FailureCode.API_SERVER_REFUSED))
        .hasMessageContaining("apply Service default/invalid")
        .hasMessageContaining("sessionAffinity");
    assertThat(API.client().resource(valid).get()).isNull();
  }

  @Test
  void allowsNodePortThatAnotherServiceReleases() {
    applier(false).apply(changes(nodePort("former", 30_201)).keySet());

    applier(false).dryRun("orders", changes(nodePort("former", 30_202), nodePort("later", 30_201)));

    assertThatThrownBy(() -> applier(false).dryRun("orders", changes(nodePort("later", 30_201))))
        .isInstanceOf(ApplyException.class)
        .satisfies(hasCode(FailureCode.API_SERVER_REFUSED))
        .hasMessageContaining("provided port is already allocated");
  }

  private static Service nodePort(String name, int port) {
    return new ServiceBuilder()
        .withNewMetadata()
        .withNamespace("default")
        .withName(name)
        .withLabels(Ownership.selector("orders"))
        .endMetadata()
        .withNewSpec()
        .withType("NodePort")
        .addNewPort()
        .withPort(9_094)
        .withNodePort(port)
        .endPort()
        .endSpec()
        .build();
  }

  private static Service loadBalancer(@Nullable String loadBalancerClass) {
    return new ServiceBuilder()
        .withNewMetadata()
        .withNamespace("default")
        .withName("balanced")
        .withLabels(Ownership.selector("orders"))
        .endMetadata()
        .withNewSpec()
        .withType("LoadBalancer")
        .withLoadBalancerClass(loadBalancerClass)
        .addNewPort()
        .withPort(9_094)
        .endPort()
        .endSpec()
        .build();
  }

  @Test
  void refusesObjectsNotManagedBySlipway() {
    API.client()
        .resource(
            new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName("foreign")
                .endMetadata()
                .build())
        .create();

    assertThat(changes(configMap("foreign", "ours")).values())
        .extracting(ObjectChange::action)
        .containsExactly(Action.REFUSE);
  }

  @Test
  void listsStepsOfNewClusterInOrder() {
    assertThat(KubernetesTarget.of(API.client()).diff(SPEC).steps())
        .extracting(Step::kind)
        .containsExactly(Kind.NAMESPACES, Kind.SERVICES, Kind.OBJECTS, Kind.WORKLOADS);
  }

  @Test
  void reportsMissingPermissions() {
    try (KubernetesClient client = API.clientWithoutPermissions()) {
      assertThatThrownBy(() -> KubernetesTarget.of(client).diff(SPEC))
          .isInstanceOf(ApplyException.class)
          .satisfies(hasCode(FailureCode.PERMISSION_DENIED))
          .hasMessageContaining("get statefulsets.apps in namespace orders")
          .hasMessageNotContaining("create statefulsets");
      assertThatThrownBy(() -> KubernetesTarget.of(client).deploy(SPEC))
          .satisfies(hasCode(FailureCode.PERMISSION_DENIED))
          .hasMessageContaining("create statefulsets.apps in namespace orders");
    }
  }

  @Test
  void findsNoChangeOfSecretWithPlainText() {
    Secret secret =
        new SecretBuilder()
            .withMetadata(configMap("plain-text", "").getMetadata())
            .addToStringData("note", "a b!")
            .build();
    applier(false).apply(changes(secret).keySet());

    assertThat(changes(secret)).isEmpty();
  }
}
