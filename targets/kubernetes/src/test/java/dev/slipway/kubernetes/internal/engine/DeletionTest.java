package dev.slipway.kubernetes.internal.engine;

import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.time.WaitLimit;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.NamespacesSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.change.Progress;
import dev.slipway.kubernetes.internal.call.access.Until;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.session.TargetOptions;
import dev.slipway.kubernetes.internal.render.OwnerObject;
import dev.slipway.kubernetes.internal.step.planning.DeploymentPlanner;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import dev.slipway.testing.ApiServerExtension;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apiguardian.api.API;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests deletions with a real API server that runs no pods. A deleted StatefulSet remains until the
 * test removes it, as if its pods were still stopping.
 */
@Tag("api-server")
class DeletionTest {
  private static final Duration LIMIT = Until.LIMIT;
  private static final String SELECTED_PODS =
      "selector: {matchLabels: {app: other}}, template: {metadata: {labels: {app: other}},"
          + " spec: {containers: [{name: app, image: app}]}}";
  private static final String JOB =
      "spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: app}]}}}";

  @RegisterExtension static final ApiServerExtension API = new ApiServerExtension();

  private static ExecutorService threads;

  private final List<String> messages = new CopyOnWriteArrayList<>();

  @BeforeAll
  static void start() {
    threads = Executors.newCachedThreadPool();
  }

  @AfterAll
  static void stop() {
    threads.shutdownNow();
  }

  @Test
  void listsStepsBeforeDeleting() {
    ClusterPlan plan = deploy("told");

    assertThat(titles(deletion(plan, true)))
        .containsExactly(
            "stop told-broker",
            "stop told-zookeeper",
            "discard volumes",
            "remove objects",
            "remove namespaces");
    assertThat(deletion(plan, true).changes().toChanges().explain())
        .contains(
            "discard volumes (their data is lost)\n"
                + "  remove PersistentVolumeClaim told/data-told-broker-0: its data is deleted, too")
        .contains("remove Namespace told: it was created for the cluster");
    assertThat(titles(deletion(plan, false)))
        .as("the namespace stays with its volumes")
        .containsExactly("stop told-broker", "stop told-zookeeper", "remove objects");
    assertThat(statefulSet("told-broker").get()).isNotNull();
  }

  @Test
  void continuesInterruptedDeletion() throws Exception {
    ClusterPlan plan = deploy("cut");
    Future<?> first = threads.submit(() -> deletion(plan, true).run(Optional.empty()));
    awaitRemainingSteps(
        "cut",
        "stop cut-broker; stop cut-zookeeper; discard volumes; remove objects; remove namespaces");
    ApiServerExtension.finishDeletion(statefulSet("cut-broker"));
    awaitRemainingSteps(
        "cut", "stop cut-zookeeper; discard volumes; remove objects; remove namespaces");
    assertThat(claim("cut").get().getMetadata().getDeletionTimestamp()).isNull();
    first.cancel(true);
    Until.isTrue(LIMIT, () -> lease("cut").get() == null);
    assertThat(ownerObject("cut").get()).isNotNull();
    assertThat(messages).doesNotContain("the cluster and its volumes are deleted");

    createAbandonedLease("cut", "stop cut-zookeeper; discard volumes");
    Future<?> second = threads.submit(() -> deletion(plan, true).run(Optional.empty()));
    awaitRemainingSteps(
        "cut", "stop cut-zookeeper; discard volumes; remove objects; remove namespaces");
    ApiServerExtension.finishDeletion(statefulSet("cut-zookeeper"));
    second.get(LIMIT.toSeconds(), TimeUnit.SECONDS);

    assertThat(messages)
        .containsSubsequence(
            "an interrupted change did not complete these steps: stop cut-zookeeper; discard volumes",
            "stop cut-zookeeper",
            "all pods of cut-zookeeper are gone",
            "discard volumes",
            "remove objects",
            "remove namespaces",
            "the cluster and its volumes are deleted");
    assertThat(ownerObject("cut").get()).isNull();
    assertThat(API.client().services().inNamespace("cut").list().getItems()).isEmpty();
    assertThat(claim("cut").get())
        .satisfiesAnyOf(
            claim -> assertThat(claim).isNull(),
            claim -> assertThat(claim.getMetadata().getDeletionTimestamp()).isNotNull());
    assertThat(API.client().namespaces().withName("cut").get().getMetadata().getDeletionTimestamp())
        .isNotNull();
    assertThat(titles(deletion(plan, true))).isEmpty();
    // A namespace that is being deleted accepts no new Lease.
    deletion(plan, true).run(Optional.empty());
  }

  @Test
  void keepsVolumesWithTheirNamespace() throws Exception {
    ClusterPlan plan = deploy("kept");

    Future<?> deletion = threads.submit(() -> deletion(plan, false).run(Optional.empty()));
    awaitRemainingSteps("kept", "stop kept-broker; stop kept-zookeeper; remove objects");
    ApiServerExtension.finishDeletion(statefulSet("kept-broker"));
    awaitRemainingSteps("kept", "stop kept-zookeeper; remove objects");
    ApiServerExtension.finishDeletion(statefulSet("kept-zookeeper"));
    deletion.get(LIMIT.toSeconds(), TimeUnit.SECONDS);

    assertThat(ownerObject("kept").get()).isNull();
    assertThat(claim("kept").get().getMetadata().getDeletionTimestamp()).isNull();
    assertThat(
            API.client().namespaces().withName("kept").get().getMetadata().getDeletionTimestamp())
        .isNull();
    assertThat(lease("kept").get()).isNull();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "v1 | PersistentVolumeClaim | spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}",
        "v1 | Pod | spec: {containers: [{name: app, image: app}]}",
        "v1 | ConfigMap | data: {}",
        "apps/v1 | StatefulSet | spec: {replicas: 0, " + SELECTED_PODS + "}",
        "apps/v1 | Deployment | spec: {replicas: 0, " + SELECTED_PODS + "}",
        "apps/v1 | DaemonSet | spec: {" + SELECTED_PODS + "}",
        "batch/v1 | Job | " + JOB,
        "batch/v1 | CronJob | spec: {schedule: 0 3 * * *, jobTemplate: {" + JOB + "}}"
      })
  void keepsNamespaceWithObjectOfOthers(String version, String kind, String body) throws Exception {
    String name = "with-" + kind.toLowerCase(Locale.ROOT);
    ClusterPlan plan = deploy(name);
    HasMetadata other =
        API.client()
            .getKubernetesSerialization()
            .unmarshal(
                "apiVersion: %s\nkind: %s\nmetadata: {name: other, namespace: %s}\n%s"
                    .formatted(version, kind, name, body));
    if (kind.equals("ConfigMap")) {
      other.getMetadata().setLabels(Ownership.selector("other"));
    }
    API.client().resource(other).create();
    API.client()
        .apps()
        .statefulSets()
        .inNamespace(name)
        .withLabels(Ownership.selector(name))
        .delete();
    String reason = "keep Namespace %s: it contains %s %s/other".formatted(name, kind, name);

    assertThat(deletion(plan, true).changes().toChanges().explain())
        .endsWith(reason)
        .doesNotContain("remove Namespace");
    deletion(plan, true).run(Optional.empty());

    assertThat(messages)
        .endsWith(reason, "the cluster is deleted; namespaces that contain other objects are kept");
    assertThat(ownerObject(name).get()).isNull();
    assertThat(API.client().resource(other).require().isMarkedForDeletion()).isFalse();
    assertThat(API.client().namespaces().withName(name).require().isMarkedForDeletion()).isFalse();
    assertThat(titles(deletion(plan, true))).isEmpty();
    assertThat(titles(deletion(plan, false))).isEmpty();

    API.client().resource(other).delete();
    assertThat(titles(deletion(plan, true))).containsExactly("remove namespaces");
  }

  @Test
  void stopsAfterLosingLeaseUnlessNamespaceIsDeleted() throws Exception {
    ClusterPlan plan = deploy("lost");
    Future<?> first = threads.submit(() -> deletion(plan, true).run(Optional.empty()));
    awaitRemainingSteps(
        "lost",
        "stop lost-broker; stop lost-zookeeper; discard volumes; remove objects;"
            + " remove namespaces");
    lease("lost").delete();
    ApiServerExtension.finishDeletion(statefulSet("lost-broker"));
    assertThatThrownBy(() -> first.get(LIMIT.toSeconds(), TimeUnit.SECONDS))
        .isInstanceOf(ExecutionException.class)
        .cause()
        .isInstanceOf(ApplyException.class)
        .satisfies(hasCode(FailureCode.CONCURRENT_CHANGE))
        .hasMessageContaining("lost");
    assertThat(statefulSet("lost-zookeeper").get().getMetadata().getDeletionTimestamp()).isNull();

    Future<?> second = threads.submit(() -> deletion(plan, true).run(Optional.empty()));
    awaitRemainingSteps(
        "lost", "stop lost-zookeeper; discard volumes; remove objects; remove namespaces");
    API.client().namespaces().withName("lost").delete();
    lease("lost").delete();
    ApiServerExtension.finishDeletion(statefulSet("lost-zookeeper"));
    second.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    assertThat(ownerObject("lost").get()).isNull();
  }

  @Test
  void keepsStatefulSetOfOthersWithSameName() {
    ClusterPlan plan = deploy("same");
    statefulSet("same-zookeeper").delete();
    statefulSet("same-broker")
        .edit(set ->
            set.edit().editMetadata().withLabels(Map.of("app", "other")).endMetadata().build());
    API.client()
        .resource(
            new PodBuilder()
                .withNewMetadata()
                .withNamespace("same")
                .withName("same-broker-0")
                .withLabels(Ownership.selector("same"))
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("app")
                .withImage("app")
                .endContainer()
                .endSpec()
                .build())
        .create();

    deletion(plan, false).run(Optional.empty());

    assertThat(statefulSet("same-broker").require().isMarkedForDeletion()).isFalse();
  }

  @Test
  void refusesZooKeeperOfBrokersInOtherNamespace() {
    ClusterSpec first =
        ClusterSpec.builder()
            .name("shared")
            .zookeeper(zookeeper -> zookeeper.servers(3))
            .kafka(kafka -> kafka.brokers(3))
            .namespaces(NamespacesSpec.of("shared", "first"))
            .build();
    new DeploymentPlanner(first, context(first, LIMIT))
        .next()
        .rendered()
        .objects()
        .forEach(object -> API.client().resource(object).serverSideApply());
    ClusterSpec second =
        first.toBuilder().namespaces(NamespacesSpec.of("shared", "second")).build();

    assertThatThrownBy(() -> ClusterDeployer.deploy(second, context(second, LIMIT)))
        .hasMessageContainingAll(
            "shared/shared-zookeeper may serve brokers in another namespace",
            "nothing was changed");
  }

  @Test
  void reportsObjectsNotDeletedInTime() {
    ClusterPlan plan = deploy("slow");

    assertThatThrownBy(() -> deletion(plan, false, Duration.ofSeconds(1)).run(Optional.empty()))
        .isInstanceOf(NotReadyException.class)
        .satisfies(hasCode(FailureCode.TIMED_OUT))
        .hasMessageContainingAll("StatefulSet slow-broker", "1 s");
  }

  /** Deploys a cluster without pods, with the volume of a broker. */
  private ClusterPlan deploy(String name) {
    ClusterSpec spec =
        ClusterSpec.builder()
            .name(name)
            .zookeeper(zookeeper -> zookeeper.servers(3))
            .kafka(kafka -> kafka.brokers(3))
            .build();
    RenderedPlan rendered = new DeploymentPlanner(spec, context(spec, LIMIT)).next().rendered();
    rendered
        .manifests()
        .objects()
        .forEach(object -> API.client().resource(object).serverSideApply());
    API.client()
        .resource(
            new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace(name)
                .withName("data-" + name + "-broker-0")
                .withLabels(Ownership.selector(name))
                .endMetadata()
                .withNewSpec()
                .withAccessModes("ReadWriteOnce")
                .withNewResources()
                .withRequests(Map.of("storage", new Quantity("1Gi")))
                .endResources()
                .endSpec()
                .build())
        .create();
    return rendered.plan();
  }

  private TargetContext context(ClusterSpec spec, Duration limit) {
    return TargetContext.of(
        TargetOptions.of(API.client(), WaitLimit.exact(limit), this::addMessage),
        ClusterRef.of(spec));
  }

  private void addMessage(Progress progress) {
    messages.add(progress.message());
  }

  private Deletion deletion(ClusterPlan plan, boolean volumes) {
    return deletion(plan, volumes, LIMIT);
  }

  private Deletion deletion(ClusterPlan plan, boolean volumes, Duration limit) {
    return new Deletion(context(plan.spec(), limit), plan, volumes);
  }

  private static List<String> titles(Deletion deletion) {
    return deletion.changes().steps().stream().map(ChangeStep::title).toList();
  }

  private static void awaitRemainingSteps(String cluster, String steps) throws Exception {
    Until.isTrue(
        LIMIT,
        () -> {
          Lease lease = lease(cluster).get();
          return lease != null
              && steps.equals(lease.getMetadata().getAnnotations().get("slipway.dev/steps"));
        });
  }

  private static void createAbandonedLease(String cluster, String remainingSteps) {
    API.client()
        .resource(
            new LeaseBuilder()
                .withNewMetadata()
                .withNamespace(cluster)
                .withName(cluster + "-slipway")
                .withAnnotations(
                    Map.of("slipway.dev/purpose", "any", "slipway.dev/steps", remainingSteps))
                .endMetadata()
                .withNewSpec()
                .withHolderIdentity("somebody who was killed")
                .withLeaseDurationSeconds(1)
                .withRenewTime(ZonedDateTime.now(ZoneOffset.UTC).minusMinutes(1))
                .endSpec()
                .build())
        .create();
  }

  private static Resource<Lease> lease(String cluster) {
    return API.client().leases().inNamespace(cluster).withName(cluster + "-slipway");
  }

  /** Returns a StatefulSet. Its namespace is the first part of its name. */
  private static Resource<StatefulSet> statefulSet(String name) {
    return API.client()
        .apps()
        .statefulSets()
        .inNamespace(name.substring(0, name.indexOf('-')))
        .withName(name);
  }

  private static Resource<PersistentVolumeClaim> claim(String cluster) {
    return API.client()
        .persistentVolumeClaims()
        .inNamespace(cluster)
        .withName("data-" + cluster + "-broker-0");
  }

  private static Resource<ConfigMap> ownerObject(String cluster) {
    return API.client().configMaps().inNamespace(cluster).withName(OwnerObject.name(cluster));
  }
}
