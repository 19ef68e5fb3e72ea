package dev.slipway.kubernetes.internal.call.consent;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.combined;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.kraft;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.plan;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.with;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.zookeeper;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.model.AclSpec;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.plan.ClusterPlan;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ValueDigestsTest {
  private static final Subject AUDIT = new Subject.Topic("audit");
  private static final ClusterSpec SPEC =
      combined(3)
          .editTopic(
              "audit",
              topic -> topic.partitions(2).setting("retention.ms", "9").setting("segment.ms", "9"));

  private static Map<String, Set<String>> ofTopics(Consumer<TopicSpec.Builder> edit) {
    return ValueDigests.ofTopics(plan(SPEC), plan(SPEC.editTopic("audit", edit)));
  }

  private static ClusterPlan withAnn(Consumer<UserSpec.Builder> options) {
    return plan(SPEC.toBuilder().security(all -> all.user("ann", options)).build());
  }

  @Test
  void keepsDigestsThatStatesHave() {
    assertThat(
            List.of(
                ValueDigests.of(AUDIT, "retention.ms"),
                ValueDigests.ofWhole(AUDIT),
                ValueDigests.ofPrincipal("ann"),
                ValueDigests.of(
                    new Subject.Acl(
                        new AclPlan("ann", "TOPIC", "audit", false, "READ", false, "*")),
                    "ACL")))
        .containsExactly("faaf765f5f75", "49230beae92e", "f244b932c49f", "b66d4da06f19");
  }

  @Test
  void givesEachPlaceItsOwnDigest() {
    Stream<String> ofAcls =
        Stream.of(
                new AclPlan("ann", "TOPIC", "audit", false, "READ", false, "*"),
                new AclPlan("bob", "TOPIC", "audit", false, "READ", false, "*"),
                new AclPlan("ann", "GROUP", "audit", false, "READ", false, "*"),
                new AclPlan("ann", "TOPIC", "other", false, "READ", false, "*"),
                new AclPlan("ann", "TOPIC", "audit", true, "READ", false, "*"),
                new AclPlan("ann", "TOPIC", "audit", false, "WRITE", false, "*"),
                new AclPlan("ann", "TOPIC", "audit", false, "READ", true, "*"),
                new AclPlan("ann", "TOPIC", "audit", false, "READ", false, "10.0.0.1"))
            .map(acl -> ValueDigests.of(new Subject.Acl(acl), "ACL"));
    Stream<String> others =
        Stream.of(
            ValueDigests.of(AUDIT, "a"),
            ValueDigests.of(AUDIT, Subject.Topic.WHOLE),
            ValueDigests.of(new Subject.Topic("audita"), ""),
            ValueDigests.of(new Subject.Settings(), "a"),
            ValueDigests.ofWhole(AUDIT),
            ValueDigests.ofPrincipal("audit"));

    assertThat(Stream.concat(ofAcls, others)).doesNotHaveDuplicates();
  }

  @Test
  void namesOnlyChangedValuesOfTopics() {
    assertThat(ofTopics(topic -> {})).isEmpty();
    assertThat(ofTopics(topic -> topic.partitions(3).setting("segment.ms", "8")))
        .isEqualTo(
            Map.of(
                "audit",
                Set.of(
                    ValueDigests.of(AUDIT, "partitions"), ValueDigests.of(AUDIT, "segment.ms"))));
    assertThat(ValueDigests.ofTopics(plan(combined(3)), plan(SPEC)))
        .isEqualTo(Map.of("audit", Set.of(ValueDigests.ofWhole(AUDIT))));
    assertThat(ValueDigests.ofTopics(plan(SPEC), plan(combined(3)))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void namesReplicasThatAreSpecifiedEvenIfDefaultWasEqual(int replicas) {
    assertThat(ofTopics(topic -> topic.replicas(replicas)))
        .isEqualTo(Map.of("audit", Set.of(ValueDigests.of(AUDIT, "replicas"))));
  }

  @Test
  void namesSpecifiedAndDerivedSettingsOfNodes() {
    Subject nodes = new Subject.Settings();
    ClusterSpec servers = zookeeper(1, 1);

    assertThat(ValueDigests.ofSettings(plan(SPEC), plan(SPEC))).isEmpty();
    assertThat(
            ValueDigests.ofSettings(
                plan(SPEC), plan(with(SPEC, kafka -> kafka.setting("num.io.threads", "9")))))
        .containsOnly(ValueDigests.of(nodes, "num.io.threads"));
    assertThat(ValueDigests.ofSettings(plan(kraft(1, 1)), plan(kraft(1, 3))))
        .contains(ValueDigests.of(nodes, "default.replication.factor"));
    assertThat(
            ValueDigests.ofSettings(
                plan(servers),
                plan(
                    servers.toBuilder()
                        .zookeeper(all -> all.servers(1).setting("maxClientCnxns", "7"))
                        .build())))
        .containsOnly(ValueDigests.of(nodes, "maxClientCnxns"));
  }

  @Test
  void namesChangedAclsAndLoginsOfPrincipals() {
    ClusterPlan none = plan(SPEC.toBuilder().security(all -> {}).build());
    ClusterPlan ann = withAnn(user -> {});
    Subject denial =
        new Subject.Acl(new AclPlan("ann", "TOPIC", "audit", false, "READ", true, "*"));

    assertThat(ValueDigests.ofPrincipals(ann, ann)).isEmpty();
    assertThat(List.of(ValueDigests.ofPrincipals(none, ann), ValueDigests.ofPrincipals(ann, none)))
        .containsOnly(Map.of("ann", Set.of(ValueDigests.ofPrincipal("ann"))));
    assertThat(
            ValueDigests.ofPrincipals(
                ann,
                withAnn(user -> user.acl(acl -> acl.topic("audit").deny(AclSpec.Operation.READ)))))
        .isEqualTo(Map.of("ann", Set.of(ValueDigests.of(denial, "ACL"))));
    assertThat(
            ValueDigests.ofPrincipals(
                withAnn(user -> user.authentication(Authentication.SCRAM_SHA_512)),
                withAnn(user -> user.authentication(Authentication.MUTUAL_TLS))))
        .isEqualTo(
            Map.of("ann", Set.of(ValueDigests.of(new Subject.Password("User:ann"), "password"))));
  }
}
