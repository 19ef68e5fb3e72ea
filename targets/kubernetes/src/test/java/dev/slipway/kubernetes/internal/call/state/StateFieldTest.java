package dev.slipway.kubernetes.internal.call.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.user.RemovedCertificate;
import java.lang.reflect.Field;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares each field with the annotation that the build of commit 84e02193 writes and reads. */
class StateFieldTest {
  private static final Entities AUDIT = new Entities(Set.of("audit"), Set.of());
  private static final Entities ANN = new Entities(Set.of(), Set.of("ann"));
  private static final TopicSetting RETENTION = new TopicSetting("audit", "retention.ms");

  private static <T> Arguments stored(StateField<T> field, String name, String text, T value) {
    return arguments(field, "slipway.dev/" + name, text, value);
  }

  private static Arguments marker(
      String text, String id, boolean finalizes, Optional<RolloutScope> scope) {
    return stored(
        StateField.UNFINISHED,
        "unfinished",
        text,
        Optional.of(new Unfinished(id, finalizes, scope, Optional.empty(), Optional.empty())));
  }

  static Stream<Arguments> released() {
    return Stream.of(
        stored(
            StateField.REMOVED_SETTINGS,
            "settings-to-forget",
            "log.retention.ms num.io.threads",
            Set.of("num.io.threads", "log.retention.ms")),
        stored(StateField.SERVERS, "zookeeper-servers", "3 4", Set.of(4, 3)),
        stored(StateField.THROTTLED, "throttled-topics", "audit orders", Set.of("orders", "audit")),
        stored(StateField.DRAIN_MOVES, "drain-moves", "audit-0/1/2", Set.of("audit-0/1/2")),
        stored(StateField.LEAVING, "leaving-brokers", "10 9", Set.of(9, 10)),
        stored(
            StateField.SECOND_COPIES,
            "second-copies",
            "audit/0/1 audit/12/100",
            Set.of(new SecondCopy("audit", 0, 1), new SecondCopy("audit", 12, 100))),
        stored(StateField.FROM_ONE_BROKER, "grown-from-one-broker", "true", true),
        stored(StateField.METADATA_LOST, "metadata-lost", "true", true),
        stored(StateField.MIGRATED, "migrated-to-kraft", "true", true),
        stored(StateField.STORES_DIFFERED, "stores-differed", "true", true),
        stored(StateField.WITHOUT_CONTROLLERS, "brokers-without-controllers", "true", true),
        stored(StateField.HELD, "held", "true", true),
        stored(StateField.ADDED_REPLICAS, "added-replicas", "audit", Set.of("audit")),
        stored(
            StateField.TOPIC_SETTINGS,
            "topic-settings-to-forget",
            "audit/retention.ms b/a",
            Set.of(RETENTION, new TopicSetting("b", "a"))),
        stored(
            StateField.REQUESTED,
            "requested-values",
            "/cleanup.policy=compact>compact%2Cdelete audit/retention.ms=-1>5 deny:0a-1b",
            Set.of(
                new UnappliedChange.Value(
                    new TopicSetting("", "cleanup.policy"), "compact", "compact,delete"),
                new UnappliedChange.Value(RETENTION, "-1", "5"),
                new UnappliedChange.Denial("0a-1b"))),
        stored(
            StateField.PRINCIPALS,
            "principals",
            "CN=Ann\tLee,O=Shop bob",
            Set.of("bob", "CN=Ann Lee,O=Shop")),
        marker("new", "new", false, Optional.empty()),
        marker("true", "true", false, Optional.empty()),
        marker("7f-01", "7f-01", false, Optional.empty()),
        marker("finalize update-7f", "update-7f", true, Optional.empty()),
        marker("scoped update-7f", "update-7f", false, Optional.of(RolloutScope.NONE)),
        marker(
            "all-users default-replicas edited:topic:#0a edited:user:ann scoped topic:audit update-7f",
            "update-7f",
            false,
            Optional.of(
                new RolloutScope(AUDIT, ANN.with(Entities.ofKey("0a")), true, Set.of(), true))),
        marker(
            "all-users scoped shared:* shared:CN%3DAnn+Lee update-7f user:ann",
            "update-7f",
            false,
            Optional.of(
                new RolloutScope(ANN, Entities.NONE, false, Set.of("*", "CN=Ann Lee"), false))),
        stored(
            StateField.PENDING,
            "pending-update",
            "call:topic:audit,user:ann listed:audit/retention.ms/retention.ms=9 topic:audit user:ann",
            new PendingUpdate(
                AUDIT.with(ANN),
                Map.of("audit", new TreeSet<>(Set.of("retention.ms", "retention.ms=9"))),
                Set.of(AUDIT.with(ANN)),
                Map.of())),
        stored(
            StateField.LAST_STAGE,
            "last-stage",
            "7f-01:protocol= 7f-01:servers=5",
            Set.of(
                new StageDifference("7f-01", "servers", "5"),
                new StageDifference("7f-01", "protocol", ""))),
        stored(
            StateField.FAILURE,
            "last-failure",
            "%7B%22code%22%3A%22TIMED_OUT%22%2C%22message%22%3A%22too+late%22%2C%22isRetryable%22%3Atrue%2C%22epochMillis%22%3A7%2C%22steps%22%3A%5B%22restart%22%5D%2C%22deployment%22%3A%5B%227f%22%5D%7D",
            Optional.of(
                new LastFailure(
                    "TIMED_OUT", "too late", true, 7, List.of("restart"), Set.of("7f")))),
        stored(StateField.PASSWORDS, "accepted-passwords", "0a 1b", Set.of("0a", "1b")),
        stored(
            StateField.MOVING_VOLUMES,
            "moving-volumes",
            "a/gp3/1024 b/!gp2/1 c/*/2 d//3",
            Set.of(
                new VolumeGoal("a", Optional.of("gp3"), false, 1024),
                new VolumeGoal("b", Optional.of("gp2"), true, 1),
                new VolumeGoal("c", Optional.empty(), false, 2),
                new VolumeGoal("d", Optional.of(""), false, 3))),
        stored(
            StateField.REMOVED_CERTIFICATES,
            "removed-certificates",
            "ann/1/1800000000",
            Set.of(new RemovedCertificate("ann", 1, Instant.ofEpochSecond(1_800_000_000)))),
        // That build ignores this field.
        stored(
            StateField.RESTART,
            "unfinished-restart",
            "pod:a-0=7f-01 pod:a-1= time:7 user:Ann+Lee",
            Optional.of(
                new RestartRequest(
                    Map.of("a-0", "7f-01", "a-1", ""), 7, Set.of("Ann Lee"), Optional.empty()))),
        stored(StateField.GIVEN_UP_CLAIM, "given-up-claim", "7f-01", Set.of("7f-01")),
        stored(
            StateField.FEATURES,
            "features-of",
            "3.9",
            Optional.of(FeatureVersion.enabled(new BrokerProtocol(3, 9)))),
        stored(
            StateField.FEATURES,
            "features-of",
            "4.1 pending",
            Optional.of(new FeatureVersion(new BrokerProtocol(4, 1), true))));
  }

  @ParameterizedTest(name = "{1}: {2}")
  @MethodSource("released")
  <T> void readsAndWritesReleasedText(
      StateField<T> field, String annotation, String text, T value) {
    ClusterState released = StateCodec.read(TestStates.object(Map.of(annotation, text)));

    assertThat(released.read(field)).isEqualTo(value);
    assertThat(TestStates.with(field, value).object().getMetadata().getAnnotations())
        .isEqualTo(Map.of(annotation, text));
    assertThat(StateCodec.patch(released, field, value)).isEmpty();
    assertThat(TestStates.text(field, StateValues.NONE.read(field))).isEmpty();
  }

  @Test
  void comparesEveryField() throws IllegalAccessException {
    List<Object> fields = new ArrayList<>();
    for (Field constant : StateField.class.getFields()) {
      fields.add(constant.get(null));
    }

    assertThat(released().map(row -> row.get()[0])).containsAll(fields);
  }

  private static <E> Set<E> read(StateField<Set<E>> field, String text) {
    return TestStates.withText(field, text).read(field);
  }

  @Test
  void leavesOutWordsOfUnknownForm() {
    assertThat(read(StateField.TOPIC_SETTINGS, "later audit/retention.ms")).containsOnly(RETENTION);
    assertThat(read(StateField.SECOND_COPIES, "a/0 a/x/1 a/0/1/2 a/0/99999999999")).isEmpty();
    assertThat(read(StateField.LAST_STAGE, "later 7f:servers servers=5")).isEmpty();
    assertThat(read(StateField.MOVING_VOLUMES, "a a/gp3/many a/gp3/1/2")).isEmpty();
    assertThat(read(StateField.REQUESTED, "later a/b a/b=1 b=2>1 a/b=%>1")).isEmpty();
    assertThat(TestStates.withText(StateField.FAILURE, "%7B").read(StateField.FAILURE)).isEmpty();
  }

  @Test
  void storesValuesAndApprovalOfUnfinishedChange() {
    StoredApproval approval =
        new StoredApproval(Set.of("a1"), "g1", Set.of("s1", "s2"), Set.of("r1"));

    assertThat(
            TestStates.text(
                StateField.UNFINISHED,
                Optional.of(
                    Unfinished.ofDeployment(
                        "7f", Set.of("b", "a"), Optional.of(approval.with("a2"))))))
        .isEqualTo("7f approval:a1 approval:a2 goal:g1 risk:r1 state:s1 state:s2 values:a,b");
    assertThat(
            TestStates.text(
                StateField.PENDING,
                PendingUpdate.of(
                    AUDIT.with(ANN),
                    Entities.NONE,
                    List.of(),
                    Set.of(),
                    one -> one.equals(ANN) ? Set.of("b", "a") : Set.of())))
        .isEqualTo(
            "call:topic:audit,user:ann listed:audit topic:audit user:ann values:topic:audit/ values:user:ann/a,b");
  }

  @Test
  void tellsKindsOfUnfinishedChanges() {
    List<Unfinished> all =
        List.of(
            Unfinished.ofNewCluster(false, Optional.empty()),
            Unfinished.ofNewCluster(true, Optional.empty()),
            Unfinished.ofDeployment("7f", Set.of(), Optional.empty()),
            Unfinished.ofUpdate("7f", false, Optional.empty(), Set.of()));

    assertThat(all).map(Unfinished::id).containsExactly("new", "true", "7f", "update-7f");
    assertThat(all).map(Unfinished::isOfNewCluster).containsExactly(true, true, false, false);
    assertThat(all).map(Unfinished::isUpdate).containsExactly(false, false, false, true);
    assertThat(
            List.of(
                StateValues.NONE,
                TestStates.withText(StateField.UNFINISHED, "7f"),
                TestStates.withText(StateField.PENDING, "user:ann")))
        .map(StateValues::isUnfinished)
        .containsExactly(false, true, true);
  }

  @Test
  void readsRandomUnfinishedChangesAsTheyWereWritten() {
    for (int seed = 0; seed < 300; seed++) {
      Random random = new Random(seed);
      Optional<Unfinished> unfinished = Optional.of(unfinished(random));
      PendingUpdate pending = pending(random).with(pending(random));

      assertThat(TestStates.with(StateField.UNFINISHED, unfinished).read(StateField.UNFINISHED))
          .as("seed %d", seed)
          .isEqualTo(unfinished);
      for (PendingUpdate value :
          List.of(pending(random), pending, pending.without(entities(random)))) {
        assertThat(TestStates.with(StateField.PENDING, value).read(StateField.PENDING))
            .as("seed %d", seed)
            .isEqualTo(value);
      }
    }
  }

  private static Set<String> some(Random random, String... names) {
    return Stream.of(names).filter(any -> random.nextBoolean()).collect(Collectors.toSet());
  }

  private static Set<String> digests(Random random) {
    return some(random, "all", "0a1b", "ffee");
  }

  /** Returns names, of which some are also words or prefixes of the annotations. */
  private static Entities entities(Random random) {
    return new Entities(
        some(random, "audit", "a.b_C-1", "scoped", "values"),
        some(random, "ann", "audit", "finalize"));
  }

  private static <T> Optional<T> maybe(Random random, T value) {
    return random.nextBoolean() ? Optional.of(value) : Optional.empty();
  }

  private static Unfinished unfinished(Random random) {
    boolean hasAllUsers = random.nextBoolean();
    return new Unfinished(
        (random.nextBoolean() ? "update-" : "") + new UUID(random.nextLong(), random.nextLong()),
        random.nextBoolean(),
        maybe(
            random,
            new RolloutScope(
                entities(random),
                entities(random).with(Entities.ofKey("0a")),
                hasAllUsers,
                hasAllUsers
                    ? Set.of()
                    : some(random, "*", "CN=Zoë Lee,O=a+b", "system:serviceaccount:a:b"),
                random.nextBoolean())),
        maybe(random, digests(random)),
        maybe(
            random,
            new StoredApproval(
                some(random, "0a", "0a-partial"),
                "1b",
                digests(random),
                some(random, "DELETED_RECORDS", "0a1b"))));
  }

  private static PendingUpdate pending(Random random) {
    Subject audit = new Subject.Topic("audit");
    List<Delta> changes =
        Stream.of(
                Delta.of(audit, Subject.Topic.WHOLE, null, "audit"),
                Delta.of(audit, "retention.ms", 9, 1),
                Delta.of(audit, "cleanup.policy", "delete, compact", null),
                Delta.of(new Subject.Topic("values"), "a/b", "x y=z", null))
            .filter(any -> random.nextBoolean())
            .toList();
    return PendingUpdate.of(
        entities(random),
        entities(random).with(maybe(random, Entities.ofKey("0a")).orElse(Entities.NONE)),
        changes,
        changes.stream().filter(any -> random.nextBoolean()).collect(Collectors.toSet()),
        one -> digests(random));
  }
}
