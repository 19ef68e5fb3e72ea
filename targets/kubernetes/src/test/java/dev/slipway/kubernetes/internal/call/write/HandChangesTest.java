package dev.slipway.kubernetes.internal.call.write;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.combined;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.plan;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.refusal;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.internal.write.KafkaWrite;
import dev.slipway.core.model.AclSpec;
import dev.slipway.core.problem.Problem;
import dev.slipway.kubernetes.internal.call.state.KeptValues;
import dev.slipway.kubernetes.internal.call.state.TopicSetting;
import dev.slipway.kubernetes.internal.call.state.UnappliedChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares the stored specification, the given one and the cluster. Retentions are small numbers.
 */
class HandChangesTest {

  private static final String RETENTION = "retention.ms";
  private static final Subject AUDIT = new Subject.Topic("audit");
  private static final AclPlan SPECIFIED =
      new AclPlan("ann", "TOPIC", "secret", false, "READ", true, "*");
  private static final AclPlan BY_HAND = new AclPlan("ann", "TOPIC", "*", false, "ALL", true, "*");

  private final List<Problem> warnings = new ArrayList<>();
  private WriteAdmission admission = WriteAdmission.withoutLease("shop", "prod");

  private static SpecifiedValues values(int ofBrokers, @Nullable Integer ofTopic) {
    return SpecifiedValues.of(
        plan(
            with(
                combined(1),
                kafka ->
                    kafka
                        .setting("log.retention.ms", Integer.toString(ofBrokers))
                        .topic(
                            "audit",
                            topic ->
                                Optional.ofNullable(ofTopic)
                                    .ifPresent(value -> topic.setting(RETENTION, "+" + value))))));
  }

  private static SpecifiedValues denying() {
    return SpecifiedValues.of(
        plan(
            combined(1).toBuilder()
                .security(all ->
                    all.user(
                        "ann",
                        ann ->
                            ann.consume("audit")
                                .acl(acl -> acl.topic("secret").deny(AclSpec.Operation.READ))))
                .build()));
  }

  private static RequestedValues request(
      @Nullable SpecifiedValues stored, SpecifiedValues given, String... unfinished) {
    return new RequestedValues(
        () -> Optional.ofNullable(stored),
        given,
        UnappliedChange.of(List.of(unfinished)),
        change -> false);
  }

  private HandChanges decisions(RequestedValues request, String... named) {
    return new HandChanges(
        request, UndoneChanges.NONE.with(List.of(named)), kept -> warnings.add(kept.warning()));
  }

  private static Delta ofTopic(int before, @Nullable Integer after) {
    return Delta.of(AUDIT, RETENTION, before, after);
  }

  private static Delta ofBrokers(int before, int after) {
    return Delta.of(new Subject.Settings(), "log.retention.ms", before, after);
  }

  @ParameterizedTest
  @CsvSource({
    "1, 1, 30, true",
    "7, 1, 30, false",
    "1, 7, 30, false",
    ", 1, 30, false",
    "7, 7, 1, false",
    "7, 7, 7, false"
  })
  void keepsOnlyWhatCallerHasNotChanged(
      @Nullable Integer stored, int given, int present, boolean isKept) {
    HandChanges changes = decisions(request(values(9, stored), values(9, given)));

    assertThat(changes.keeps(ofTopic(present, given), false)).isEqualTo(isKept);
    assertThat(warnings).hasSize(isKept ? 1 : 0);
    assertThat(changes.keeps(ofBrokers(30, 9), false)).isTrue();
  }

  @Test
  void keepsEverythingIfStoredValuesAreUnknown() {
    HandChanges changes = decisions(request(null, values(1, 1)));

    assertThat(
            List.of(
                changes.keeps(ofTopic(30, 1), false),
                changes.keeps(ofBrokers(30, 1), true),
                changes.keeps(SPECIFIED)))
        .containsOnly(true);
    assertThat(UnappliedChange.words(changes.unapplied(List.of()))).isEmpty();
    assertThat(warnings)
        .extracting(Problem::place)
        .containsExactly(
            "kafka.topics[audit].settings[retention.ms]",
            "kafka.settings[log.retention.ms]",
            "security.users[ann].acls");
    assertThat(warnings.get(0).toString())
        .contains(
            "The topic has retention.ms=30",
            "This call leaves",
            "undoManualChanges(\"topic/audit\")");
    assertThat(warnings.get(1).toString())
        .contains("The brokers have log.retention.ms=30", "kafka-configs.sh");
    assertThat(warnings.get(2).toString()).contains("lock-out", "undoManualChanges(\"user/ann\")");

    assertThat(changes.keeps(new AclPlan("*", "TOPIC", "secret-", true, "READ", true, "*")))
        .isTrue();
    assertThat(warnings.get(3).toString()).contains("add them to the specification");
  }

  @ParameterizedTest
  @CsvSource({
    "topic/other, user/bob, true, true",
    "topic/audit, user/ann, true, false",
    "topic/audit, user/ann, false, true"
  })
  void undoesOnlyWhatIsNamedAndCompared(
      String topic, String user, boolean isComplete, boolean isKept) {
    HandChanges changes =
        decisions(request(values(9, 1), values(9, 1)), topic, user)
            .withListed(List.of(), isComplete);

    assertThat(List.of(changes.keeps(ofTopic(30, 1), false), changes.keeps(BY_HAND)))
        .containsOnly(isKept);
    assertThat(warnings).hasSize(isKept ? 2 : 0);
    assertThat(List.of(changes.permitsLoss(ofTopic(30, 1)), changes.permitsRemoval(BY_HAND)))
        .containsOnly(!isKept);
    assertThat(changes.keeps(ofBrokers(30, 9), false)).isTrue();
  }

  @Test
  void continuesInterruptedChangeOnlyFromItsValues() {
    Set<String> words =
        UnappliedChange.words(decisions(request(values(9, 7), values(5, 1))).unapplied(List.of()));
    assertThat(words).containsOnly("audit/retention.ms=7>1", "/retention.ms=9>5");

    RequestedValues next = request(values(5, 1), values(5, 1), words.toArray(String[]::new));

    assertThat(List.of(ofTopic(7, 1), ofTopic(30, 1), ofBrokers(9, 5), ofBrokers(30, 5)))
        .map(next::has)
        .containsExactly(true, false, true, false);
    assertThat(next.has(Delta.of(AUDIT, "min.insync.replicas", 2, 1))).isFalse();
    assertThat(UnappliedChange.words(next.unapplied(List.of(), List.of()))).isEqualTo(words);
    assertThat(UnappliedChange.words(next.unapplied(List.of(), List.of(ofTopic(7, 1)))))
        .containsOnly("/retention.ms=9>5");
  }

  @Test
  void recordsEachValueThatIsStillToBeReplaced() {
    String[] earlier = {
      "audit/retention.ms=30>7",
      "/retention.ms=30>8",
      "audit/later.ms=2>1",
      "later",
      "audit/retention.ms"
    };
    HandChanges changes =
        decisions(request(values(9, 7), values(9, 1), earlier))
            .withListed(List.of(ofTopic(90, 1), Delta.of(AUDIT, "segment.ms", 2, 1)), true);

    assertThat(UnappliedChange.words(changes.unapplied(List.of())))
        .containsOnly(
            "audit/retention.ms=90>1", "audit/retention.ms=30>1", "audit/retention.ms=7>1");
    assertThat(UnappliedChange.words(changes.unapplied(List.of(ofTopic(90, 1))))).isEmpty();
    assertThat(
            UnappliedChange.words(
                request(values(9, 1), values(9, 7)).unapplied(List.of(), List.of())))
        .isEmpty();
    assertThat(
            UnappliedChange.words(
                request(values(9, 30), values(9, null)).unapplied(List.of(), List.of())))
        .containsOnly("audit/retention.ms=30>9");
    assertThat(
            UnappliedChange.words(
                request(values(9, 7).onlyDefaults(), values(9, 7)).unapplied(List.of(), List.of())))
        .containsOnly("audit/retention.ms=9>7");
  }

  @Test
  void deletesFormerDefaultThatHasProtectedTopic() {
    RequestedValues lowers = request(values(9, null), values(1, null));
    RequestedValues continues = request(values(1, null), values(1, null), "/retention.ms=9>1");

    assertThat(List.of(lowers, continues))
        .allSatisfy(one ->
            assertThat(List.of(ofTopic(9, null), ofTopic(30, null), ofTopic(9, 1)))
                .map(one::has)
                .containsExactly(true, false, false));
    assertThat(request(values(9, null), values(9, null)).has(ofTopic(9, null))).isFalse();
    assertThat(decisions(lowers).keeps(ofTopic(9, 1), true)).isFalse();
  }

  @Test
  void removesOnlyDenialsOfSpecificationsAndOfNamedUsers() {
    SpecifiedValues none = values(9, null);
    RequestedValues removes = request(SpecifiedValues.ofKept(denying().toKept()), none);
    Set<String> words = UnappliedChange.words(removes.unapplied(List.of(), List.of()));

    assertThat(List.of(removes, request(none, none, words.toArray(String[]::new))))
        .allSatisfy(one -> {
          assertThat(List.of(SPECIFIED, BY_HAND))
              .map(decisions(one)::keeps)
              .containsExactly(false, true);
          assertThat(one.removedDenials())
              .containsOnly(new UnappliedChange.Denial(SpecifiedValues.digest(SPECIFIED)));
        });
    assertThat(request(denying(), denying(), "audit/retention.ms=7>1").removedDenials()).isEmpty();
    assertThat(decisions(removes).keeps(new AclPlan("ann", "TOPIC", "audit", false, "READ")))
        .isFalse();
    assertThat(new RequestedValues(Optional::empty, none, Set.of(), change -> true))
        .matches(pending -> !pending.removes(BY_HAND) && pending.has(ofTopic(30, 1)));
    assertThat(decisions(removes, "user/ann").keeps(BY_HAND)).isFalse();
  }

  @Test
  void readsOnlyKeptValuesThatItKnows() {
    TopicSetting policy = new TopicSetting("audit", "cleanup.policy");
    TopicSetting retention = new TopicSetting("", RETENTION);
    SpecifiedValues read =
        SpecifiedValues.ofKept(
            new KeptValues(
                Map.of(
                    policy,
                    "delete, compact",
                    retention,
                    "9",
                    new TopicSetting("audit", "later.ms"),
                    "3"),
                Set.of()));

    assertThat(read.toKept().settings())
        .isEqualTo(Map.of(policy, "compact,delete", retention, "9"));
    assertThat(read.names()).containsOnly(policy, retention);
    assertThat(read.ofBrokers()).isEqualTo(Map.of("log.retention.ms", "9"));
  }

  @Test
  void saysIfKeptPolicyDeletesOtherRecords() {
    HandChanges changes = decisions(request(values(9, null), values(1, null), "/retention.ms=9>1"));

    assertThat(changes.keeps(Delta.of(AUDIT, "cleanup.policy", "compact", "delete"), false))
        .isTrue();
    assertThat(changes.keeps(ofTopic(9, 1), false)).isTrue();
    assertThat(warnings)
        .map(warning -> warning.expectation().contains("The present value deletes other records."))
        .containsExactly(true, false);
  }

  @Test
  void restoresAclOfFinishedChangeOnlyWithConsent() {
    AclPlan finished = new AclPlan("ann", "TOPIC", "audit", false, "READ");
    HandChanges changes = decisions(RequestedValues.NONE).withFinishedAcls(finished::equals);
    Request request = Request.of("shop", "prod", "test").with(changes);
    BiPredicate<Request, AclPlan> adds =
        (call, acl) ->
            refusal(() ->
                    TestWriters.holding(call)
                        .admit(
                            new KafkaWrite(
                                KafkaWrite.Kind.VALUES, Delta.ofAcls(Set.of(), Set.of(acl)))))
                .isEmpty();

    assertThat(adds.test(request, finished)).isFalse();
    assertThat(adds.test(request, new AclPlan("ann", "TOPIC", "orders", false, "READ"))).isTrue();
    assertThat(adds.test(request.accepting(effect -> true), finished)).isTrue();
    assertThat(List.of(Delta.ofAcls(Set.of(finished), Set.of()).get(0), ofTopic(1, 9)))
        .noneMatch(changes::restores);
    assertThat(changes.permitsLoss(ofTopic(9, 1))).isFalse();
  }

  @Test
  void admitsRequestByItsEffectAndItsCaller() {
    Request request = Request.of("shop", "prod", "test");
    admission = TestWriters.holding(request);
    BiPredicate<List<Delta>, List<Delta>> admits =
        (deltas, effective) ->
            refusal(() ->
                    admission.admit(new KafkaWrite(KafkaWrite.Kind.VALUES, deltas, effective)))
                .isEmpty();
    List<Delta> deletion = List.of(ofTopic(1, null));

    assertThat(admits.test(deletion, List.of(ofTopic(1, 9)))).isTrue();
    assertThat(admits.test(deletion, List.of(ofTopic(30, 9)))).isFalse();
    assertThat(admits.test(List.of(), List.of(ofTopic(30, 9)))).isFalse();
    assertThat(admits.test(List.of(ofTopic(1, 7)), List.of(ofTopic(30, 7)))).isFalse();

    request = request.accepting(effect -> true);
    admission = TestWriters.holding(request);
    assertThat(admits.test(deletion, List.of(ofTopic(30, 9)))).isTrue();
    assertThat(admits.test(Delta.ofAcls(Set.of(BY_HAND), Set.of()), List.of())).isFalse();
    assertThat(admits.test(Delta.ofAcls(Set.of(), Set.of(BY_HAND)), List.of())).isTrue();

    admission = TestWriters.holding(request.with(decisions(request(values(9, 7), values(9, 1)))));
    assertThat(admits.test(List.of(ofBrokers(30, 9)), List.of(ofBrokers(30, 9)))).isFalse();
    assertThat(admits.test(List.of(Delta.of(AUDIT, "min.insync.replicas", 2, 1)), List.of()))
        .isTrue();
    assertThat(admits.test(List.of(ofTopic(1, 1)), List.of(ofTopic(1, 1)))).isTrue();
    assertThat(admission.unappliedChanges()).isNotEmpty();
    assertThat(admits.test(List.of(ofTopic(7, 1)), List.of(ofTopic(7, 1)))).isTrue();
    assertThat(admission.unappliedChanges()).isEmpty();
  }
}
