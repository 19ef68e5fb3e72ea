package dev.slipway.strimzi.internal.deploying;

import static dev.slipway.core.problem.FailureCode.DATA_AT_RISK;
import static dev.slipway.core.problem.FailureCode.NOT_OWNED;
import static dev.slipway.core.problem.FailureCode.UNSUPPORTED_CHANGE;
import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.QuotaSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.kubernetes.internal.call.write.Effect;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.spi.ProviderSource;
import dev.slipway.strimzi.internal.rendering.NodeRenderer;
import dev.slipway.strimzi.internal.rendering.ResourceRenderer;
import dev.slipway.strimzi.internal.rendering.StrimziPlanner;
import dev.slipway.strimzi.internal.resource.ApiVersion;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Names;
import dev.slipway.strimzi.internal.resource.Resource;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the refusals of deployments and deletions with resources as values. */
class ChangeChecksTest {
  private static final ClusterSpec SPEC =
      cluster("orders")
          .kraft(quorum -> quorum.controllers(1).storage("2Gi"))
          .kafka(kafka ->
              kafka
                  .brokers(2)
                  .storage("2Gi")
                  .topic(
                      "audit",
                      topic -> topic.partitions(2).replicas(2).setting("retention.ms", "5")))
          .build();
  private static final ClusterSpec SECURED =
      cluster(SPEC)
          .secured(security -> security.user("ann", user -> user.produce("audit")))
          .build();
  private static final String ID = "MkU3OEVBNTcwNTJENDM2Qg";
  private static final Names NAMES = Names.of(SPEC);

  private final List<Resource> live = new ArrayList<>();
  private final List<PersistentVolumeClaim> claims = new ArrayList<>();
  private OtherObjects others = new OtherObjects(false, List.of(), List.of());

  private static ClusterPlan plan(ClusterSpec spec) {
    return StrimziPlanner.plan(spec, ApiVersion.V1, Optional.empty(), Optional.of(ID));
  }

  private static List<Resource> render(ClusterSpec spec) {
    return new ResourceRenderer(spec, plan(spec), ApiVersion.V1)
        .render(ProviderSource.of(ChangeChecksTest.class.getClassLoader()));
  }

  private static ClusterSpec with(Consumer<KafkaSpec.Builder> options) {
    return SPEC.toBuilder().kafka(options).build();
  }

  private Observed observed() {
    return new Observed(NAMES, live, claims);
  }

  private ResourceDifference difference(ClusterSpec next) {
    return new ResourceDifference(plan(next), render(next), observed());
  }

  private static String refusal(Runnable check) {
    try {
      check.run();
      return "";
    } catch (ApplyException e) {
      return e.code() + ": " + e.getMessage();
    }
  }

  private String check(ClusterSpec next) {
    return refusal(() -> new ChangeChecks(difference(next)).run(others));
  }

  /** Returns a part of the last resource of a kind, for a change. */
  private ObjectNode edit(Kind kind, String pointer) {
    return live.stream()
        .filter(resource -> resource.kind() == kind)
        .reduce((first, last) -> last)
        .orElseThrow()
        .json()
        .withObject(pointer);
  }

  private void keep(String name, Map<String, String> annotations) {
    claims.add(
        new PersistentVolumeClaimBuilder()
            .withNewMetadata()
            .withName(name)
            .withAnnotations(annotations)
            .endMetadata()
            .withNewSpec()
            .withNewResources()
            .addToRequests("storage", new Quantity("2Gi"))
            .endResources()
            .endSpec()
            .build());
  }

  private void keepAll(Map<String, String> annotations) {
    claims.clear();
    plan(SPEC)
        .workloads()
        .forEach(nodes -> keep(NAMES.claim(nodes.role(), nodes.nodes().get(0).id()), annotations));
  }

  @Test
  void reportsDataAtRiskBeforeOtherCodes() {
    assertThat(ChangeChecks.code(List.of(UNSUPPORTED_CHANGE, DATA_AT_RISK)))
        .isEqualTo(DATA_AT_RISK);
    assertThat(ChangeChecks.code(List.of(NOT_OWNED, UNSUPPORTED_CHANGE))).isEqualTo(NOT_OWNED);
  }

  @Test
  void refusesObjectsOfOthers() {
    Resource secret = new Resource(Kind.SECRET, JsonNodeFactory.instance.objectNode());
    others = new OtherObjects(true, List.of(secret), List.of());
    assertThat(check(SPEC)).startsWith("NOT_OWNED").contains("KubernetesTarget", "would overwrite");

    secret.json().withObject("/metadata/labels").put("strimzi.io/kind", "KafkaUser");
    others = new OtherObjects(false, List.of(secret), List.of());
    live.addAll(render(SPEC));
    assertThat(check(SPEC)).isEmpty();
    edit(Kind.TOPIC, "/metadata/labels").remove(InternalLabels.MANAGED_BY);
    assertThat(check(SPEC))
        .contains("didn't create it for this cluster", "leave the topic audit out");
    assertThat(check(SPEC.withoutTopic("audit"))).isEmpty();
  }

  @Test
  void refusesResourceThatOperatorIgnores() {
    live.addAll(render(SPEC));
    edit(Kind.KAFKA, "/metadata/annotations").put(Resource.PAUSE, "true");
    assertThat(check(SPEC)).startsWith("CONCURRENT_CHANGE").contains("is paused");
    edit(Kind.KAFKA, "/metadata/annotations").put(Resource.OWN_PAUSE, "true");
    assertThat(check(SPEC)).isEmpty();
    edit(Kind.POOL, "/metadata").put("deletionTimestamp", "now");
    assertThat(check(SPEC)).contains("being deleted");
  }

  @Test
  void refusesOtherNodesAndVolumes() {
    live.addAll(render(SPEC));

    assertThat(check(with(kafka -> kafka.storage("3Gi")))).isEmpty();
    assertThat(check(with(kafka -> kafka.firstId(5))))
        .startsWith("UNSUPPORTED_CHANGE")
        .contains("as the cluster has");
    assertThat(
            List.of(
                StorageSpec.persistent("1Gi"),
                StorageSpec.persistent("2Gi", "fast"),
                new StorageSpec.Ephemeral()))
        .map(storage -> check(with(kafka -> kafka.storage(storage))))
        .allMatch(text -> text.contains("or a larger size"));
    edit(Kind.POOL, "/spec/storage/volumes/0").put("id", 7);
    assertThat(check(SPEC)).startsWith("DATA_AT_RISK").contains("volumes 7.");
    edit(Kind.POOL, "/spec/storage/volumes/0").put("id", 0);
    edit(Kind.POOL, "/spec/storage").withArray("volumes").addObject().put("id", 1);
    assertThat(check(SPEC)).startsWith("DATA_AT_RISK").contains("volumes 0, 1");
  }

  @Test
  void refusesExpansionOnlyOfFixedClaims() {
    live.addAll(render(SPEC));
    keepAll(Map.of());
    ClusterSpec larger = with(kafka -> kafka.storage("3Gi"));

    assertThat(ChangeChecks.growing(difference(larger)).values()).containsExactly(claims.get(1));
    assertThat(check(larger)).isEmpty();
    others = new OtherObjects(false, List.of(), claims);
    assertThat(check(larger)).contains("lacks allowVolumeExpansion");
  }

  @Test
  void refusesWhatReadyTopicCantDo() {
    ClusterSpec smaller =
        with(kafka -> kafka.topic("audit", topic -> topic.partitions(1).replicas(1)));
    live.addAll(render(SPEC));
    assertThat(check(smaller)).isEmpty();
    edit(Kind.TOPIC, "/status")
        .putArray("conditions")
        .addObject()
        .put("type", "Ready")
        .put("status", "True");

    assertThat(check(SPEC)).isEmpty();
    assertThat(check(smaller)).contains("partitions of topic audit", "replicas of topic audit");
  }

  @Test
  void refusesVersionThatCantReadMetadata() {
    ClusterSpec spec = with(kafka -> kafka.version("4.2.1"));
    live.addAll(render(spec));
    edit(Kind.KAFKA, "/status").put("kafkaMetadataVersion", "4.2-IV1");
    assertThat(check(spec)).isEmpty();
    edit(Kind.KAFKA, "/status").put("kafkaMetadataVersion", "4.3-IV0");
    assertThat(check(spec)).contains("can read metadata of 4.3");
  }

  @Test
  void usesKeptVolumesOnlyAsAWhole() {
    keepAll(Map.of());
    assertThat(check(SPEC))
        .startsWith("DATA_AT_RISK")
        .contains("no cluster id", claims.get(0).getMetadata().getName());
    keepAll(
        Map.of(
            InternalLabels.CLUSTER_ID,
            ID,
            NodeRenderer.TOPOLOGY,
            NodeRenderer.topology(plan(SPEC))));
    assertThat(check(SPEC)).isEmpty();
    assertThat(check(with(kafka -> kafka.storage("1Gi")))).contains("volumes of at least 2Gi");
    claims
        .get(0)
        .getMetadata()
        .getAnnotations()
        .putAll(Map.of(InternalLabels.CLUSTER_ID, "other", NodeRenderer.TOPOLOGY, "zookeeper"));
    assertThat(check(SPEC)).contains("the cluster ids other, " + ID, "as the kept volumes have");
    claims.remove(0);
    assertThat(check(SPEC)).contains("none for the first controller.");
    assertThat(
            check(
                SPEC.toBuilder()
                    .kraft(quorum -> quorum.storage(new StorageSpec.Ephemeral()))
                    .build()))
        .isEmpty();
    keep("data-0-orders-old-0", Map.of());
    assertThat(check(SPEC)).contains("kept claims data-0-orders-old-0");
  }

  @Test
  void keepsBrokersAndUsersOfKeptVolumes() {
    keepAll(Map.of(InternalLabels.CLUSTER_ID, ID));
    claims
        .get(1)
        .getMetadata()
        .getAnnotations()
        .putAll(Map.of(NodeRenderer.BROKERS, "2", NodeRenderer.SECURED, "false"));

    assertThat(check(SPEC)).isEmpty();
    assertThat(check(SECURED)).contains("would delete SCRAM users");
    claims.get(1).getMetadata().getAnnotations().put(NodeRenderer.BROKERS, "3");
    assertThat(check(SPEC)).contains("deploy 3 brokers first");
  }

  @Test
  void startsUserOperatorOnlyWithoutOtherUsers() {
    live.addAll(render(SPEC));
    assertThat(new ExistingEntities(difference(SECURED)).startsUserOperator()).isFalse();
    edit(Kind.KAFKA, "/status").put("clusterId", ID);
    ExistingEntities entities = new ExistingEntities(difference(SECURED));
    ClusterSpec inKafka =
        cluster(SECURED)
            .secured(security ->
                security
                    .user("bob", user -> {})
                    .user("acls", user -> user.authentication(Authentication.NONE))
                    .quota(quota -> quota.user("eve").limit("request_percentage", "1"))
                    .quota(quota -> quota.user(QuotaSpec.DEFAULT).limit("request_percentage", "1")))
            .build();

    assertThat(entities.startsUserOperator()).isTrue();
    assertThat(new ExistingEntities(difference(SPEC)).startsUserOperator()).isFalse();
    assertThat(refusal(() -> entities.requireNoOtherUsers(SECURED))).isEmpty();
    assertThat(refusal(() -> entities.requireNoOtherUsers(inKafka)))
        .startsWith("DATA_AT_RISK: Cluster 'orders'")
        .contains("the users bob, eve, since");
  }

  @Test
  void adoptsTopicOnlyWithAllItsSettings() {
    ClusterSpec inKafka =
        with(kafka ->
            kafka
                .topic("audit", topic -> topic.setting("retention.bytes", "-1"))
                .topic("other", topic -> topic.setting("segment.ms", "1")));
    BooleanSupplier adopts = () -> new ExistingEntities(difference(SPEC)).mayAdoptTopics();
    assertThat(adopts.getAsBoolean()).isFalse();
    live.addAll(render(SPEC));
    assertThat(adopts.getAsBoolean()).isFalse();
    edit(Kind.TOPIC, "/metadata/annotations").put(Topics.RELEASED, "true");
    assertThat(adopts.getAsBoolean()).isTrue();
    live.clear();
    keepAll(Map.of());
    assertThat(adopts.getAsBoolean()).isTrue();

    assertThat(refusal(() -> new ExistingEntities(difference(SPEC)).requireSettings(SPEC)))
        .isEmpty();
    assertThat(refusal(() -> new ExistingEntities(difference(SPEC)).requireSettings(inKafka)))
        .startsWith("DATA_AT_RISK")
        .contains(": retention.bytes=-1 of audit; no");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void deletesOnlyOwnResourcesAndNamedVolumes(boolean withVolumes) {
    DeletionRules rules = new DeletionRules(plan(SPEC), withVolumes);
    live.addAll(render(SPEC));
    keepAll(Map.of());
    keep("backup", Map.of());

    assertThat(rules.claims(observed())).isEqualTo(claims.subList(0, withVolumes ? 2 : 0));
    assertThat(List.<HasMetadata>of(claims.get(0), new ConfigMap()))
        .map(object -> rules.acceptance().covers(new Effect.Deletion(object)))
        .containsExactly(withVolumes, true);
    assertThat(List.of(true, false))
        .map(hasState -> rules.hasResources(observed(), hasState))
        .containsExactly(true, withVolumes);
    assertThat(refusal(() -> rules.requireOwnPools(observed()))).isEmpty();
    Stream.of(Kind.KAFKA, Kind.POOL)
        .forEach(kind -> edit(kind, "/metadata/labels").remove(InternalLabels.MANAGED_BY));
    assertThat(rules.hasResources(observed(), true)).isFalse();
    assertThat(refusal(() -> rules.requireOwnPools(observed()))).startsWith("NOT_OWNED");
  }

  @Test
  void comparesVolumesOfZooKeeper() {
    ClusterSpec spec =
        cluster("orders")
            .zookeeper(servers -> servers.servers(1).storage("2Gi"))
            .kafka(kafka -> kafka.brokers(1).version("3.9.1").storage("2Gi"))
            .build();
    Function<ClusterSpec, ClusterPlan> plan =
        one -> StrimziPlanner.plan(one, ApiVersion.V1BETA2, Optional.empty(), Optional.empty());
    Function<ClusterSpec, List<Resource>> render =
        one ->
            new ResourceRenderer(one, plan.apply(one), ApiVersion.V1BETA2)
                .render(ProviderSource.of(getClass().getClassLoader()));
    Function<String, String> check =
        size -> {
          ClusterSpec next = spec.toBuilder().zookeeper(servers -> servers.storage(size)).build();
          return refusal(() ->
              new ChangeChecks(
                      new ResourceDifference(plan.apply(next), render.apply(next), observed()))
                  .run(others));
        };
    plan.apply(spec)
        .workloads()
        .forEach(nodes -> keep(NAMES.claim(nodes.role(), nodes.nodes().get(0).id()), Map.of()));
    assertThat(check.apply("2Gi")).as("kept claims without a cluster id").isEmpty();

    live.addAll(render.apply(spec));
    assertThat(check.apply("3Gi")).isEmpty();
    assertThat(check.apply("1Gi")).contains("storage of zookeeper");
  }

  @Test
  void refusesVolumesForNodesThatHaveNoneAndTheReverse() {
    ClusterSpec inMemory = with(kafka -> kafka.storage(new StorageSpec.Ephemeral()));
    keepAll(Map.of(InternalLabels.CLUSTER_ID, ID));
    assertThat(check(inMemory)).contains("volumes of at least 2Gi");
    assertThat(check(SECURED)).isEmpty();

    live.addAll(render(inMemory));
    assertThat(check(SPEC)).contains("or a larger size");
  }

  @Test
  void refusesPoolOfAnotherOwner() {
    live.addAll(render(SPEC));
    edit(Kind.POOL, "/metadata/labels").remove(InternalLabels.MANAGED_BY);

    assertThat(check(SPEC)).contains("choose another name for the cluster");
  }

  @Test
  void adoptsRetentionOnlyOfAddedTopicAfterStart() {
    ClusterSpec plain =
        with(kafka -> kafka.topic("news", topic -> topic.setting("segment.ms", "1")));
    ClusterSpec kept =
        with(kafka -> kafka.topic("news", topic -> topic.setting("retention.ms", "1")));
    Predicate<ClusterSpec> adopts =
        next -> new ExistingEntities(difference(next)).mayAdoptRetentions();
    live.addAll(render(SPEC));

    assertThat(adopts).rejects(kept);
    edit(Kind.KAFKA, "/status").put("clusterId", ID);
    assertThat(adopts).accepts(kept).rejects(SPEC, plain);
    assertThat(new ExistingEntities(difference(kept)).adopted(plain))
        .extracting(TopicSpec::name)
        .containsExactly("news");
  }

  @Test
  void startsNoUserOperatorThatRuns() {
    live.addAll(render(SECURED));
    edit(Kind.KAFKA, "/status").put("clusterId", ID);
    ExistingEntities entities = new ExistingEntities(difference(SECURED));

    assertThat(entities.startsUserOperator()).isFalse();
    assertThat(refusal(() -> entities.requireNoOtherUsers(SPEC))).isEmpty();
  }
}
