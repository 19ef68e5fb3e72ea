package dev.slipway.kubernetes.internal.change.risk;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.combined;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.plan;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.with;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.zookeeper;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.access.SourceRanges;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.internal.user.PlannedUsers;
import dev.slipway.core.model.AclSpec;
import dev.slipway.core.plan.ClusterPlan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the rules that need no exposure and no mesh. */
class RiskRulesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          partitions                        | 1        | 2        | ADDED_PARTITIONS
          partitions                        |          | 2        |
          flush.ms                          | -1       | -2       |
          replicas                          | 3        | 2        | LOWER_DURABILITY
          replicas                          | 2        | 3        |
          replicas                          |          | 1        | LOWER_DURABILITY
          replicas                          |          | 2        |
          retention.ms                      | -1       | -2       |
          remote.log.delete.on.disable      | false    | true     | DELETED_RECORDS
          unclean.leader.election.enable    | false    |          | LOWER_DURABILITY
          unclean.leader.election.enable    | true     |          |
          unclean.leader.election.enable    |          | false    |
          min.insync.replicas               | 2        |          | LOWER_DURABILITY
          min.insync.replicas               |          | 1        | LOWER_DURABILITY
          max.message.bytes                 |          | 5        |
          ssl.client.auth                   |          | required |
          ssl.client.auth                   | ${a:b}   | required | OTHER_CREDENTIALS
          ssl.client.auth                   | none     | ${a:b}   | OTHER_CREDENTIALS
          listener.name.a.ssl.client.auth   |          | none     | WIDER_ACCESS
          super.users                       | User:a;  | User:a   |
          authorizer.class.name             | a.B      | a.B      |
          unclean.leader.election.enable    | false    | no       |
          cleanup.policy                    | compact,delete | ${a:b} |
          """)
  void ratesSettingWithoutContext(
      String name, @Nullable String before, @Nullable String after, @Nullable RiskCode expected) {
    assertThat(codes(Delta.of(new Subject.Topic("audit"), name, before, after)))
        .isEqualTo(Stream.ofNullable(expected).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kafka.rackLabel                          | zone  |       | LOWER_DURABILITY
          kafka.rackLabel                          |       | zone  |
          kafka.placement.spread.minDomains        | 2     | 02    |
          kafka.placement.spread.minDomains        |       | 2     |
          kafka.placement.spread.minDomains        | 2     | two   | LOWER_DURABILITY
          kafka.layout.dataFolder                  |       | a     | OTHER_DATA_LOCATION
          monitoring.prometheus.storage.size       | 2Gi   | 1Gi   | LOST_METRICS
          kafka.layout.clientService               |       | a     | OTHER_ADDRESSES
          monitoring.scrapedFromOutside            | false | true  | WIDER_ACCESS
          monitoring.scrapedFromOutside            | true  | false |
          mesh.restrictsEgress                     | true  | false | WIDER_ACCESS
          mesh.restrictsEgress                     | false | true  |
          listeners[a].exposure.annotations.b      | 1     | 2     | WIDER_ACCESS
          listeners[a].exposure.annotations.b      |       | 2     |
          monitoring.prometheus.exposure.kind      |       | a     | WIDER_ACCESS
          monitoring.prometheus.exposure.kind      | a     |       |
          security.caGeneration                    | 1     | 2     | OTHER_CREDENTIALS
          security.users[ann].passwordKey          | a     | b     | OTHER_CREDENTIALS
          security.users[ann].authentication       | a     | b     | OTHER_CREDENTIALS
          security.listeners[client].issuingCaOnly |       | true  | OTHER_CREDENTIALS
          security.listeners[client].issuingCaOnly | true  |       | WIDER_ACCESS
          security.users[ann].issuer               | a     | b     | OTHER_CREDENTIALS
          """)
  void ratesOptionWithoutContext(
      String path, @Nullable String before, @Nullable String after, @Nullable RiskCode expected) {
    assertThat(codes(Delta.of(new Subject.Options(), path, before, after)))
        .isEqualTo(Stream.ofNullable(expected).toList());
  }

  private static List<RiskCode> codes(Delta delta) {
    return List.copyOf(RiskRules.of(List.of(delta)).keySet());
  }

  @Test
  void ratesOnlyReplacedPassword() {
    assertThat(codes(Delta.of(new Subject.Password("User:ann"), "password", "a", "b")))
        .containsExactly(RiskCode.OTHER_CREDENTIALS);
    assertThat(codes(Delta.of(new Subject.Password("User:ann"), "password", null, "b"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "10.0.0.0/8, 10.0.0.1/32, true",
    "::1/128, 0:0:0:0:0:0:0:1/128, true",
    "1::2:0/112, 1:0:0:0:0:0:2:5/128, true",
    "10.0.0.0/8, 10.0.0.1/33, false"
  })
  void comparesSourceRangesByBits(String wider, String range, boolean expected) {
    assertThat(SourceRanges.cover(List.of(wider), List.of(range))).isEqualTo(expected);
  }

  @Test
  void findsValuesThatApplyWithoutOwnOne() {
    ClusterPlan plan = plan(with(zookeeper(1, 1), kafka -> kafka.setting("max.connections", "5")));
    RiskContext context = RiskContext.of(plan, plan);
    Function<Delta, Optional<String>> before =
        delta -> context.withDynamicDefaults(Map.of("retention.ms", "7")).effective(delta).before();

    assertThat(before.apply(Delta.of(new Subject.Topic("audit"), "retention.ms", null, 1)))
        .contains("7");
    assertThat(
            before.apply(
                Delta.of(new Subject.Settings(), "listener.name.a.max.connections", null, 1)))
        .isEmpty();
    assertThat(
            before.apply(Delta.of(new Subject.Settings(), "listener.name.a.max.connections", 3, 1)))
        .contains("3");
    assertThat(
            before.apply(
                Delta.of(
                    new Subject.Settings(),
                    "listener.name.a.max.connection.creation.rate",
                    null,
                    1)))
        .contains("2147483647");
    ClusterPlan later = plan(with(combined(1), kafka -> kafka.version("4.3.1")));
    assertThat(
            RiskContext.of(plan, later)
                .effective(
                    Delta.of(new Subject.Topic("audit"), "message.timestamp.after.max.ms", 1, null))
                .after())
        .contains("3600000");
  }

  @Test
  void ratesOptionsOfExposureWithItsKind() {
    Subject options = new Subject.Options();
    Delta ranges = Delta.of(options, "listeners[a].exposure.sourceRanges", null, "[10.0.0.0/8]");
    Delta annotation = Delta.of(options, "listeners[a].exposure.annotations.b", 1, null);
    String kind = "listeners[a].exposure.kind";

    assertThat(RiskRules.of(List.of(ranges, Delta.of(options, kind, null, "b")))).isEmpty();
    assertThat(RiskRules.of(List.of(ranges, Delta.of(options, kind, "a", "b"))))
        .containsOnlyKeys(RiskCode.OTHER_ADDRESSES);
    assertThat(RiskRules.of(List.of(annotation, Delta.of(options, kind, "a", null)))).isEmpty();
    assertThat(RiskRules.of(List.of(annotation, Delta.of(new Subject.Settings(), kind, "a", null))))
        .containsOnlyKeys(RiskCode.WIDER_ACCESS);
  }

  @Test
  void coversAclOnlyForSameResourceAndHost() {
    AclPlan read = new AclPlan("ann", "TOPIC", "a", false, "READ", false, "10.0.0.1");
    BiFunction<AclPlan, AclPlan, Set<RiskCode>> replace =
        (before, after) -> RiskRules.of(Delta.ofAcls(Set.of(before), Set.of(after))).keySet();

    assertThat(
            replace.apply(read, new AclPlan("ann", "TOPIC", "a", false, "ALL", false, "10.0.0.1")))
        .isEmpty();
    assertThat(replace.apply(read, new AclPlan("ann", "GROUP", "a", false, "READ", false, "*")))
        .containsExactly(RiskCode.REMOVED_PERMISSIONS);
    assertThat(
            replace.apply(
                read, new AclPlan("ann", "CLUSTER", "kafka-cluster", false, "ALTER", false, "*")))
        .contains(RiskCode.ADDED_WIDE_ACLS);
    assertThat(
            replace.apply(
                new AclPlan("ann", "TOPIC", "*", false, "READ", false, "*"),
                new AclPlan("ann", "TOPIC", "*", true, "READ", false, "*")))
        .contains(RiskCode.REMOVED_PERMISSIONS);
    assertThat(replace.apply(read, new AclPlan("ann", "TOPIC", "*", false, "READ", false, "*")))
        .containsExactly(RiskCode.ADDED_WIDE_ACLS);
  }

  @Test
  void findsNoRiskInAclThatDeployedOneCovers() {
    ClusterPlan plan =
        plan(
            combined(1).toBuilder()
                .security(security ->
                    security.user(
                        "ann",
                        user -> user.acl(acl -> acl.topic("*").deny(AclSpec.Operation.READ))))
                .build());
    AclPlan wide =
        PlannedUsers.acls(plan).stream().filter(AclPlan::isDenied).findFirst().orElseThrow();

    assertThat(
            RiskRules.of(
                Delta.ofAcls(
                    Set.of(),
                    Set.of(new AclPlan(wide.user(), "TOPIC", "a", false, "READ", true, "*"))),
                RiskContext.of(plan, plan)))
        .isEmpty();
  }

  @Test
  void inheritsOnlyForTopicsAndBrokers() {
    ClusterPlan plan =
        plan(
            with(
                zookeeper(1, 1),
                kafka -> kafka.setting("max.connections", "5").setting("retention.ms", "1")));
    RiskContext context = RiskContext.of(plan, plan);
    Delta quota = Delta.of(new Subject.Quotas("User:ann"), "max.connections", null, 1);

    assertThat(context.effective(quota)).isEqualTo(quota);
    assertThat(
            context
                .effective(Delta.of(new Subject.Settings(), "log.retention.ms", null, 1))
                .before())
        .contains("604800000");
    assertThat(
            codes(Delta.of(new Subject.Settings(), "unclean.leader.election.enable", false, null)))
        .isEmpty();
  }

  @Test
  void keepsRecordsOnlyIfNextRetentionIsKnownAndNotShorter() {
    ClusterPlan plan = plan(combined(1));
    Subject audit = new Subject.Topic("audit");
    Delta deleted = Delta.of(audit, "retention.ms", 5, null);

    assertThat(RiskContext.of(plan, plan).keepsRecords(deleted)).isTrue();
    assertThat(RiskContext.UNKNOWN.keepsRecords(deleted)).isFalse();
    assertThat(RiskContext.UNKNOWN.keepsRecords(Delta.of(audit, "retention.ms", -1, null)))
        .isFalse();
    assertThat(RiskContext.of(plan, plan).keepsRecords(Delta.of(audit, "retention.ms", 5, 4)))
        .isFalse();
  }
}
