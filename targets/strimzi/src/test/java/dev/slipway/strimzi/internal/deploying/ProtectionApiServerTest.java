package dev.slipway.strimzi.internal.deploying;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.strimzi.internal.deploying.ReplayedOperator.condition;
import static dev.slipway.strimzi.internal.deploying.ReplayedOperator.ready;
import static dev.slipway.strimzi.internal.resource.Json.object;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.internal.time.WaitLimit;
import dev.slipway.core.model.AclSpec;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.session.TargetOptions;
import dev.slipway.strimzi.StrimziTarget;
import dev.slipway.strimzi.internal.rendering.ResourceRenderer;
import dev.slipway.strimzi.internal.rendering.StrimziPlanner;
import dev.slipway.strimzi.internal.resource.Json;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Names;
import dev.slipway.strimzi.internal.resource.Resource;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.StrimziDefinitions;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the order of retention changes, the manual changes that stay, and the risks of a diff. */
@Tag("api-server")
@org.junit.jupiter.api.Timeout(value = 5, unit = TimeUnit.MINUTES)
class ProtectionApiServerTest {
  /** A server of its own, since other tests replace the definitions. */
  @RegisterExtension
  static final ApiServerExtension SERVER = new ApiServerExtension(ProtectionApiServerTest.class);

  private static final String RETENTION = "retention.ms";
  private static final String DEFAULT = "log.retention.ms";
  private static final String POLICY = "cleanup.policy";
  private static final String DAY = "86400000";
  private static final String WEEK = "604800000";
  private static final String MONTH = "2592000000";
  private static final String YEAR = "31536000000";
  private static final String PROTECTING = "have their own retention";

  private final BlockingQueue<String> progress = new LinkedBlockingQueue<>();
  private final StrimziTarget target =
      StrimziTarget.of(SERVER.client()).progress(step -> progress.add(step.message()));
  private String name = "";

  @BeforeAll
  static void installDefinitions() throws IOException {
    StrimziDefinitions.install(SERVER.client(), "1.2.0");
  }

  private void use(String cluster) {
    name = cluster;
  }

  private ReplayedOperator operator() {
    return new ReplayedOperator(
        ResourceClient.of(TestWriters.in(SERVER.client(), name), new Names(name, name)));
  }

  private ClusterSpec spec(Consumer<KafkaSpec.Builder> options) {
    return cluster(name)
        .kraft()
        .kafka(kafka -> options.accept(kafka.brokers(1).storage("1Gi")))
        .build();
  }

  /** Returns a cluster with the topic {@code audit}. */
  private ClusterSpec spec(Map<String, String> ofBrokers, Map<String, String> ofTopic) {
    return spec(
        kafka -> kafka.settings(ofBrokers).topic("audit", topic -> topic.settings(ofTopic)));
  }

  private ClusterSpec withUser(Consumer<UserSpec.Builder> options) {
    return spec(kafka -> {}).toBuilder()
        .security(security -> security.user("app", options))
        .build();
  }

  private static CompletableFuture<Void> begin(Runnable work) {
    return CompletableFuture.runAsync(work, task -> new Thread(task).start());
  }

  private CompletableFuture<Void> begin(StrimziTarget with, ClusterSpec spec) {
    progress.clear();
    return begin(() -> with.deploy(spec).close());
  }

  /** Acts as an operator that carries out everything, until a deployment has ended. */
  private void finish(CompletableFuture<Void> deployment) {
    List<? extends SharedIndexInformer<?>> controllers =
        Stream.of(Kind.KAFKA, Kind.TOPIC, Kind.USER).map(operator()::reconcile).toList();
    try {
      deployment.join();
    } finally {
      controllers.forEach(SharedIndexInformer::close);
    }
  }

  private void create(ClusterSpec spec) {
    CompletableFuture<Void> deployment = begin(target, spec);
    operator().create();
    finish(deployment);
  }

  private void deploy(ClusterSpec spec) {
    finish(begin(target, spec));
  }

  private void awaitProgress(CompletableFuture<?> deployment, String text)
      throws InterruptedException {
    for (String step = "";
        step == null || !step.contains(text);
        step = progress.poll(100, TimeUnit.MILLISECONDS)) {
      assertThat(deployment).isNotDone();
    }
  }

  /** Deploys while no operator reacts, so that the call ends at its first wait. */
  private void interrupt(ClusterSpec spec) {
    assertFails(
        FailureCode.TIMED_OUT, () -> target.readyWithin(Duration.ofSeconds(1)).deploy(spec));
  }

  private static void assertFails(FailureCode code, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            ProvisioningException.class, e -> assertThat(e.code()).isEqualTo(code));
  }

  private Resource topic() {
    return operator().get(Kind.TOPIC, name + ".audit");
  }

  private Resource user() {
    return operator().get(Kind.USER, "app");
  }

  /** Changes a resource as {@code kubectl patch} does, and reports it as ready. */
  private void patch(Resource resource, String json) {
    operator()
        .resources()
        .objects(resource.kind())
        .withName(resource.name())
        .patch(
            new PatchContext.Builder()
                .withPatchType(PatchType.JSON_MERGE)
                .withFieldManager("kubectl-patch")
                .build(),
            json);
    operator().conditions(operator().get(resource.kind(), resource.name()), ready());
  }

  private void set(Resource resource, String setting, Object json) {
    String config = "{\"config\": {\"%s\": %s}}".formatted(setting, json);
    patch(
        resource,
        (resource.kind() == Kind.KAFKA ? "{\"spec\": {\"kafka\": %s}}" : "{\"spec\": %s}")
            .formatted(config));
  }

  private static Stream<String> places(Changes changes) {
    return changes.warnings().stream()
        .filter(warning -> warning.toString().contains("leaves that as it is"))
        .map(Problem::place);
  }

  /**
   * Checks that the topic operator sets a value. It leaves out one whose text equals that of the
   * inherited value.
   */
  private void assertSetInKafka(String setting, String inherited) {
    assertThat(topic().config()).containsOnlyKeys(setting);
    assertThat(topic().config().get(setting))
        .isNotEqualTo(inherited)
        .isEqualToIgnoringWhitespace(inherited);
  }

  private boolean hasRisk(ClusterSpec spec, Risk.Kind kind) {
    return target.diff(spec).summary().has(kind);
  }

  @ParameterizedTest
  @CsvSource({
    "millis, log.retention.ms, 2592000000, 86400000, retention.ms, 2592000000",
    "hours, log.retention.hours, 720, 24, retention.ms, 2592000000",
    "bytes, log.retention.bytes, -1, 1073741824, retention.bytes, -1",
    "policy, log.cleanup.policy, compact, delete, cleanup.policy, compact"
  })
  void givesTopicItsValueBeforeDefaultGetsStricter(
      String cluster, String ofBrokers, String before, String after, String ofTopic, String own)
      throws InterruptedException {
    use(cluster);
    create(spec(Map.of(ofBrokers, before), Map.of()));
    ClusterSpec moved = spec(Map.of(ofBrokers, after), Map.of(ofTopic, own));
    Changes diff = target.diff(moved);
    assertThat(diff.steps().stream().map(Step::kind))
        .containsExactly(Step.Kind.SETTINGS, Step.Kind.OPERATOR, Step.Kind.TOPICS);
    assertThat(diff.summary().risks())
        .filteredOn(risk -> risk.kind() == Risk.Kind.DELETES_DATA)
        .singleElement()
        .asString()
        .doesNotContain("audit");

    CompletableFuture<Void> deployment = begin(target, moved);
    awaitProgress(deployment, PROTECTING);
    assertSetInKafka(ofTopic, own);
    assertThat(operator().kafka().config()).containsEntry(ofBrokers, before);
    finish(deployment);

    assertThat(operator().kafka().config()).containsEntry(ofBrokers, after);
    assertThat(topic().config()).isEqualTo(Map.of(ofTopic, own));
    assertThat(target.diff(moved).isEmpty()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"specified", "patched", "leaving"})
  void setsValueAgainThatEqualsFormerDefault(String cluster) throws InterruptedException {
    use(cluster);
    Map<String, String> own = Map.of(RETENTION, cluster.equals("patched") ? DAY : MONTH);
    create(spec(Map.of(DEFAULT, MONTH), own));
    if (cluster.equals("patched")) {
      set(topic(), RETENTION, MONTH);
    }
    boolean leaves = cluster.equals("leaving");
    ClusterSpec next =
        leaves ? spec(kafka -> kafka.setting(DEFAULT, DAY)) : spec(Map.of(DEFAULT, DAY), own);
    assertThat(target.diff(next).explain()).contains("retention.ms is set again");

    CompletableFuture<Void> deployment = begin(target, next);
    awaitProgress(deployment, PROTECTING);
    assertSetInKafka(RETENTION, MONTH);
    assertThat(operator().kafka().config()).containsEntry(DEFAULT, MONTH);
    operator().conditions(topic(), ready());
    operator()
        .conditions(
            operator().await(Kind.KAFKA, name, kafka -> kafka.config().containsValue(DAY)),
            ready());
    Resource last =
        operator()
            .await(
                Kind.TOPIC, topic().name(), now -> now.config().equals(Map.of(RETENTION, MONTH)));
    operator()
        .conditions(last, leaves ? object("type", "Unmanaged").put("status", "True") : ready());
    deployment.join();

    assertThat(target.diff(next).isEmpty()).isTrue();
  }

  @Test
  void removesValueOfTopicWhenBrokersHaveLongerDefault() throws InterruptedException {
    use("reverse");
    create(spec(Map.of(DEFAULT, DAY), Map.of(RETENTION, MONTH)));
    ClusterSpec moved = spec(Map.of(DEFAULT, MONTH), Map.of());
    assertThat(hasRisk(moved, Risk.Kind.DELETES_DATA)).isFalse();
    interrupt(moved);

    CompletableFuture<Void> deployment = begin(target, moved);
    awaitProgress(deployment, "Kafka reverse isn't reconciled yet");
    assertThat(operator().kafka().config()).containsEntry(DEFAULT, MONTH);
    assertThat(topic().config()).containsEntry(RETENTION, MONTH);
    finish(deployment);

    assertThat(topic().config()).isEmpty();
  }

  @Test
  void keepsFormerDefaultInTopicUntilItIsCompacted() {
    use("compacted");
    create(spec(Map.of(DEFAULT, MONTH), Map.of()));
    ClusterSpec next = spec(Map.of(DEFAULT, DAY), Map.of(POLICY, "compact"));
    SharedIndexInformer<?> topics = operator().reconcile(Kind.TOPIC);
    try (topics) {
      CompletableFuture<Void> deployment = begin(target, next);
      operator()
          .conditions(
              operator().await(Kind.KAFKA, name, kafka -> kafka.config().containsValue(DAY)),
              condition("NotReady", "True", "InvalidResourceException", "invalid"));
      assertThatThrownBy(deployment::join).hasMessageContaining("refuses");
    }
    assertSetInKafka(RETENTION, MONTH);

    assertThat(places(target.diff(next))).isEmpty();
    deploy(next);

    assertThat(topic().config()).isEqualTo(Map.of(POLICY, "compact"));
  }

  @Test
  void waitsForTopicThatInterruptedDeploymentHasChanged() {
    use("resumed");
    create(spec(Map.of(DEFAULT, MONTH), Map.of()));
    ClusterSpec moved = spec(Map.of(DEFAULT, DAY), Map.of(RETENTION, MONTH));

    interrupt(moved);
    interrupt(moved);
    operator().conditions(topic(), condition("Ready", "False", "NotSupported", "no"));
    assertFails(FailureCode.DATA_AT_RISK, () -> target.deploy(moved));
    assertThat(operator().kafka().config()).containsEntry(DEFAULT, MONTH);
    assertThat(hasRisk(moved, Risk.Kind.DELETES_DATA)).isTrue();

    operator().conditions(topic(), ready());
    deploy(moved);
    assertThat(operator().kafka().config()).containsEntry(DEFAULT, DAY);
  }

  @Test
  void protectsTopicFromDefaultThatOperatorHasNotCarriedOut() throws InterruptedException {
    use("late");
    create(spec(Map.of(DEFAULT, MONTH), Map.of()));
    interrupt(spec(Map.of(DEFAULT, DAY), Map.of()));

    CompletableFuture<Void> deployment =
        begin(target, spec(Map.of(DEFAULT, DAY), Map.of(RETENTION, MONTH)));
    awaitProgress(deployment, PROTECTING);

    assertSetInKafka(RETENTION, MONTH);
    finish(deployment);
  }

  @Test
  void refusesStricterDefaultIfTopicIsNotManaged() {
    use("unmanaged");
    create(spec(Map.of(DEFAULT, MONTH), Map.of()));
    patch(topic(), "{\"metadata\": {\"annotations\": {\"strimzi.io/managed\": \"false\"}}}");

    assertFails(
        FailureCode.DATA_AT_RISK,
        () -> target.deploy(spec(Map.of(DEFAULT, DAY), Map.of(RETENTION, MONTH))));

    assertThat(operator().kafka().config()).containsEntry(DEFAULT, MONTH);
  }

  @Test
  void changesNoDefaultWhileTopicWithoutResourceCantBeRead() {
    use("unread");
    create(spec(kafka -> kafka.setting(DEFAULT, MONTH)));
    operator().deletePod();
    ClusterSpec moved = spec(Map.of(DEFAULT, DAY), Map.of(RETENTION, MONTH));

    assertThat(target.diff(moved).summary().notCompared())
        .containsExactly("topics, since no broker is ready");
    assertFails(FailureCode.DATA_AT_RISK, () -> target.deploy(moved));

    assertThat(operator().kafka().config()).containsEntry(DEFAULT, MONTH);
  }

  private TargetContext context(ClusterSpec spec) {
    return TargetContext.of(
        TargetOptions.of(SERVER.client(), WaitLimit.exact(Duration.ofMinutes(3))),
        ClusterRef.of(spec));
  }

  /** Compares a specification with a cluster whose topic has no {@code KafkaTopic}. */
  private ManualChanges adopting(ClusterSpec spec, Map<String, String> inKafka) {
    TargetContext call = context(spec);
    ResourceClient client = operator().resources();
    Observed observed = Observed.read(client);
    ClusterPlan plan =
        StrimziPlanner.plan(spec, client.api(), observed.kafkaVersion(), observed.clusterId());
    ResourceDifference specified =
        new ResourceDifference(
            plan,
            new ResourceRenderer(spec, plan, client.api()).render(call.providers()),
            observed);
    return new ManualChanges(
        new DeploymentRequest(call, client, call.begin(), specified),
        specified,
        List.of(TopicSpec.builder().name("audit").partitions(1).settings(inKafka).build()));
  }

  @Test
  void comparesTopicWithoutResourceWithItsSettingsInKafka() {
    use("adopted");
    create(spec(kafka -> kafka.setting(DEFAULT, MONTH)));
    ClusterSpec shorter = spec(Map.of(DEFAULT, MONTH), Map.of(RETENTION, WEEK));
    assertThat(
            new LiveRisks(adopting(shorter, Map.of(RETENTION, YEAR)), Optional.empty())
                .risks(context(shorter).providers().json()))
        .singleElement()
        .asString()
        .contains("audit", YEAR, WEEK);

    ClusterSpec moved =
        spec(kafka ->
            kafka
                .setting(DEFAULT, DAY)
                .topic("audit", topic -> topic.partitions(3).setting(RETENTION, MONTH)));
    ResourceClient client = operator().resources();
    SharedIndexInformer<?> topics = operator().reconcile(Kind.TOPIC);
    try (topics;
        RequestExecutor requests = new RequestExecutor()) {
      new RetentionOrder(adopting(moved, Map.of()))
          .protectTopics(client, requests, context(moved).begin(), false);
    }
    assertSetInKafka(RETENTION, MONTH);
    assertThat(topic().text("/spec/partitions")).contains("1");

    // After delete(), the former specification is unknown.
    client.delete(topic());
    client.delete(operator().get(Kind.SECRET, client.names().state()));
    assertThat(
            adopting(shorter, Map.of(RETENTION, YEAR))
                .difference()
                .rendered(Kind.TOPIC)
                .get(0)
                .config())
        .containsEntry(RETENTION, YEAR);
  }

  @Test
  void keepsRetentionThatWasRaisedInTopic() {
    use("raised");
    ClusterSpec spec = spec(Map.of(), Map.of(RETENTION, DAY));
    create(spec);
    set(topic(), RETENTION, MONTH);

    Changes diff = target.diff(spec);
    assertThat(diff.isEmpty()).isTrue();
    assertThat(diff.warnings())
        .anySatisfy(warning ->
            assertThat(warning.toString())
                .contains("PLAN-160", "kafka.topics[audit]", MONTH, "KafkaTopic")
                .doesNotContain("deployApproved"));
    ClusterSpec other = spec(Map.of(), Map.of(RETENTION, DAY, "segment.ms", DAY));
    assertThat(hasRisk(other, Risk.Kind.DELETES_DATA)).isFalse();
    deploy(other);
    assertThat(topic().config()).isEqualTo(Map.of(RETENTION, MONTH, "segment.ms", DAY));
    finish(begin(target.forceConflicts(), spec));
    assertThat(topic().config()).isEqualTo(Map.of(RETENTION, MONTH));

    ClusterSpec longer = spec(Map.of("num.io.threads", "4"), Map.of(RETENTION, WEEK));
    assertThat(target.diff(longer).summary().risks())
        .singleElement()
        .asString()
        .contains(MONTH, WEEK);
    interrupt(longer);
    assertThat(hasRisk(longer, Risk.Kind.DELETES_DATA)).isTrue();
    deploy(longer);
    assertThat(topic().config()).isEqualTo(Map.of(RETENTION, WEEK));

    set(topic(), RETENTION, MONTH);
    deploy(longer);
    assertThat(topic().config()).isEqualTo(Map.of(RETENTION, MONTH));
    ClusterSpec removed = spec(Map.of("num.io.threads", "4"), Map.of());
    assertThat(hasRisk(removed, Risk.Kind.DELETES_DATA)).isTrue();
    deploy(removed);
    assertThat(topic().config()).isEmpty();
  }

  @Test
  void undoesOnlyNamedManualChanges() {
    use("named");
    ClusterSpec spec =
        spec(Map.of(), Map.of(RETENTION, DAY)).toBuilder()
            .security(security -> security.user("app", user -> user.produce("audit")))
            .build();
    create(spec);
    set(topic(), RETENTION, MONTH);
    deny("*");

    assertThat(target.diff(spec).summary().kept()).hasSize(2);
    assertThat(target.diff(spec).warnings().toString())
        .contains("undoManualChanges(\"topic/audit\")");
    StrimziTarget ofTopic = target.undoManualChanges("topic/audit", "topic/other");
    assertThat(ofTopic.diff(spec).summary().risks())
        .extracting(Risk::kind)
        .containsExactly(Risk.Kind.DELETES_DATA);
    finish(begin(ofTopic, spec));
    assertThat(topic().config()).isEqualTo(Map.of(RETENTION, DAY));
    assertThat(denials()).containsExactly("*");

    StrimziTarget ofUser = target.undoManualChanges("user/app");
    assertThat(ofUser.diff(spec).summary().risks())
        .extracting(Risk::kind)
        .containsExactly(Risk.Kind.WEAKENS_SECURITY);
    finish(begin(ofUser, spec));
    assertThat(denials()).isEmpty();

    patch(user(), "{\"spec\": {\"authorization\": null}}");
    assertThat(target.diff(spec).summary().risks())
        .singleElement()
        .asString()
        .contains("removed by hand");

    ClusterSpec withoutRules = spec.withoutUser("app").editUser("app", user -> {});
    deploy(withoutRules);
    deny("*");
    finish(begin(ofUser, withoutRules));
    assertThat(denials()).isEmpty();
    assertThat(target.diff(withoutRules).isEmpty()).isTrue();
  }

  @Test
  void ratesNameOfRemovedUser() {
    use("reused");
    ClusterSpec spec = withUser(user -> user.write("audit"));
    create(spec);

    deploy(spec.withoutUser("app"));
    deploy(spec.withoutUser("app").editUser("other", user -> {}));

    assertThat(target.diff(spec.editUser("other", user -> {})).summary().risks())
        .singleElement()
        .asString()
        .contains("removed user", "security.users[app]");
    assertThat(
            target
                .diff(
                    spec.withoutUser("app")
                        .editUser("other", user -> {})
                        .editUser("new", user -> {}))
                .summary()
                .risks())
        .isEmpty();
  }

  @Test
  void keepsAddedAndRemovedSettingsOfTopic() {
    use("edited");
    ClusterSpec spec =
        spec(Map.of(), Map.of("retention.bytes", "1073741824", POLICY, "compact,delete"));
    create(spec);
    set(topic(), RETENTION, MONTH);
    set(topic(), "retention.bytes", "null");
    set(topic(), POLICY, "[\"compact\"]");

    assertThat(places(target.diff(spec))).hasSize(3);
    Map<String, String> settings = new HashMap<>(spec.kafka().topics().get(0).settings());
    settings.put("segment.ms", DAY);
    finish(begin(target.forceConflicts(), spec(Map.of(), settings)));
    assertThat(topic().config())
        .isEqualTo(Map.of(RETENTION, MONTH, POLICY, "compact", "segment.ms", DAY));

    ClusterSpec adopted = spec(Map.of(), Map.of(RETENTION, MONTH, POLICY, "compact"));
    deploy(adopted);
    assertThat(places(target.diff(adopted))).isEmpty();

    ClusterSpec longer = spec(Map.of("num.io.threads", "4"), Map.of(RETENTION, YEAR));
    interrupt(longer);
    deploy(longer);
    assertThat(topic().config()).isEqualTo(Map.of(RETENTION, YEAR));
  }

  @Test
  void keepsRetentionThatIsRaisedWhileNodesChange() throws InterruptedException {
    use("meanwhile");
    create(spec(Map.of(), Map.of(RETENTION, DAY)));

    CompletableFuture<Void> deployment =
        begin(
            target.forceConflicts(),
            spec(Map.of("num.io.threads", "4"), Map.of(RETENTION, DAY, "segment.ms", DAY)));
    awaitProgress(deployment, "Kafka meanwhile isn't reconciled yet");
    set(topic(), RETENTION, MONTH);
    finish(deployment);

    assertThat(topic().config()).isEqualTo(Map.of(RETENTION, MONTH, "segment.ms", DAY));
  }

  @Test
  void keepsRetentionThatWasRaisedInKafkaResource() {
    use("brokers");
    create(spec(Map.of("log.retention.hours", "24"), Map.of()));
    set(operator().kafka(), "log.retention.hours", 48);
    set(operator().kafka(), DEFAULT, MONTH);

    ClusterSpec other = spec(Map.of("log.retention.hours", "24", "num.io.threads", "4"), Map.of());
    assertThat(places(target.diff(other))).containsExactly("kafka.settings[log.retention.ms]");
    assertThat(target.diff(other).summary().risks()).isEmpty();
    finish(begin(target.forceConflicts(), other));
    assertThat(operator().kafka().config())
        .containsAllEntriesOf(
            Map.of(DEFAULT, MONTH, "log.retention.hours", "48", "num.io.threads", "4"));

    ClusterSpec changed = spec(Map.of("log.retention.hours", "72"), Map.of());
    assertThat(hasRisk(changed, Risk.Kind.DELETES_DATA)).isTrue();
    deploy(changed);
    assertThat(operator().kafka().config())
        .containsEntry("log.retention.hours", "72")
        .doesNotContainKey(DEFAULT);
  }

  @Test
  void ratesOtherManualChangesAndStillRefusesTheirConflicts() {
    use("conflict");
    String unclean = "unclean.leader.election.enable";
    create(spec(Map.of(), Map.of(RETENTION, DAY, unclean, "true")));
    set(topic(), RETENTION, MONTH);
    set(topic(), unclean, false);

    assertThat(
            hasRisk(
                spec(Map.of(), Map.of(RETENTION, DAY, unclean, "true")), Risk.Kind.DELETES_DATA))
        .isTrue();
    assertFails(
        FailureCode.API_SERVER_REFUSED,
        () -> target.deploy(spec(Map.of(), Map.of(RETENTION, WEEK, unclean, "true"))));
    assertThat(topic().config()).containsEntry(RETENTION, MONTH);
  }

  @Test
  void continuesDeploymentOfBuildThatStoresNoRequest() {
    use("earlier");
    create(spec(Map.of(), Map.of(RETENTION, MONTH, "retention.bytes", "1073741824")));
    set(topic(), "retention.bytes", -1);
    ClusterSpec next =
        spec(
            Map.of("num.io.threads", "4"), Map.of(RETENTION, DAY, "retention.bytes", "1073741824"));
    interrupt(next);
    SERVER
        .client()
        .secrets()
        .inNamespace(name)
        .withName(operator().resources().names().state())
        .patch(
            PatchContext.of(PatchType.JSON_MERGE), "{\"data\": {\"requested-values.gz\": null}}");

    interrupt(next);
    deploy(next);

    assertThat(topic().config()).isEqualTo(Map.of(RETENTION, DAY, "retention.bytes", "-1"));
  }

  private void deny(String topic) {
    Json rule =
        object("type", "deny")
            .put("resource", object("type", "topic").put("name", topic))
            .put("operations", List.of("All"));
    var rules =
        user().json().withObject("/spec/authorization").withArrayProperty("acls").add(rule.node());
    patch(
        user(),
        object("spec", object("authorization", object("type", "simple").put("acls", rules)))
            .toString());
  }

  private Stream<String> denials() {
    return AclChange.acls(user()).stream().filter(AclPlan::isDenied).map(AclPlan::name);
  }

  @Test
  void keepsStoredValuesAndWidensLiteralAclOnlyWithRisk() {
    use("misread");
    Function<String, Consumer<UserSpec.Builder>> literal =
        group -> user -> user.group(group).acl(acl -> billing(acl).prefixed(false));
    ClusterSpec stored = withUser(literal.apply("${GROUP}"));
    create(withUser(literal.apply("group")));
    assertThatThrownBy(() -> target.diff(stored)).hasMessageContaining("unfilled placeholder");
    String json = context(stored).providers().json().write(stored);
    Secret state =
        SERVER.client().secrets().inNamespace(name).withName(new Names(name, name).state()).get();
    state.setData(StoredSpec.data(json, Set.of(), Set.of()));
    // Slipway stays the field manager, as if a released build had stored the specification.
    List<ManagedFieldsEntry> managers = List.copyOf(state.getMetadata().getManagedFields());
    Secret changed = SERVER.client().resource(state).update();
    changed.getMetadata().setManagedFields(managers);
    SERVER.client().resource(changed).update();

    assertThat(target.diff(stored).warnings())
        .filteredOn(warning -> warning.code() == ProblemCode.VALUE_MISREAD)
        .extracting(Problem::value)
        .containsExactlyInAnyOrder("${GROUP}", "billing-*");
    deploy(stored);
    target.attach(name).close();
    assertThat(AclChange.acls(user())).extracting(AclPlan::name).contains("billing-*");
    assertThat(hasRisk(stored, Risk.Kind.WEAKENS_SECURITY)).isFalse();
    ClusterSpec widened = withUser(user -> user.group("${GROUP}").acl(acl -> billing(acl)));
    assertThat(hasRisk(widened, Risk.Kind.WEAKENS_SECURITY)).isTrue();
  }

  private static AclSpec.Builder billing(AclSpec.Builder acl) {
    return acl.resource(AclSpec.Resource.GROUP).name("billing-*").allow(AclSpec.Operation.READ);
  }

  @Test
  void keepsDenyRuleOfUser() {
    use("denied");
    Consumer<UserSpec.Builder> specified =
        user ->
            user.produce("orders")
                .acl(acl -> acl.topic("secret").deny(AclSpec.Operation.DESCRIBE_CONFIGS));
    create(withUser(specified));
    deny("*");

    Changes diff = target.diff(withUser(specified));
    assertThat(diff.isEmpty()).isTrue();
    assertThat(places(diff)).singleElement().asString().contains("app");
    ClusterSpec other = withUser(specified.andThen(user -> user.produce("payments")));
    assertThat(target.diff(other).summary().risks()).isEmpty();
    deploy(other);
    assertThat(AclChange.acls(user())).anyMatch(acl -> acl.name().equals("payments"));
    assertThat(denials()).containsExactlyInAnyOrder("*", "secret");

    ClusterSpec allowed = withUser(user -> user.produce("orders"));
    assertThat(hasRisk(allowed, Risk.Kind.WEAKENS_SECURITY)).isTrue();
    finish(begin(target.forceConflicts(), allowed));
    assertThat(denials()).containsExactly("*");

    ClusterSpec without = spec(kafka -> {}).toBuilder().security(security -> {}).build();
    deploy(without);
    assertThat(AclChange.acls(user())).singleElement().matches(AclPlan::isDenied);
    assertThat(user().text("/spec/authentication/type")).contains("tls-external");
    assertThat(target.diff(without).isEmpty()).isTrue();

    patch(user(), "{\"spec\": {\"authorization\": null}}");
    deploy(without);
    assertThat(operator().resources().get(Kind.USER, "app")).isEmpty();
  }

  @Test
  void waitsForUserBeforeReadingItsSecret() {
    use("issued");
    ClusterSpec spec = withUser(user -> user.produce("orders"));
    create(spec);
    operator().status(user(), object("observedGeneration", 0));
    UserSecrets secrets = new UserSecrets(context(spec), Names.of(spec));

    CompletableFuture<Void> waiting = begin(() -> secrets.await("app"));
    secrets.await("unknown");
    secrets.await("issued-slipway-tls");
    operator().conditions(user(), condition("NotReady", "True", "TimeoutException", "no broker"));
    assertThatThrownBy(() -> waiting.get(1, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
    SERVER
        .client()
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withName("app")
                .withNamespace(name)
                .endMetadata()
                .build())
        .create();

    assertThat(waiting).succeedsWithin(Duration.ofMinutes(1));
  }

  @Test
  void waitsForOwnUserBeforeReadingTopics() throws InterruptedException {
    use("again");
    ClusterSpec spec = spec(Map.of(), Map.of()).toBuilder().security(security -> {}).build();
    CompletableFuture<Void> first = begin(target, spec);
    operator().create();
    operator()
        .conditions(
            operator().await(Kind.TOPIC, "again.audit", any -> true),
            condition("Ready", "False", "NotSupported", "no"));
    assertThatThrownBy(first::join).hasMessageContaining("refuses");
    operator().resources().delete(topic());

    CompletableFuture<Void> second = begin(target, spec);
    awaitProgress(second, "KafkaUser again-slipway-tls isn't reconciled yet");

    // This operator issues no certificates.
    assertThatThrownBy(() -> finish(second)).hasMessageContaining("is missing");
  }

  @Test
  void ratesRestartOfOnlyBroker() {
    use("single");
    create(spec(kafka -> {}));
    operator().replacePod("Ready", "False", "", "");

    assertThat(
            Stream.<Consumer<KafkaSpec.Builder>>of(
                kafka -> kafka.version("4.3.1"),
                kafka -> kafka.setting("queued.max.requests", "400"),
                kafka -> kafka.resources(resources -> resources.heap("400Mi"))))
        .allMatch(options -> hasRisk(spec(options), Risk.Kind.INTERRUPTS_CLIENTS));
    assertThat(
            Stream.<Consumer<KafkaSpec.Builder>>of(
                kafka -> kafka.version("4.3.0"), kafka -> kafka.setting("num.io.threads", "4")))
        .noneMatch(options -> hasRisk(spec(options), Risk.Kind.INTERRUPTS_CLIENTS));
  }

  @Test
  void doesNotRateEncryptionAsWeakerSecurity() {
    use("open");
    create(spec(kafka -> {}));
    // Otherwise the diff would look for users in Kafka.
    ClusterSpec encrypted =
        spec(kafka -> {}).toBuilder()
            .security(security -> security.allowAnonymous(true).deleteOtherUsers(true))
            .build();

    Changes diff = target.diff(encrypted);

    assertThat(diff.summary().has(Risk.Kind.INTERRUPTS_CLIENTS)).isTrue();
    assertThat(diff.summary().has(Risk.Kind.WEAKENS_SECURITY)).isFalse();
  }

  private ClusterSpec withRule(String metric) {
    String rules = "rules:\n- pattern: 'kafka.log<type=Log><>Value'\n  name: " + metric + "\n";
    return spec(kafka -> {}).toBuilder().monitoring(monitoring -> monitoring.rules(rules)).build();
  }

  @Test
  void waitsUntilOperatorHasOtherRulesForMetrics() throws InterruptedException {
    use("rules");
    create(withRule("first"));

    CompletableFuture<Void> deployment = begin(target, withRule("second"));
    awaitProgress(deployment, "Kafka rules isn't reconciled yet");
    finish(deployment);

    assertThat(target.diff(withRule("second")).isEmpty()).isTrue();
  }
}
