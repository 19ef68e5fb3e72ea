package dev.slipway.kubernetes.internal.engine.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.NetworkPeerSpec;
import dev.slipway.core.model.NetworkPolicySpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Changes.Change;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.change.Summary;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.call.changeset.ChangeSet;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.changeset.KafkaChanges;
import dev.slipway.kubernetes.internal.call.changeset.OptionChanges;
import dev.slipway.kubernetes.internal.change.detail.Cause;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.change.detail.ResourceRef;
import dev.slipway.kubernetes.internal.change.detail.ValueChange;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import dev.slipway.kubernetes.internal.step.difference.TestClusters;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that no text of a diff cuts off a user, a permission, a deletion, a refusal or a risk. */
class FullListsTest {
  private static final List<String> NAMES =
      IntStream.range(10, 50).mapToObj(number -> "name-" + number).toList();
  private static final String LONG = String.join(";", NAMES);
  private static final ClusterSpec BASE = TestClusters.kraft(1, 1);

  @Test
  void printsEachAclPasswordAndQuota() {
    for (Function<String, Delta> delta :
        List.<Function<String, Delta>>of(
            name ->
                Delta.of(
                    new Subject.Acl(new AclPlan(name, "TOPIC", "payments", false, "READ")),
                    "",
                    null,
                    "allow READ on TOPIC payments"),
            name -> Delta.of(new Subject.Password(name), "", "a", "b"),
            name -> Delta.of(new Subject.Quotas(name), "producer_byte_rate", "1", "2"))) {
      assertNamesAll(step(Step.Kind.SECURITY, KafkaChanges.ofUsers(each(delta))));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "REMOVE, Service, b",
    "REFUSE, Service, b",
    "CREATE, KafkaUser, b",
    "PATCH, KafkaUser, b",
    "PATCH, NetworkPolicy, b",
    "PATCH, KafkaTopic,"
  })
  void printsEachOfManyEqualChanges(Action action, String kind, @Nullable String after) {
    assertNamesAll(
        step(
            Step.Kind.OBJECTS,
            each(name -> ChangeItem.of(action, object(kind, name), field("x", "a", after)))));
  }

  @Test
  void printsEachCauseAndWholeValues() {
    List<Cause> changed = each(name -> field(name, "a", "b"));
    List<Cause> longValue = List.of(field("x", "a", LONG));
    for (ChangeItem item :
        List.of(
            new ChangeItem(Action.PATCH, object("KafkaUser", "a"), changed),
            new ChangeItem(Action.REFUSE, object("Service", "a"), changed),
            new ChangeItem(Action.PATCH, object("NetworkPolicy", "a"), longValue),
            new ChangeItem(
                Action.PATCH, object("ConfigMap", "a"), each(name -> field(name, "a", null))),
            ChangeItem.of(
                Action.PATCH, object("ConfigMap", "a"), field("super.users", LONG, LONG + "x")))) {
      assertNamesAll(step(Step.Kind.OBJECTS, List.of(item)));
    }
  }

  @Test
  void shortensOtherCausesAroundDeletedSetting() {
    List<Cause> causes = new ArrayList<>(each(name -> field(name, "a", "b")));
    causes.add(field("gone", "a", null));

    Changes changes =
        step(
            Step.Kind.OBJECTS,
            List.of(new ChangeItem(Action.PATCH, object("ConfigMap", "a"), causes)));

    assertThat(changes.toString()).contains(", gone a → (none), …\n").doesNotContain("name-49");
    assertThat(changes.explain()).endsWith("name-21 a → b, gone a → (none) and 28 more");
  }

  @Test
  void shortensOtherTopicsAroundDeletedSetting() {
    List<ChangeItem> topics =
        each(name ->
            ChangeItem.of(
                Action.PATCH,
                ChangeSubject.topic(name),
                field("segment.ms", "1", name.equals("name-40") ? null : "2")));

    assertThat(step(Step.Kind.SETTINGS, topics).toString())
        .contains(
            "name-14: segment.ms 1 → 2\n  ~ Topic name-40: segment.ms 1 → (none)\n    … and 34 more\n");
  }

  @Test
  void namesDeletedSettingWhoseValueDiffersBetweenPods() {
    List<ChangeItem> pods =
        each(name ->
            ChangeItem.of(
                Action.RESTART,
                new ChangeSubject.Node(ResourceRef.pod("shop", name), NodeRole.BROKER),
                ChangeReason.OTHER_VALUES.of(LONG),
                field("broker.rack", name, null)));

    assertThat(step(Step.Kind.RESTART, pods).toString())
        .containsOnlyOnce("Restart 40 brokers")
        .contains("broker.rack is removed");
  }

  @Test
  void printsAllChangesThatHaveNoDetails() {
    assertNamesAll(
        new Changes(
            List.of(
                new Step(
                    Step.Kind.SECURITY, "", each(name -> new Change(Action.PATCH, name, "why")))),
            new Summary(List.of(), 0, List.of(), "", List.of(), List.of()),
            List.of()));
  }

  @Test
  void printsAllPartsOfRisk() {
    Changes topics =
        risk(
            ChangeRisk.ofDeltas(
                RiskCode.DELETED_RECORDS,
                each(name -> Delta.of(new Subject.Topic(name), "retention.ms", "9", "1"))));

    assertNamesAll(topics);
    assertThat(topics.toString()).contains("\n      name-49 retention.ms 9 → 1\n");
    assertNamesAll(risk(ChangeRisk.ofDeltas(RiskCode.INTERRUPTED_TOPICS, List.of()).naming(NAMES)));
    assertNamesAll(
        risk(
            ChangeRisk.ofDeltas(
                RiskCode.WIDER_ACCESS, List.of(Delta.of(new Subject.Settings(), "x", "a", LONG)))));
  }

  @Test
  void printsUsersPermissionsAndClientsOfNewAndOfRunningCluster() {
    UserSpec.Builder reader = UserSpec.builder().name("reader");
    NAMES.forEach(reader::consume);
    SecuritySpec.Builder users = SecuritySpec.builder();
    NetworkPolicySpec.Builder policies = NetworkPolicySpec.builder();
    ClusterSpec.Builder clients = BASE.toBuilder();
    for (String name : NAMES) {
      users.user(UserSpec.builder().name(name).consume("payments").build());
      policies.client(NetworkPeerSpec.builder().namespace(name).build());
      clients.client(new ServiceAccount(name, "shop"));
    }
    for (ClusterSpec spec :
        List.of(
            BASE.toBuilder().security(users.build()).build(),
            BASE.toBuilder().security(security -> security.user(reader.build())).build(),
            BASE.toBuilder().networkPolicies(policies.build()).build(),
            BASE.toBuilder().kafka(kafka -> kafka.setting("super.users", LONG)).build(),
            clients.build())) {
      assertNamesAll(options(SpecOutline.ofNewCluster(spec)));
      assertNamesAll(options(BASE, spec));
    }
    assertThat(options(BASE, BASE.toBuilder().security(users.build()).build()).toString())
        .contains("+ security.users[name-49]: consumes [payments]\n");
  }

  @Test
  void printsEachRemovedOptionButShortensAddedTopics() {
    ClusterSpec topics = TestClusters.with(BASE, kafka -> NAMES.forEach(kafka::topic));
    ClusterSpec withSettings =
        TestClusters.with(
            BASE,
            kafka ->
                NAMES.forEach(name -> kafka.topic(name, topic -> topic.setting("flush.ms", "1"))));

    assertNamesAll(options(topics, BASE));
    assertNamesAll(options(withSettings, topics));
    assertThat(options(BASE, topics).toString()).contains("… and 35 more");
  }

  private static void assertNamesAll(Changes changes) {
    assertThat(Stream.of(changes.toString(), changes.explain(), changes.toHtml()))
        .allSatisfy(text -> assertThat(text).contains(NAMES).doesNotContain("…"));
  }

  private static <T> List<T> each(Function<String, T> item) {
    return NAMES.stream().map(item).toList();
  }

  private static ChangeSubject object(String kind, String name) {
    return new ChangeSubject.Resource(new ResourceRef(kind, "shop", name));
  }

  private static Cause field(String name, String before, @Nullable String after) {
    return ValueChange.ofSetting(ValueChange.Kind.FIELD, name, before, after);
  }

  private static Changes step(Step.Kind kind, List<ChangeItem> items) {
    return ChangeSet.of(List.of(new ChangeStep(kind, "", items))).toChanges();
  }

  private static Changes risk(ChangeRisk risk) {
    return summary(OptionChanges.NONE, List.of(risk));
  }

  private static Changes options(ClusterSpec deployed, ClusterSpec next) {
    return options(new SpecChanges(deployed, next, SpecJson.create()).changes());
  }

  private static Changes options(OptionChanges options) {
    return summary(options, List.of());
  }

  private static Changes summary(OptionChanges options, List<ChangeRisk> risks) {
    List<ChangeStep> steps = List.of(new ChangeStep(Step.Kind.OBJECTS, "", List.of()));
    return new ChangeSet(steps, options, List.of(), Set.of(), risks, List.of(), "", List.of())
        .toChanges();
  }
}
