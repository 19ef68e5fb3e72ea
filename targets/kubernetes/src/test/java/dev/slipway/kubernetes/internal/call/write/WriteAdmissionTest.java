package dev.slipway.kubernetes.internal.call.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.internal.user.QuotaEntity;
import dev.slipway.core.internal.write.KafkaWrite;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.NamespacesSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.change.detail.ResourceRef;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import dev.slipway.kubernetes.internal.change.risk.RiskRules;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.internal.step.difference.TestClusters;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class WriteAdmissionTest {

  private static final Subject ORDERS = new Subject.Topic("orders");
  private static final AclPlan READ =
      new AclPlan("ann", "TOPIC", "orders", false, "READ", false, "*");
  private static final Optional<FailureCode> ADMITTED = Optional.empty();
  private static final Optional<FailureCode> NO_LEASE = Optional.of(FailureCode.CONCURRENT_CHANGE);
  private static final Optional<FailureCode> OUTSIDE = Optional.of(FailureCode.NOT_OWNED);
  private static final Optional<FailureCode> NOT_LISTED = Optional.of(FailureCode.NOT_APPROVED);

  private Request request = Request.of("shop", "prod", "test");
  private WriteAdmission admission = WriteAdmission.withoutLease("shop", "prod");
  private boolean isLost;
  private final WriteAdmission.HeldLease lease =
      () -> {
        if (isLost) {
          throw new ApplyException(FailureCode.CONCURRENT_CHANGE, "lost");
        }
      };

  @BeforeEach
  void takeLease() {
    use(request);
  }

  /** Continues the call with another request. */
  private void use(Request other) {
    request = other;
    admission = admission.under(lease, other);
  }

  private static Optional<FailureCode> refusal(Runnable write) {
    try {
      write.run();
      return ADMITTED;
    } catch (ApplyException e) {
      return Optional.of(e.code());
    }
  }

  private Optional<FailureCode> write(Delta... deltas) {
    return refusal(() -> admission.admit(new KafkaWrite(KafkaWrite.Kind.VALUES, List.of(deltas))));
  }

  private Optional<FailureCode> send(KafkaWrite.Kind kind) {
    return refusal(() -> admission.admit(KafkaWrite.of(kind)));
  }

  private Optional<FailureCode> change(HasMetadata object) {
    return refusal(() -> admission.admitChange(object, List.of()));
  }

  private Optional<FailureCode> delete(HasMetadata object) {
    return refusal(() -> admission.admitDeletion(object));
  }

  @Test
  void refusesAcceptedWritesOutsideScopeOfUpdate() {
    use(request.accepting(effect -> true));
    Secret own =
        new SecretBuilder()
            .withNewMetadata()
            .withNamespace("prod")
            .withName("shop-user-ann")
            .endMetadata()
            .build();
    Secret other = own.edit().editMetadata().withName("shop-user-bob").endMetadata().build();
    Optional<UpdateScope.Users> ann =
        Optional.of(new UpdateScope.Users(Set.of("ann"), Set.of("ann")));
    Subject audit = new Subject.Topic("audit");
    Delta harmless = Delta.of(audit, "compression.type", null, "lz4");
    Delta replicas = Delta.of(audit, Subject.Topic.REPLICAS, 3, 2);
    Delta ofBrokers = Delta.of(new Subject.Settings(), "num.io.threads", 8, 9);
    List<Delta> ofOthers =
        List.of(
            Delta.of(audit, "retention.ms", -1, 1),
            Delta.of(new Subject.Password("User:bob"), "password", null, "new"),
            Delta.of(new Subject.Quotas("User:bob"), "request_percentage", null, 1),
            Delta.of(new Subject.Quotas("{client-id=ann}"), "request_percentage", null, 1));

    use(
        request.limitedTo(
            new UpdateScope(
                Optional.of(Set.of("orders")), ann, Optional.of(Set.of(ResourceRef.of(own))))));
    assertThat(
            write(
                Delta.of(ORDERS, "retention.ms", -1, 1),
                Delta.of(new Subject.Acl(READ), "", "read", null)))
        .isEqualTo(ADMITTED);
    assertThat(List.of(change(own), delete(own))).containsOnly(ADMITTED);
    assertThat(
            List.of(
                change(other), delete(other), write(harmless), write(replicas), write(ofBrokers)))
        .containsOnly(NOT_LISTED);
    assertThat(ofOthers).extracting(delta -> write(delta)).containsOnly(NOT_LISTED);

    // An update of nodes takes no risk for other topics, and changes no other user.
    use(request.limitedTo(new UpdateScope(Optional.of(Set.of("orders")), ann, Optional.empty())));
    assertThat(List.of(change(other), write(replicas), write(ofBrokers))).containsOnly(ADMITTED);
    assertThat(ofOthers).extracting(delta -> write(delta)).containsOnly(NOT_LISTED);
  }

  private void list(Delta... deltas) {
    use(request.accepting(new ListedValues(List.of(deltas), RiskRules.of(List.of(deltas)))));
  }

  private static Delta retention(@Nullable Object before, @Nullable Object after) {
    return Delta.of(ORDERS, "retention.ms", before, after);
  }

  private static ObjectMeta in(String namespace) {
    return new ObjectMetaBuilder().withNamespace(namespace).withName("one").build();
  }

  private static HasMetadata configMap(String namespace) {
    return new ConfigMapBuilder().withMetadata(in(namespace)).build();
  }

  private static HasMetadata claim(String namespace) {
    return new PersistentVolumeClaimBuilder().withMetadata(in(namespace)).build();
  }

  private static HasMetadata namespace(String name) {
    return new NamespaceBuilder().withNewMetadata().withName(name).endMetadata().build();
  }

  private static HasMetadata alias(String cluster, String home) {
    return new ServiceBuilder()
        .withMetadata(
            in("clients")
                .edit()
                .withLabels(
                    Map.of(InternalLabels.ALIAS_OF, cluster, InternalLabels.ALIAS_HOME, home))
                .build())
        .build();
  }

  private static HasMetadata kafkaTopic(Map<String, String> annotations) {
    return new GenericKubernetesResourceBuilder()
        .withKind("KafkaTopic")
        .withMetadata(in("prod").edit().withAnnotations(annotations).build())
        .build();
  }

  private static ClusterSpec spec(String zookeeper, String kafka) {
    return ClusterSpec.builder()
        .name("shop")
        .namespaces(NamespacesSpec.of(zookeeper, kafka))
        .zookeeper(servers -> servers.servers(1))
        .kafka(brokers -> brokers.brokers(1))
        .build();
  }

  @Test
  void refusesEachWriteAfterLossOfLease() {
    use(request.accepting(effect -> true));
    assertThat(change(configMap("prod"))).isEqualTo(ADMITTED);

    isLost = true;

    assertThat(
            List.of(
                change(configMap("prod")),
                delete(claim("prod")),
                refusal(() -> admission.admitNamespace(namespace("prod"))),
                refusal(() -> admission.runPlugIn(() -> isLost = false)),
                write(retention(1, 2)),
                send(KafkaWrite.Kind.ROLES)))
        .containsOnly(NO_LEASE);
  }

  @Test
  void admitsOnlyNamespaceWithoutLease() {
    admission = admission.comparing(request);

    assertThat(refusal(() -> admission.admitNamespace(namespace("prod")))).isEqualTo(ADMITTED);
    assertThat(refusal(() -> admission.admitNamespace(namespace("other")))).isEqualTo(OUTSIDE);
    assertThat(change(configMap("prod"))).isEqualTo(NO_LEASE);
    assertThat(write(retention(1, 2))).isEqualTo(NO_LEASE);
  }

  @Test
  void refusesWritesAfterReleaseOfLease() {
    admission =
        admission.under(
            new WriteAdmission.HeldLease() {
              @Override
              public void requireRecent() {}

              @Override
              public boolean isReleased() {
                return true;
              }
            },
            request);

    assertThat(List.of(change(configMap("prod")), write(retention(1, 2)))).containsOnly(NO_LEASE);
  }

  @Test
  void takesNoNamespaceFromSpecificationOfAnotherPlace() {
    use(request.accepting(effect -> true));

    use(request.including(TestClusters.plan(spec("original-zookeeper", "original"))));

    assertThat(
            Stream.of("original", "original-zookeeper")
                .flatMap(name -> Stream.of(configMap(name), claim(name), namespace(name)))
                .flatMap(object -> Stream.of(change(object), delete(object))))
        .containsOnly(OUTSIDE);
  }

  @Test
  void admitsNamespaceOfOwnZooKeeper() {
    assertThat(change(configMap("zookeeper"))).isEqualTo(OUTSIDE);

    use(request.including(TestClusters.plan(spec("zookeeper", "prod"))));

    assertThat(change(configMap("zookeeper"))).isEqualTo(ADMITTED);
  }

  @Test
  void admitsOnlyOwnAliasesInNamespacesOfClients() {
    WriteScope without = WriteScope.of("shop", "prod");
    WriteScope with = without.with(spec("prod", "prod"), List.of("clients"));

    assertThat(with.permitsChange(alias("shop", "prod"))).isTrue();
    assertThat(without.permitsChange(alias("shop", "prod"))).isFalse();
    assertThat(without.permitsDeletion(alias("shop", "prod"))).isTrue();
    assertThat(
            List.of(
                alias("shop", "original"),
                alias("other", "prod"),
                configMap("clients"),
                namespace("clients")))
        .noneMatch(with::permitsChange)
        .noneMatch(with::permitsDeletion);
  }

  static Stream<Delta> deletionsAndRisks() {
    return Stream.of(
        Delta.of(ORDERS, Subject.Topic.WHOLE, "orders", null),
        Delta.of(new Subject.Password("User:ann"), "password", "***", null),
        Delta.ofAcls(Set.of(READ), Set.of()).get(0),
        retention(-1, 1000),
        retention(null, 1000),
        retention(1000, null),
        Delta.of(ORDERS, Subject.Topic.PARTITIONS, 1, 2),
        Delta.of(ORDERS, Subject.Topic.PARTITIONS, null, 2),
        Delta.of(ORDERS, Subject.Topic.REPLICAS, 3, 2),
        Delta.of(ORDERS, Subject.Topic.REPLICAS, null, 2),
        Delta.of(new Subject.Topic("__consumer_offsets"), "retention.ms", -1, 1000),
        Delta.of(new Subject.Topic("__consumer_offsets"), Subject.Topic.WHOLE, "any", null),
        Delta.of(new Subject.Settings(), "log.retention.ms", 2000, 1000));
  }

  @ParameterizedTest
  @MethodSource("deletionsAndRisks")
  void admitsDeletionOrRiskOnlyIfListed(Delta delta) {
    Delta other = Delta.of(new Subject.Topic("other"), "retention.ms", -1, 1000);
    assertThat(write(delta)).isEqualTo(NOT_LISTED);

    list(other);
    assertThat(write(other, delta)).isEqualTo(NOT_LISTED);

    list(other, delta);
    assertThat(write(other, delta)).isEqualTo(ADMITTED);
  }

  @Test
  void admitsHarmlessChangesWithoutList() {
    assertThat(
            write(
                retention(1000, 2000),
                retention(1000, "+1000"),
                Delta.of(ORDERS, Subject.Topic.WHOLE, null, "orders"),
                Delta.of(ORDERS, Subject.Topic.REPLICAS, 3, 3),
                Delta.of(ORDERS, "leader.replication.throttled.replicas", "", "*"),
                Delta.ofAcls(Set.of(), Set.of(READ)).get(0),
                Delta.of(
                    new Subject.Topic(ClusterPlan.PROBE_TOPIC), Subject.Topic.PARTITIONS, 1, 3),
                Delta.of(new Subject.Topic("__consumer_offsets"), Subject.Topic.REPLICAS, 3, 2)))
        .isEqualTo(ADMITTED);
  }

  @Test
  void refusesOtherValueThanListedOne() {
    list(retention(3000, 2000));

    assertThat(write(retention(3000, 1000))).isEqualTo(NOT_LISTED);
    assertThat(write(retention(3000, null))).isEqualTo(NOT_LISTED);
    assertThat(write(retention(3000, "02000"))).isEqualTo(ADMITTED);
  }

  @Test
  void refusesListedValueThatHasBecomeRisk() {
    list(retention(1000, 2000));
    assertThat(write(retention(-1, 2000))).isEqualTo(NOT_LISTED);

    list(retention(3000, 2000));
    assertThat(write(retention(-1, 2000))).isEqualTo(ADMITTED);
  }

  @Test
  void admitsDeletionOfValueThatThisCallHasKept() {
    assertThat(write(retention(1000, 1000))).isEqualTo(ADMITTED);

    assertThat(write(retention(1000, null))).isEqualTo(ADMITTED);
    assertThat(write(retention(1000, 500))).isEqualTo(NOT_LISTED);
    assertThat(write(retention(-1, null))).isEqualTo(NOT_LISTED);
  }

  @Test
  void acceptsUndoingOnlyInItsCopy() {
    Delta fewer = Delta.of(ORDERS, Subject.Topic.REPLICAS, 2, 1);

    WriteAdmission undoing = admission.undoing(Acceptance.changing(fewer::equals));

    assertThat(refusal(() -> undoing.admit(new KafkaWrite(KafkaWrite.Kind.VALUES, List.of(fewer)))))
        .isEqualTo(ADMITTED);
    assertThat(write(fewer)).isEqualTo(NOT_LISTED);
  }

  @Test
  void beginsWithoutAnyDeletion() {
    assertThat(
            List.of(
                delete(configMap("prod")),
                send(KafkaWrite.Kind.FEATURES),
                send(KafkaWrite.Kind.UNCLEAN_ELECTION),
                send(KafkaWrite.Kind.ZNODES)))
        .containsOnly(NOT_LISTED);
  }

  @Test
  void knowsObjectsThatHoldData() {
    assertThat(
            List.of(
                claim("prod"),
                namespace("prod"),
                kafkaTopic(Map.of()),
                configMap("prod"),
                kafkaTopic(Map.of("strimzi.io/managed", "false"))))
        .map(Acceptance::holdsData)
        .containsExactly(true, true, true, false, false);
  }

  @Test
  void permitsQuotasOfClientsOnlyIfScopeHasSome() {
    Delta quota = Delta.of(new Subject.Quotas("{client-id=batch}"), "request_percentage", null, 1);
    String word = new QuotaEntity(Map.of(QuotaEntity.CLIENT_ID, "batch")).word();
    assertThat(write(quota)).isEqualTo(ADMITTED);

    use(
        request.limitedTo(
            new UpdateScope(
                Optional.empty(),
                Optional.of(new UpdateScope.Users(Set.of(), Set.of(word))),
                Optional.empty())));

    assertThat(write(quota)).isEqualTo(ADMITTED);
    assertThat(write(Delta.of(new Subject.Quotas("User:ann"), "request_percentage", null, 1)))
        .isEqualTo(NOT_LISTED);
  }

  @Test
  void namesRefusedChangeAndItsRisk() {
    assertThatThrownBy(() ->
            admission.admit(new KafkaWrite(KafkaWrite.Kind.VALUES, List.of(retention(-1, 1000)))))
        .hasMessageContaining(
            "\n  - change retention.ms of topic orders from -1 to 1000; Kafka may delete records");
  }

  private static String message(Runnable write) {
    return String.valueOf(catchThrowable(write::run).getMessage());
  }

  @Test
  void namesEachKindOfRefusedRequest() {
    Delta password = Delta.of(new Subject.Password("User:ann"), "password", "***", null);
    Map<Delta, String> texts =
        Map.of(
            Delta.of(ORDERS, Subject.Topic.WHOLE, "orders", null),
            "delete topic orders",
            retention(5, null),
            "delete retention.ms of topic orders, now 5",
            Delta.of(new Subject.Settings(), "a", null, 1),
            "change a of the brokers to 1",
            password,
            "delete the password of User:ann",
            Delta.ofAcls(Set.of(), Set.of(READ)).get(0),
            "add an ACL of User:ann (allow READ on TOPIC orders)",
            Delta.of(new Subject.Quotas("User:ann"), "a", null, 1),
            "change a quota of User:ann");
    Refusals refusals = new Refusals(WriteScope.of("shop", "prod"));

    texts.forEach((delta, text) ->
        assertThat(refusals.outsideUpdate(List.of(delta)))
            .hasMessageStartingWith("Cluster 'shop': ")
            .hasMessageContaining("- " + text + "\n"));
    assertThat(message(() -> admission.admitDeletion(claim("prod"))))
        .contains("- delete PersistentVolumeClaim prod/one");
    assertThat(
            message(() ->
                admission.admitChange(claim("prod"), List.of(new Effect.Expansion(claim("prod"))))))
        .contains("- enlarge PersistentVolumeClaim");
    assertThat(message(() -> admission.admit(KafkaWrite.of(KafkaWrite.Kind.ZNODES))))
        .contains("- write to ZooKeeper");
  }

  @Test
  void reportsLostLeaseBeforeOtherValues() {
    isLost = true;

    assertThat(write(retention(-1, 1))).isEqualTo(NO_LEASE);
  }

  @Test
  void recordsOnlyAdmittedChanges() {
    use(request.accepting(Acceptance.deleting(object -> !Acceptance.holdsData(object))));
    List<String> calls = new ArrayList<>();
    admission.runPlugIn(() -> calls.add("plug-in"));

    assertThat(
            List.of(
                change(configMap("prod")),
                delete(configMap("prod")),
                write(retention(1, 2)),
                delete(claim("prod"))))
        .containsExactly(ADMITTED, ADMITTED, ADMITTED, NOT_LISTED);
    assertThat(admission.log().drain())
        .containsExactly("write ConfigMap one", "delete ConfigMap one", "change topic orders");
    assertThat(calls).hasSize(1);
  }

  @Test
  void limitsUpdateToItsUsersAndObjects() {
    UpdateScope scope =
        new UpdateScope(
            Optional.of(Set.of()),
            Optional.of(new UpdateScope.Users(Set.of("ann"), Set.of("CN=ann"))),
            Optional.of(Set.of()));
    use(request.limitedTo(scope));

    assertThat(admission.updateScope()).isEqualTo(scope);
    assertThat(List.of("ann", "CN=ann")).map(scope::hasUser).containsExactly(true, false);
    assertThat(refusal(() -> admission.admitNamespace(namespace("prod")))).isEqualTo(NOT_LISTED);
    assertThat(
            write(Delta.of(new Subject.Settings(), "leader.replication.throttled.rate", null, 1)))
        .isEqualTo(ADMITTED);
  }

  @Test
  void admitsListedFirstValueUnlessItDeletesRecords() {
    list(retention(null, 1000), Delta.of(ORDERS, "max.message.bytes", null, 5));
    assertThat(write(Delta.of(ORDERS, "max.message.bytes", 9, 5))).isEqualTo(ADMITTED);

    use(request.accepting(new ListedValues(List.of(retention(null, 1000)), Map.of())));
    assertThat(write(retention(2000, 1000))).isEqualTo(NOT_LISTED);
  }

  @Test
  void forgetsNoValueThatThisCallHasChanged() {
    assertThat(write(retention(1000, 2000))).isEqualTo(ADMITTED);
    assertThat(write(retention(1000, null))).isEqualTo(NOT_LISTED);
    assertThat(List.of(new Subject.Acl(READ), ORDERS))
        .map(subject -> new Effect.Value(Delta.of(subject, "a", 1, null), Set.of()).deletesAccess())
        .containsExactly(true, false);
  }

  @Test
  void coversOnlyValuesAndRatesUnreadOnesAsListed() {
    Delta listed = Delta.of(new Subject.Settings(), "log.retention.ms", 9, 1);
    Acceptance values = new ListedValues(List.of(listed, retention(9, 1)), Map.of());
    Set<RiskCode> loss = Set.of(RiskCode.DELETED_RECORDS);

    assertThat(
            values.covers(
                new Effect.Value(Delta.of(listed.subject(), listed.path(), 9, null), loss)))
        .isTrue();
    assertThat(values.covers(new Effect.Value(retention(null, 1), loss))).isTrue();
    assertThat(values.covers(new Effect.Value(retention(20, 1), Set.of(RiskCode.LOWER_DURABILITY))))
        .isFalse();
    assertThat(new Effect.Value(retention(null, 1), loss).deletesRecords()).isFalse();
    assertThat(List.of(retention(1, null), Delta.of(new Subject.Acl(READ), "", "read", null)))
        .noneMatch(delta -> new Effect.Value(delta, loss).deletesTopic());
  }

  @Test
  void deletesClaimWithoutAcceptanceOnlyIfItWasNeverBound() {
    PersistentVolumeClaim claim =
        ((PersistentVolumeClaim) claim("prod"))
            .edit()
            .withNewSpec()
            .endSpec()
            .withNewStatus()
            .withPhase("Pending")
            .endStatus()
            .build();

    assertThat(refusal(() -> admission.admitDeletionOfUnbound(claim))).isEqualTo(ADMITTED);
    assertThat(delete(claim)).isEqualTo(NOT_LISTED);
    claim.getSpec().setVolumeName("volume");
    assertThat(refusal(() -> admission.admitDeletionOfUnbound(claim))).isEqualTo(NOT_LISTED);
  }

  @Test
  void acceptsOnlySelectedChanges() {
    Delta fewer = Delta.of(ORDERS, Subject.Topic.REPLICAS, 2, 1);
    Acceptance acceptance = Acceptance.changing(fewer::equals);

    assertThat(acceptance.covers(new Effect.Value(fewer, Set.of()))).isTrue();
    assertThat(acceptance.covers(new Effect.Value(retention(2, 1), Set.of()))).isFalse();
    assertThat(acceptance.covers(new Effect.Deletion(claim("prod")))).isFalse();
  }
}
