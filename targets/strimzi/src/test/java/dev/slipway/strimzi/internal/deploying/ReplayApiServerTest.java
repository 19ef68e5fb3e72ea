package dev.slipway.strimzi.internal.deploying;

import static dev.slipway.core.model.StorageSpec.ephemeral;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.exposure.Exposures.loadBalancerPerBroker;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.strimzi.internal.deploying.ReplayedOperator.condition;
import static dev.slipway.strimzi.internal.deploying.ReplayedOperator.ready;
import static dev.slipway.strimzi.internal.resource.Json.object;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.NamespacesSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.manifest.Labels;
import dev.slipway.kubernetes.spi.ProviderSource;
import dev.slipway.strimzi.Specs;
import dev.slipway.strimzi.StrimziDeployment;
import dev.slipway.strimzi.StrimziTarget;
import dev.slipway.strimzi.internal.rendering.NodeRenderer;
import dev.slipway.strimzi.internal.rendering.ResourceRenderer;
import dev.slipway.strimzi.internal.rendering.StrimziPlanner;
import dev.slipway.strimzi.internal.resource.ApiVersion;
import dev.slipway.strimzi.internal.resource.Json;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Names;
import dev.slipway.strimzi.internal.resource.Resource;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.LoggedWarnings;
import dev.slipway.testing.StrimziDefinitions;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Deploys to a real API server with Strimzi's definitions, in which the test acts as the operator.
 */
@Tag("api-server")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class ReplayApiServerTest {
  @RegisterExtension static final ApiServerExtension SERVER = new ApiServerExtension();

  private final BlockingQueue<String> progress = new LinkedBlockingQueue<>();
  private final StrimziTarget target =
      StrimziTarget.of(SERVER.client()).progress(step -> progress.add(step.message()));

  @BeforeAll
  static void installDefinitions() throws IOException {
    StrimziDefinitions.remove(SERVER.client());
    assertFails(
        FailureCode.TARGET_UNAVAILABLE,
        () -> StrimziTarget.of(SERVER.client()).deploy(spec("none", kafka -> {})),
        "helm install");
    StrimziDefinitions.install(SERVER.client(), "0.45.0");
    acceptsEveryOption(Specs.withZooKeeper(), ApiVersion.V1BETA2);
    acceptsEveryOption(Specs.withKraft(), ApiVersion.V1BETA2);
    StrimziDefinitions.install(SERVER.client(), "1.2.0");
  }

  private static void acceptsEveryOption(ClusterSpec example, ApiVersion api) {
    ClusterSpec spec =
        example.toBuilder().namespaces(NamespacesSpec.existing("default", "default")).build();
    ResourceClient client =
        ResourceClient.of(
            TestWriters.in(SERVER.client(), spec.namespaces().kafka()), Names.of(spec));
    assertThat(client.api()).isEqualTo(api);
    for (Resource resource :
        new ResourceRenderer(
                spec, StrimziPlanner.plan(spec, api, Optional.empty(), Optional.empty()), api)
            .render(ProviderSource.of(Specs.class.getClassLoader()))) {
      assertThat(Json.leaves(client.apply(resource, false, true).json()))
          .containsAllEntriesOf(Json.leaves(resource.json()));
    }
  }

  private static ClusterSpec spec(String name, Consumer<KafkaSpec.Builder> options) {
    return cluster(name).kraft().kafka(kafka -> options.accept(kafka.brokers(1))).build();
  }

  private static ReplayedOperator operator(String name) {
    return new ReplayedOperator(
        ResourceClient.of(TestWriters.in(SERVER.client(), name), new Names(name, name)));
  }

  private static <T> CompletableFuture<T> begin(Supplier<T> work) {
    return CompletableFuture.supplyAsync(work, task -> new Thread(task).start());
  }

  private CompletableFuture<StrimziDeployment> deploy(ClusterSpec spec) {
    progress.clear();
    return begin(() -> target.deploy(spec));
  }

  private StrimziDeployment create(ClusterSpec spec) {
    CompletableFuture<StrimziDeployment> deployment = deploy(spec);
    operator(spec.name()).create();
    return deployment.join();
  }

  /** Waits until a deployment has seen a state, and checks that it goes on waiting. */
  private void awaitProgress(CompletableFuture<?> deployment, String text)
      throws InterruptedException {
    for (String step = "";
        step == null || !step.contains(text);
        step = progress.poll(100, TimeUnit.MILLISECONDS)) {
      assertThat(deployment).isNotDone();
    }
  }

  @Test
  void acceptsEveryOptionStrictly() {
    acceptsEveryOption(Specs.withKraft(), ApiVersion.V1);
    ResourceClient client = operator("default").resources();
    Resource misspelled =
        new Resource(
            Kind.TOPIC,
            object("apiVersion", Kind.TOPIC.apiVersion(ApiVersion.V1))
                .put("kind", "KafkaTopic")
                .put("metadata", object("name", "a"))
                .put("spec", object("partition", 1))
                .node());
    assertFails(
        FailureCode.API_SERVER_REFUSED,
        () -> client.apply(misspelled, false, true),
        "spec.partition");
  }

  @Test
  void leavesNothingWithoutOperator() {
    assertFails(
        FailureCode.TARGET_UNAVAILABLE,
        () -> target.readyWithin(Duration.ofSeconds(1)).deploy(spec("alone", kafka -> {})),
        "namespace alone");

    assertThat(Observed.read(operator("alone").resources()).resources()).isEmpty();
    assertThat(SERVER.client().namespaces().withName("alone").get().isMarkedForDeletion()).isTrue();
  }

  @Test
  void keepsNamespaceWithWorkloadThatHasNoPods() {
    Namespaces namespaces =
        new Namespaces(TestWriters.in(SERVER.client(), "used"), spec("used", kafka -> {}));
    namespaces.create();
    SERVER
        .client()
        .resource(
            """
            apiVersion: batch/v1
            kind: Job
            metadata: {name: other, namespace: used}
            spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: app}]}}}
            """)
        .create();

    namespaces.deleteIfUnused(operator("used").resources());

    assertThat(SERVER.client().namespaces().withName("used").get().isMarkedForDeletion()).isFalse();
  }

  @Test
  void waitsThroughReadyStatesOfEarlierGenerations() throws InterruptedException {
    ReplayedOperator operator = operator("rolling");
    assertThat(create(spec("rolling", kafka -> {})).plan().spec().kafka().version())
        .isEqualTo("4.3.0");
    long generation = operator.kafka().generation();
    assertThat(target.diff(spec("rolling", kafka -> {})).isEmpty()).isTrue();
    target.deploy(spec("rolling", kafka -> {})).close();
    assertThat(operator.kafka().generation()).isEqualTo(generation);
    ClusterSpec changed =
        spec(
            "rolling",
            kafka ->
                kafka
                    .resources(resources -> resources.heap("400Mi"))
                    .pod(pod -> pod.environment("KEY", "hunter2")));
    assertThat(target.diff(changed).explain())
        .contains("jvmOptions.-Xmx (none) → 400m", "Kafka rolling: its node pools change")
        .doesNotContain("hunter2");

    CompletableFuture<StrimziDeployment> deployment = deploy(changed);
    Resource kafka = operator.awaitChange(generation);
    operator.observePool();
    // The pool is observed, the old pod is ready, and Kafka has the condition Ready.
    awaitProgress(deployment, "Kafka rolling isn't reconciled yet");
    operator.conditions(
        kafka, condition("NotReady", "True", "TimeoutException", "Exceeded timeout"));
    awaitProgress(deployment, "Exceeded timeout");
    operator.conditions(kafka, ready());

    assertThat(deployment.join().plan().spec().kafka().resources().heap())
        .contains(DataSize.of("400Mi"));
    assertThat(target.attach("rolling").plan().spec()).isEqualTo(deployment.join().plan().spec());
    assertThat(target.read("rolling", "rolling").omissions()).isEmpty();
  }

  @Test
  void failsAtOnceIfOperatorRefuses() {
    ReplayedOperator operator = operator("refused");
    create(spec("refused", kafka -> {}));
    long generation = operator.kafka().generation();

    CompletableFuture<StrimziDeployment> deployment =
        deploy(spec("refused", kafka -> kafka.version("4.0.0")));
    operator.conditions(
        operator.awaitChange(generation),
        condition(
            "NotReady",
            "True",
            "UnsupportedKafkaVersionException",
            "Supported versions are: [4.2.0]"));

    assertThatThrownBy(deployment::join)
        .cause()
        .hasMessageContaining("Supported versions are: [4.2.0]")
        .isInstanceOfSatisfying(
            ApplyException.class,
            e -> assertThat(e.code()).isEqualTo(FailureCode.OPERATOR_REFUSED));

    // The same specification, after an upgrade of the operator.
    generation = operator.kafka().generation();
    deployment = deploy(spec("refused", kafka -> kafka.version("4.0.0")));
    operator.conditions(operator.awaitChange(generation), ready());
    assertThat(deployment.join().plan().spec().kafka().version()).isEqualTo("4.0.0");
  }

  @Test
  void warnsThatUpgradeOfClusterThatIsDownIsNotChecked() {
    create(spec("down", kafka -> {}));
    operator("down").replacePod("Ready", "False", "", "");
    progress.clear();

    assertThat(target.diff(spec("down", kafka -> kafka.version("4.3.0"))).isEmpty()).isFalse();
    assertThat(progress).noneMatch(message -> message.contains("not checked"));

    assertThat(target.diff(spec("down", kafka -> kafka.version("4.3.1"))).isEmpty()).isFalse();
    assertThat(progress).anyMatch(message -> message.contains("not checked against Kafka 4.3.1"));
  }

  @Test
  void failsForPendingPodBeforeOperatorDoes() throws InterruptedException {
    ReplayedOperator operator = operator("pending");
    create(spec("pending", kafka -> {}));
    long generation = operator.kafka().generation();

    CompletableFuture<StrimziDeployment> deployment =
        deploy(
            spec(
                "pending",
                kafka -> kafka.placement(placement -> placement.nodeSelector("disk", "ssd"))));
    operator.awaitChange(generation);
    operator.observePool();
    operator.replacePod("PodScheduled", "False", "Unschedulable", "0/3 nodes match the affinity");

    awaitProgress(deployment, "0/3 nodes match the affinity");
    assertThatThrownBy(deployment::join)
        .cause()
        .isInstanceOfSatisfying(
            NotReadyException.class,
            e -> assertThat(e.code()).isEqualTo(FailureCode.NODES_NOT_READY))
        .hasMessageContainingAll(operator.pod(), "0/3 nodes");
    assertThat(target.attach("pending").diagnose().nodes())
        .singleElement()
        .asString()
        .contains("0/3 nodes");
  }

  @Test
  void removesTopicResourceOnlyWhenUnmanaged() throws InterruptedException {
    ReplayedOperator operator = operator("topics");
    CompletableFuture<StrimziDeployment> deployment =
        deploy(spec("topics", kafka -> kafka.topic("kept", topic -> topic.partitions(3))));
    operator.create();
    Resource topic = operator.await(Kind.TOPIC, "topics.kept", any -> true);
    awaitProgress(deployment, "KafkaTopic topics.kept isn't reconciled yet");
    operator
        .resources()
        .objects(Kind.TOPIC)
        .withName(topic.name())
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            object("metadata", object("finalizers", List.of("strimzi.io/topic-operator")))
                .toString());
    operator.conditions(topic, ready());
    deployment.join();
    assertFails(
        FailureCode.UNSUPPORTED_CHANGE,
        () -> target.diff(spec("topics", kafka -> kafka.topic("kept"))),
        "partitions",
        "topic kept");
    assertThat(target.diff(spec("topics", kafka -> {})).explain())
        .contains("KafkaTopic topics.kept", "stays in Kafka");

    deployment = deploy(spec("topics", kafka -> {}));
    topic =
        operator.await(
            Kind.TOPIC,
            "topics.kept",
            now -> now.annotation("strimzi.io/managed").equals(Optional.of("false")));
    assertThat(deployment).isNotDone();
    operator.conditions(topic, object("type", "Unmanaged").put("status", "True"));

    deployment.join();
    assertThat(operator.resources().list(Kind.TOPIC)).isEmpty();
  }

  @Test
  void returnsToKeptVolumesWithTheirClusterId() throws InterruptedException {
    ReplayedOperator operator = operator("kept");
    ClusterSpec spec = spec("kept", kafka -> kafka.storage(persistent("2Gi")));
    StrimziDeployment first = create(spec);
    assertFails(
        FailureCode.UNSUPPORTED_CHANGE,
        () ->
            target.diff(
                cluster("kept")
                    .kraft()
                    .kafka(kafka -> kafka.brokers(3).storage(persistent("1Gi")))
                    .build()),
        "[0, 1, 2]",
        "1Gi");
    operator.status(operator.kafka(), object("kafkaMetadataVersion", "4.3-IV0"));
    assertFails(
        FailureCode.UNSUPPORTED_CHANGE,
        () -> target.diff(spec("kept", kafka -> kafka.version("4.2.1").storage(persistent("3Gi")))),
        "4.3-IV0",
        "allowVolumeExpansion");

    CompletableFuture<Boolean> deletion =
        begin(() -> {
          first.delete();
          return true;
        });
    awaitProgress(
        deletion, "waiting until the Strimzi operator has paused the cluster, before deleting it");
    assertThat(operator.resources().list(Kind.POOL)).hasSize(1);
    operator.confirmPause();
    operator
        .resources()
        .objects(Kind.POOL)
        .withName("kept-broker")
        .waitUntilCondition(Objects::isNull, 3, TimeUnit.MINUTES);
    assertThat(deletion).isNotDone();
    operator.deletePod();
    deletion.join();

    assertThat(Observed.read(operator.resources()).resources()).isEmpty();
    assertFails(FailureCode.NOT_FOUND, () -> target.attach("kept"), "kept");
    assertFails(
        FailureCode.DATA_AT_RISK,
        () -> target.deploy(cluster("kept").kraft(1).kafka(1).build()),
        "controllers [0]");
    assertFails(
        FailureCode.DATA_AT_RISK,
        () ->
            target.deploy(
                spec("kept", kafka -> kafka.storage(ephemeral())).toBuilder()
                    .security(security -> {})
                    .build()),
        "kafka.storage",
        "security");
    recordBrokers(operator, "2");
    assertFails(FailureCode.DATA_AT_RISK, () -> target.deploy(spec), "kafka.brokers");
    recordBrokers(operator, "1");
    create(spec("kept", kafka -> {}));
    assertThat(operator.get(Kind.POOL, "kept-broker").text("/spec/storage/volumes/0/size"))
        .contains("2Gi");
    assertThat(target.diff(spec).changes()).isEmpty();
    assertThat(operator.get(Kind.POOL, "kept-broker").text("/status/clusterId"))
        .isPresent()
        .isEqualTo(first.plan().clusterId());
  }

  @Test
  void givesVolumesOnlyToNewPools() {
    ClusterSpec fresh = spec("fresh", kafka -> {});
    create(fresh);
    create(spec("bare", kafka -> kafka.storage(ephemeral())));
    ClusterSpec bare = spec("bare", kafka -> {});

    assertThat(
            operator("fresh").get(Kind.POOL, "fresh-broker").text("/spec/storage/volumes/0/size"))
        .contains("8Gi");
    assertThat(target.diff(fresh).changes()).isEmpty();
    assertThat(target.diff(bare).changes()).isEmpty();
    assertThat(target.manifests(bare).toYaml()).contains("ephemeral");
  }

  @Test
  void namesAlternativesToMissingDefaultClass() {
    ReplayedOperator operator = operator("classless");
    create(spec("classless", kafka -> {}));
    String claim = "data-0-" + operator.pod();
    operator.deletePod();
    SERVER
        .client()
        .resource(
            new PodBuilder()
                .withNewMetadata()
                .withNamespace("classless")
                .withName(operator.pod())
                .withLabels(new Names("classless", "classless").selector())
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("kafka")
                .withImage("kafka")
                .endContainer()
                .addNewVolume()
                .withName("data")
                .withNewPersistentVolumeClaim(claim, false)
                .endVolume()
                .endSpec()
                .build())
        .create();
    SERVER
        .client()
        .resource(
            new EventBuilder()
                .withNewMetadata()
                .withNamespace("classless")
                .withName("unbound")
                .endMetadata()
                .withNewInvolvedObject()
                .withKind("PersistentVolumeClaim")
                .withNamespace("classless")
                .withName(claim)
                .endInvolvedObject()
                .withType("Normal")
                .withReason("FailedBinding")
                .withMessage(
                    "no persistent volumes available for this claim and no storage class is set")
                .build())
        .create();

    assertThat(target.attach("classless").diagnose().nodes())
        .singleElement()
        .asString()
        .contains("storage(persistent(", "storage(ephemeral())");
  }

  private static void createClaim(String cluster, String name) {
    SERVER
        .client()
        .resource(
            new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace(cluster)
                .withName(name)
                .withLabels(new Names(cluster, cluster).selector())
                .addToAnnotations(InternalLabels.CLUSTER_ID, "AAAAAAAAAAAAAAAAAAAAAQ")
                .endMetadata()
                .withNewSpec()
                .withAccessModes("ReadWriteOnce")
                .withNewResources()
                .addToRequests("storage", new Quantity("1Gi"))
                .endResources()
                .endSpec()
                .build())
        .create();
  }

  /** Checks the code of a failure, and that it names the objects or values that cause it. */
  private static void assertFails(FailureCode code, ThrowingCallable call, String... subjects) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            ProvisioningException.class, e -> assertThat(e.code()).isEqualTo(code))
        .hasMessageContainingAll(subjects);
  }

  @Test
  void letsOperatorEndNoPodWhoseClaimIsBeingDeleted() {
    ReplayedOperator operator = operator("pruned");
    StrimziDeployment deployment =
        create(spec("pruned", kafka -> kafka.storage(persistent("1Gi"))));
    String name = "data-0-" + operator.pod();
    Pod pod = operator.resources().pods().get(0);
    operator.deletePod();
    SERVER
        .client()
        .resource(
            new PodBuilder(pod)
                .editMetadata()
                .withResourceVersion(null)
                .endMetadata()
                .editSpec()
                .withNodeName("node1")
                .addNewVolume()
                .withName("data")
                .withNewPersistentVolumeClaim(name, false)
                .endVolume()
                .endSpec()
                .build())
        .create();
    var claim = SERVER.client().persistentVolumeClaims().inNamespace("pruned").withName(name);
    claim.patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"volumeName\": \"pv-1\"}}");
    claim.delete();
    ClusterSpec next =
        spec(
            "pruned",
            kafka -> kafka.storage(persistent("1Gi")).setting("queued.max.requests", "400"));

    assertFails(FailureCode.DATA_AT_RISK, () -> target.deploy(next), name, "nothing was changed");
    assertThat(deployment.diagnose().toString()).contains(name, "kubectl patch pv pv-1");
    assertFails(FailureCode.DATA_AT_RISK, deployment::delete, name, "nothing was changed");
  }

  @Test
  void keepsVolumesOfOthers() throws InterruptedException {
    ReplayedOperator operator = operator("foreign");
    ClusterSpec spec = spec("foreign", kafka -> kafka.storage(persistent("1Gi")));
    StrimziDeployment deployment = create(spec);
    createClaim("foreign", "data-0-foreign-main-0");
    operator
        .resources()
        .objects(Kind.POOL)
        .withName("foreign-broker")
        .patch(
            PatchContext.of(PatchType.JSON),
            "[{\"op\": \"add\", \"path\": \"/spec/storage/volumes/-\", \"value\": {\"id\": 1, \"type\": \"persistent-claim\", \"size\": \"1Gi\"}}]");
    assertFails(
        FailureCode.DATA_AT_RISK, () -> target.forceConflicts().deploy(spec), "the volumes 0, 1");
    var pools = operator.resources().objects(Kind.POOL);
    var added = pools.withName("foreign-broker").require();
    added.setMetadata(
        new ObjectMetaBuilder()
            .withName("added")
            .addToLabels("strimzi.io/cluster", "foreign")
            .build());
    pools.resource(added).create();
    assertFails(FailureCode.NOT_OWNED, deployment::delete, "added");
    pools.withName("added").delete();

    CompletableFuture<Boolean> deletion =
        begin(() -> {
          deployment.deleteWithVolumes();
          return true;
        });
    awaitProgress(
        deletion, "waiting until the Strimzi operator has paused the cluster, before deleting it");
    operator.confirmPause();
    operator.deletePod();
    // This API server has no controller that removes the finalizer.
    SERVER
        .client()
        .persistentVolumeClaims()
        .inNamespace("foreign")
        .withName("data-0-" + operator.pod())
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\": {\"finalizers\": null}}");
    deletion.join();

    assertThat(operator.resources().claims(Map.of()))
        .singleElement()
        .matches(claim ->
            !claim.isMarkedForDeletion()
                && claim.getMetadata().getName().equals("data-0-foreign-main-0"));
    assertFails(FailureCode.DATA_AT_RISK, () -> target.deploy(spec), "data-0-foreign-main-0");
  }

  @Test
  void continuesAfterInterruptionWhilePaused() {
    ReplayedOperator operator = operator("resumed");
    ClusterSpec spec = spec("resumed", kafka -> {});
    create(spec);
    Resource kafka = operator.kafka();
    operator
        .resources()
        .objects(Kind.KAFKA)
        .withName("resumed")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            object("metadata", object("annotations", object(Resource.PAUSE, "true"))).toString());
    assertFails(FailureCode.CONCURRENT_CHANGE, () -> target.deploy(spec), "Kafka resumed");
    // As an interrupted deletion leaves it.
    operator.resources().setPaused(kafka, true);
    operator.confirmPause();

    CompletableFuture<StrimziDeployment> deployment = deploy(spec);
    operator.conditions(operator.awaitChange(0), ready());

    assertThat(deployment.join().plan().name()).isEqualTo("resumed");
    assertThat(target.diff(spec).isEmpty()).isTrue();
  }

  @Test
  void refusesObjectsAndFieldsOfOthers() {
    ReplayedOperator operator = operator("shared");
    create(spec("shared", kafka -> {}));
    SERVER
        .client()
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withName("app")
                .withNamespace("shared")
                .endMetadata()
                .build())
        .create();
    ClusterSpec secured =
        spec("shared", kafka -> {}).toBuilder()
            .security(security -> security.user("app", user -> user.produce("orders")))
            .build();
    assertFails(FailureCode.NOT_OWNED, () -> target.deploy(secured), "Secret app");

    operator
        .resources()
        .objects(Kind.KAFKA)
        .withName("shared")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            object("spec", object("kafka", object("config", object("min.insync.replicas", "2"))))
                .toString());
    long generation = operator.kafka().generation();
    assertFails(
        FailureCode.API_SERVER_REFUSED,
        () -> target.deploy(spec("shared", kafka -> {})),
        "min.insync.replicas",
        "forceConflicts()");
    CompletableFuture<StrimziDeployment> forced =
        begin(() -> target.forceConflicts().deploy(spec("shared", kafka -> {})));
    operator.conditions(operator.awaitChange(generation), ready());
    forced.join();
    assertThat(operator.kafka().text("/spec/kafka/config/min.insync.replicas")).contains("1");
  }

  @Test
  void refusesResourcesOfOthersAndFewerReplicas() {
    ReplayedOperator operator = operator("taken");
    CompletableFuture<StrimziDeployment> deployment =
        deploy(spec("taken", kafka -> kafka.topic("own", topic -> topic.replicas(1))));
    operator.create();
    operator.conditions(operator.await(Kind.TOPIC, "taken.own", any -> true), ready());
    ClusterSpec spec = deployment.join().spec();
    var topics = operator.resources().objects(Kind.TOPIC);
    PatchContext merge = PatchContext.of(PatchType.JSON_MERGE);

    topics.withName("taken.own").patch(merge, "{\"spec\": {\"replicas\": 2}}");
    operator.conditions(operator.get(Kind.TOPIC, "taken.own"), ready());
    assertFails(FailureCode.UNSUPPORTED_CHANGE, () -> target.diff(spec), "replicas of topic own");

    topics
        .withName("taken.own")
        .patch(merge, "{\"metadata\": {\"finalizers\": [\"example.com/keep\"]}}");
    topics.withName("taken.own").delete();
    assertFails(FailureCode.CONCURRENT_CHANGE, () -> target.deploy(spec), "is being deleted");

    var foreign = topics.withName("taken.own").require();
    foreign.setMetadata(
        new ObjectMetaBuilder()
            .withName("taken.added")
            .addToLabels("strimzi.io/cluster", "taken")
            .build());
    foreign.setAdditionalProperty("spec", Map.of("topicName", "added"));
    topics.resource(foreign).create();
    assertFails(
        FailureCode.NOT_OWNED,
        () -> target.deploy(spec.withoutTopic("own").editTopic("added", topic -> {})),
        "didn't create it for this cluster",
        "leave the topic added out");
  }

  @Test
  void refusesKeptClaimsThatNodesCantStartWith() {
    SERVER
        .client()
        .resource(new NamespaceBuilder().withNewMetadata().withName("left").endMetadata().build())
        .create();
    createClaim("left", "data-0-" + operator("left").pod());
    var claim =
        SERVER
            .client()
            .persistentVolumeClaims()
            .inNamespace("left")
            .withName("data-0-" + operator("left").pod());
    PatchContext merge = PatchContext.of(PatchType.JSON_MERGE);
    ClusterSpec spec =
        cluster(spec("left", kafka -> kafka.storage(persistent("1Gi"))))
            .inExistingNamespace("left")
            .build();

    assertFails(
        FailureCode.DATA_AT_RISK,
        () ->
            target.deploy(
                cluster(spec)
                    .kraft(kraft -> kraft.controllers(1).storage(persistent("1Gi")))
                    .build()),
        "none for the first controller");
    claim.patch(
        merge,
        object("metadata", object("annotations", object(InternalLabels.CLUSTER_ID, "-")))
            .toString()
            .replace("\"-\"", "null"));
    assertFails(FailureCode.DATA_AT_RISK, () -> target.deploy(spec), "no cluster id");
    claim.patch(
        merge, object("metadata", object("labels", object(Labels.CLUSTER, "left"))).toString());
    assertFails(
        FailureCode.DATA_AT_RISK, () -> target.deploy(spec), "A cluster of KubernetesTarget");
  }

  private static void recordBrokers(ReplayedOperator operator, String count) {
    SERVER
        .client()
        .persistentVolumeClaims()
        .inNamespace("kept")
        .withName("data-0-" + operator.pod())
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            object("metadata", object("annotations", object(NodeRenderer.BROKERS, count)))
                .toString());
  }

  @Test
  void waitsForRestartsByNewLabel() throws InterruptedException {
    ReplayedOperator operator = operator("labelled");
    create(spec("labelled", kafka -> {}));
    long generation = operator.kafka().generation();

    CompletableFuture<StrimziDeployment> deployment =
        deploy(spec("labelled", kafka -> {}).toBuilder().label("team", "shop").build());
    awaitProgress(deployment, "Kafka labelled isn't reconciled yet");
    operator.conditions(operator.awaitChange(generation), ready());

    assertThat(deployment.join().plan().spec().labels()).containsKey("team");
  }

  @Test
  void refusesOpenLoadBalancerUnlessItRunsSo() {
    ClusterSpec plain = spec("open", kafka -> {});
    ClusterSpec open = cluster(plain).expose(loadBalancerPerBroker()).build();
    assertFails(FailureCode.INVALID_SPECIFICATION, () -> target.diff(open), "[PLAN-152]");
    create(plain).close();
    assertFails(FailureCode.INVALID_SPECIFICATION, () -> target.deploy(open), "[PLAN-152]");

    SERVER
        .client()
        .genericKubernetesResources("kafka.strimzi.io/v1", "Kafka")
        .inNamespace("open")
        .withName("open")
        .patch(
            PatchContext.of(PatchType.JSON),
            """
            [{"op": "add", "path": "/spec/kafka/listeners/-",
              "value": {"name": "external", "port": 9094, "type": "loadbalancer", "tls": false}}]
            """);

    assertThat(target.diff(open).warnings())
        .extracting(Problem::code)
        .contains(ProblemCode.OPEN_LOAD_BALANCER);
  }

  @Test
  void refusesBrokersBehindOneAddress() {
    ClusterPlan plan =
        StrimziPlanner.plan(
            cluster("same")
                .kraft()
                .kafka(2)
                .inExistingNamespace("default")
                .expose(loadBalancerPerBroker())
                .build(),
            ApiVersion.V1,
            Optional.empty(),
            Optional.empty());
    Names names = Names.of(plan.spec());
    ListenerPlan listener =
        plan.listeners().stream().filter(ListenerPlan::opensOutside).findAny().orElseThrow();
    for (int id : plan.brokerIds()) {
      createLoadBalancer(names, names.service(listener.name(), listener.port(), id), "192.0.2.1");
    }

    assertFails(
        FailureCode.ADDRESS_UNAVAILABLE,
        new ExternalAddresses(SERVER.client(), plan)::requireDistinct,
        "192.0.2.1");
  }

  @Test
  void readsAssignedBootstrapAddress() {
    ClusterPlan plan =
        StrimziPlanner.plan(
            cluster("first")
                .kraft()
                .kafka(2)
                .inExistingNamespace("default")
                .expose(loadBalancerPerBroker().withBootstrap())
                .expose(
                    "ports", nodePortPerBroker().host("kafka.example.com").bootstrapPort(30_990))
                .build(),
            ApiVersion.V1,
            Optional.empty(),
            Optional.empty());
    ExternalAddresses addresses = new ExternalAddresses(SERVER.client(), plan);
    ListenerPlan listener = plan.listener("external");
    assertThat(addresses.ofBootstrap(listener)).isEmpty();

    createLoadBalancer(Names.of(plan.spec()), "first-kafka-external-bootstrap", "192.0.2.9");

    assertThat(addresses.withBootstrapAddress(listener).bootstrapAddresses())
        .containsExactly(new Endpoint("192.0.2.9", listener.port()));
    assertThat(addresses.ofBootstrap(plan.listener("ports")))
        .containsExactly(new Endpoint("kafka.example.com", 30_990));
  }

  private static void createLoadBalancer(Names names, String name, String address) {
    Service service =
        SERVER
            .client()
            .resource(
                new ServiceBuilder()
                    .withNewMetadata()
                    .withNamespace(names.namespace())
                    .withName(name)
                    .withLabels(names.selector())
                    .endMetadata()
                    .withNewSpec()
                    .withType("LoadBalancer")
                    .addNewPort()
                    .withPort(9094)
                    .endPort()
                    .endSpec()
                    .build())
            .create();
    SERVER
        .client()
        .resource(
            service
                .edit()
                .editStatus()
                .editLoadBalancer()
                .addNewIngress()
                .withIp(address)
                .endIngress()
                .endLoadBalancer()
                .endStatus()
                .build())
        .updateStatus();
  }

  @Test
  void givesUpOnPodThatKeepsCrashing() {
    PodDiagnosis diagnosis = new PodDiagnosis(SERVER.client(), "default");

    assertThat(diagnosis.hasFailed(crashed(1))).isFalse();
    assertThat(diagnosis.hasFailed(crashed(3))).isTrue();
    assertThat(diagnosis.of(crashed(3)).log())
        .isEqualTo("kubectl logs -n default broker-0 -c kafka");
  }

  private static Pod crashed(int restarts) {
    return new PodBuilder()
        .withNewMetadata()
        .withName("broker-0")
        .withUid("1")
        .endMetadata()
        .withNewSpec()
        .endSpec()
        .withNewStatus()
        .addNewContainerStatus()
        .withName("kafka")
        .withReady(false)
        .withRestartCount(restarts)
        .withNewState()
        .withNewTerminated()
        .withExitCode(1)
        .endTerminated()
        .endState()
        .endContainerStatus()
        .endStatus()
        .build();
  }

  @Test
  void logsWarningsAndShowsThemInEmptyDiff() {
    ClusterSpec spec = spec("warned", kafka -> kafka.setting("num.io.thread", "8"));

    assertThat(LoggedWarnings.during(() -> create(spec).close()))
        .singleElement()
        .asString()
        .contains("fix: use num.io.threads");
    assertThat(target.diff(spec).isEmpty()).isTrue();
    assertThat(target.diff(spec).explain()).startsWith("nothing to change\nwarnings\n  [PLAN-042]");
  }
}
