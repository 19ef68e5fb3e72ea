package dev.slipway.it.plan;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.loadBalancerPerBroker;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.exposure.Exposures.portForward;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.AntiAffinity;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.model.SpreadSpec;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.call.changeset.PlannedChanges;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import dev.slipway.kubernetes.internal.change.risk.RiskContext;
import dev.slipway.kubernetes.internal.change.risk.RiskRules;
import dev.slipway.kubernetes.internal.engine.review.SpecRisks;
import dev.slipway.mesh.osm.OpenServiceMesh;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a change has a risk only in the direction in which something can be lost. */
class RiskDirectionTest {
  private static final Subject ORDERS = new Subject.Topic("orders");

  private static ClusterPlan plan(ClusterSpec spec) {
    return Planner.plan(
        spec.toBuilder().kafka(kafka -> kafka.setting("config.providers", "env")).build(),
        KubernetesFacts.builder().clusterId("MkU3OEVBNTcwNTJENDM2Qg").build());
  }

  private static Set<RiskCode> risks(ClusterSpec deployed, ClusterSpec next) {
    return SpecRisks.of(plan(deployed), plan(next), SpecJson.create()).stream()
        .map(ChangeRisk::code)
        .collect(Collectors.toSet());
  }

  private static Set<RiskCode> codes(@Nullable String names) {
    return words(names).map(RiskCode::valueOf).collect(Collectors.toSet());
  }

  private static Stream<String> words(@Nullable String text) {
    return Stream.ofNullable(text).flatMap(all -> Stream.of(all.split(" +", -1)));
  }

  /** Returns a cluster with settings of the topic, and of brokers if they begin with "broker:". */
  private static ClusterSpec with(@Nullable String settings) {
    Map<String, String> ofBrokers = new HashMap<>();
    Map<String, String> ofTopic = new HashMap<>();
    words(settings)
        .map(setting -> setting.split("=", 2))
        .forEach(setting ->
            (setting[0].startsWith("broker:") ? ofBrokers : ofTopic)
                .put(setting[0].replace("broker:", ""), setting[1]));
    return cluster("shop")
        .kraft()
        .kafka(kafka ->
            kafka.brokers(3).settings(ofBrokers).topic("orders", topic -> topic.settings(ofTopic)))
        .build();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          retention.ms=3600000 | |
          retention.ms=604800001 | | DELETED_RECORDS
          retention.ms=-1 | | DELETED_RECORDS
          | retention.ms=604800000 |
          | retention.ms=604799999 | DELETED_RECORDS
          retention.bytes=5000 | |
          | retention.bytes=5000 | DELETED_RECORDS
          retention.ms=+5 | retention.ms=005 |
          retention.ms=7200000 broker:log.retention.hours=2 | broker:log.retention.hours=2 |
          retention.ms=7200000 broker:log.retention.hours=1 | broker:log.retention.hours=1 | DELETED_RECORDS
          retention.ms=7200000 broker:log.retention.hours=1 | broker:log.retention.hours=3 |
          broker:log.retention.hours=1 | retention.ms=7200000 broker:log.retention.hours=1 |
          retention.ms=5 broker:log.retention.ms=${env:MS} | broker:log.retention.ms=${env:MS} | DELETED_RECORDS
          broker:log.retention.hours=24 | |
          broker:log.retention.hours=169 | | DELETED_RECORDS
          | broker:log.retention.hours=169 |
          | broker:log.retention.minutes=169 | DELETED_RECORDS
          broker:log.retention.hours=2 | broker:log.retention.ms=7200000 |
          broker:log.retention.ms=7200000 | broker:log.retention.minutes=120 |
          broker:log.retention.hours=2 | broker:log.retention.minutes=119 | DELETED_RECORDS
          broker:log.retention.ms=-1 broker:log.retention.hours=1 | broker:log.retention.hours=1 | DELETED_RECORDS
          broker:offsets.retention.minutes=60 | |
          cleanup.policy=compact,delete | cleanup.policy=delete,compact |
          cleanup.policy=compact,delete | cleanup.policy=compact |
          cleanup.policy=compact,delete | |
          | cleanup.policy=delete |
          cleanup.policy=compact | cleanup.policy=compact,delete | DELETED_RECORDS
          cleanup.policy=compact | | DELETED_RECORDS
          | cleanup.policy=compact | DELETED_RECORDS
          cleanup.policy=compact broker:log.cleanup.policy=compact | broker:log.cleanup.policy=compact |
          | broker:log.cleanup.policy=delete |
          | broker:log.cleanup.policy=${env:POLICY} | DELETED_RECORDS
          | min.insync.replicas=2 |
          min.insync.replicas=2 | |
          | min.insync.replicas=1 | LOWER_DURABILITY
          min.insync.replicas=1 | | REFUSED_REQUESTS
          unclean.leader.election.enable=false | |
          unclean.leader.election.enable=true | unclean.leader.election.enable=TRUE |
          unclean.leader.election.enable=false broker:unclean.leader.election.enable=true | broker:unclean.leader.election.enable=true | LOWER_DURABILITY
          max.message.bytes=1000 | |
          max.message.bytes=2000000 | | REFUSED_REQUESTS
          | max.message.bytes=1000 | REFUSED_REQUESTS
          | flush.messages=1 |
          broker:log.flush.interval.messages=1 | flush.messages=9 broker:log.flush.interval.messages=1 | LOWER_DURABILITY
          """)
  void comparesSettingWithInheritedValue(
      @Nullable String before, @Nullable String after, @Nullable String expected) {
    assertThat(risks(with(before), with(after))).isEqualTo(codes(expected));
  }

  @Test
  void comparesUnitThatRunningBrokersLack() {
    ClusterPlan hours = plan(with("broker:log.retention.hours=2"));
    ClusterPlan millis = plan(with("broker:log.retention.ms=7200000"));
    Map<String, Optional<String>> inForce = Map.of("log.retention.ms", Optional.empty());
    List<Delta> deltas = PlannedChanges.settings(hours, millis, inForce);

    assertThat(deltas)
        .contains(Delta.of(new Subject.Settings(), "log.retention.ms", null, "7200000"));
    assertThat(RiskRules.of(deltas, RiskContext.of(hours, millis).withBrokerSettings(inForce)))
        .isEmpty();
  }

  @Test
  void keepsRiskWithoutDefaults() {
    assertThat(RiskRules.of(List.of(Delta.of(ORDERS, "retention.ms", "5", null))))
        .containsOnlyKeys(RiskCode.DELETED_RECORDS);
    assertThat(RiskRules.of(List.of(Delta.of(ORDERS, "cleanup.policy", "delete", null))))
        .containsOnlyKeys(RiskCode.DELETED_RECORDS);
  }

  @Test
  void inheritsDynamicDefaultUnlessItIsReplaced() {
    List<Delta> removal = List.of(Delta.of(ORDERS, "retention.ms", "9000", null));
    ClusterPlan plain = plan(with(null));
    ClusterPlan longer = plan(with("broker:log.retention.ms=10000"));
    Map<String, String> dynamic = Map.of("retention.ms", "1000");

    assertThat(RiskRules.of(removal, RiskContext.of(plain, plain).withDynamicDefaults(dynamic)))
        .containsExactly(Map.entry(RiskCode.DELETED_RECORDS, removal));
    assertThat(RiskRules.of(removal, RiskContext.of(longer, longer).withDynamicDefaults(dynamic)))
        .containsOnlyKeys(RiskCode.DELETED_RECORDS);
    assertThat(RiskRules.of(removal, RiskContext.of(plain, longer).withDynamicDefaults(dynamic)))
        .isEmpty();
    assertThat(
            RiskRules.of(
                removal,
                RiskContext.of(longer, longer)
                    .withDynamicDefaults(dynamic)
                    .withBrokerSettings(Map.of("log.retention.ms", Optional.of("1000")))))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ssl.client.auth | none | required | OTHER_CREDENTIALS
          ssl.client.auth | none | requested |
          ssl.client.auth | none | |
          ssl.client.auth | | requested |
          ssl.client.auth | required | requested | WIDER_ACCESS
          listener.name.external.ssl.client.auth | required | | WIDER_ACCESS
          ssl.client.auth | required | ${env:AUTH} | WIDER_ACCESS
          super.users | User:a;User:b | User:b; User:a |
          super.users | User:a;User:b | User:a | REMOVED_PERMISSIONS
          super.users | User:a | User:a;User:b | WIDER_ACCESS
          allow.everyone.if.no.acl.found | true | TRUE |
          allow.everyone.if.no.acl.found | true | false |
          allow.everyone.if.no.acl.found | false | ${env:OPEN} | WIDER_ACCESS
          authorizer.class.name | '' | a.Authorizer |
          authorizer.class.name | a.Authorizer | | WIDER_ACCESS
          auto.create.topics.enable | false | FALSE |
          forceSync | no | yes |
          """)
  void findsDirectionOfSetting(
      String name, @Nullable String before, @Nullable String after, @Nullable String expected) {
    assertThat(
            RiskRules.of(List.of(Delta.of(new Subject.Settings(), name, before, after))).keySet())
        .isEqualTo(codes(expected));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          monitoring.prometheus.retention | PT360H | P16D |
          monitoring.prometheus.retention | PT360H | PT48H | LOST_METRICS
          monitoring.prometheus.storage.size | 900Mi | 1Gi |
          monitoring.prometheus.storage.size | 1Gi | | LOST_METRICS
          security.listeners[external].hosts | [a] | [b, a] |
          security.listeners[external].hosts | [a, b] | [a] | OTHER_CREDENTIALS
          security.trustedCaGeneration | 0 | 2 |
          security.trustedCaGeneration | 1 | 0 | OTHER_CREDENTIALS
          kafka.sasl.mechanisms | [PLAIN] | [PLAIN, SCRAM_SHA_512] |
          kafka.sasl.mechanisms | [PLAIN] | [SCRAM_SHA_512] | OTHER_CREDENTIALS
          quorum.exposure.sourceRanges | [10.0.0.0/8] | [10.1.0.0/16] | OTHER_ADDRESSES
          quorum.exposure.sourceRanges | [10.1.0.0/16] | [10.0.0.0/8] | WIDER_ACCESS
          quorum.exposure.sourceRanges | [10.0.0.0/8] | [11.0.0.0/8] | WIDER_ACCESS OTHER_ADDRESSES
          quorum.exposure.sourceRanges | [10.0.0.0/8] | [10.128.0.0/9, 10.0.0.0/9] |
          quorum.exposure.sourceRanges | | [10.0.0.0/8] | OTHER_ADDRESSES
          quorum.exposure.sourceRanges | [10.0.0.0/8] | | WIDER_ACCESS
          quorum.exposure.sourceRanges | [2001:db8::/32] | [2001:DB8:0:1::/64] | OTHER_ADDRESSES
          quorum.exposure.sourceRanges | [::/0] | [10.0.0.0/8] | WIDER_ACCESS OTHER_ADDRESSES
          quorum.exposure.sourceRanges | [::ffff:10.0.0.0/104] | [::ffff:10.0.0.0/112] | WIDER_ACCESS OTHER_ADDRESSES
          """)
  void findsDirectionOfOption(
      String path, @Nullable String before, @Nullable String after, @Nullable String expected) {
    assertThat(RiskRules.of(List.of(Delta.of(new Subject.Options(), path, before, after))).keySet())
        .isEqualTo(codes(expected));
  }

  @Test
  void findsOnlyWeakerPlacement() {
    ClusterSpec weak = placed(AntiAffinity.PREFERRED, 2);

    for (ClusterSpec strong :
        List.of(placed(AntiAffinity.REQUIRED, 2), placed(AntiAffinity.PREFERRED, 3))) {
      assertThat(risks(weak, strong)).isEmpty();
      assertThat(risks(strong, weak)).containsExactly(RiskCode.LOWER_DURABILITY);
    }
  }

  private static ClusterSpec placed(AntiAffinity antiAffinity, int zones) {
    return cluster(with(null))
        .kafka(kafka ->
            kafka.placement(placement ->
                placement.antiAffinity(antiAffinity).spread(SpreadSpec.overZones(zones))))
        .build();
  }

  @Test
  void findsNoWiderAccessIfExposureIsClosed() {
    ClusterSpec closed = cluster("shop").zookeeper(3).kafka(3).build();
    ClusterSpec guarded = exposed(loadBalancerPerBroker().sourceRange("192.0.2.0/24"));

    assertThat(risks(guarded, closed)).containsExactly(RiskCode.OTHER_ADDRESSES);
    assertThat(risks(guarded, exposed(portForward()))).containsExactly(RiskCode.OTHER_ADDRESSES);
    assertThat(risks(guarded, exposed(nodePortPerBroker()))).contains(RiskCode.WIDER_ACCESS);
    assertThat(risks(closed, guarded)).containsExactly(RiskCode.WIDER_ACCESS);
  }

  @Test
  void findsDirectionOfSourceRangesOfListener() {
    ClusterSpec wide =
        cluster(with(null)).expose(loadBalancerPerBroker().sourceRange("2001:db8::/32")).build();
    ClusterSpec narrow =
        cluster(with(null))
            .expose(
                loadBalancerPerBroker()
                    .sourceRange("2001:db8:1::/48")
                    .sourceRange("2001:db8:2::/48"))
            .build();

    assertThat(risks(wide, narrow)).containsExactly(RiskCode.OTHER_ADDRESSES);
    assertThat(risks(narrow, wide)).containsExactly(RiskCode.WIDER_ACCESS);
    assertThat(risks(wide, cluster(with(null)).expose(portForward()).build()))
        .containsExactly(RiskCode.MOVED_LISTENER);
  }

  @Test
  void deniesNoServiceAccountWithoutMesh() {
    ClusterSpec meshed = cluster(with(null)).mesh(OpenServiceMesh.OSM).build();
    ClusterSpec allowing = meshed.toBuilder().client(new ServiceAccount("billing", "shop")).build();

    assertThat(risks(allowing, meshed)).containsExactly(RiskCode.REMOVED_CLIENTS);
    assertThat(risks(allowing, with(null)))
        .contains(RiskCode.LEFT_MESH)
        .doesNotContain(RiskCode.REMOVED_CLIENTS);
  }

  private static ClusterSpec exposed(ExposureSpec exposure) {
    return cluster("shop")
        .zookeeper(zookeeper -> zookeeper.servers(3).exposure(exposure))
        .kafka(3)
        .build();
  }

  /** Parses ACLs of topics of the form {@code user:allow:READ:name:host}. A prefix ends in "+". */
  private static Set<AclPlan> acls(@Nullable String text) {
    return words(text)
        .map(acl -> acl.split(":", -1))
        .map(acl ->
            new AclPlan(
                acl[0],
                "TOPIC",
                acl[3].replace("+", ""),
                acl[3].endsWith("+"),
                acl[2],
                acl[1].equals("deny"),
                acl.length > 4 ? acl[4] : "*"))
        .collect(Collectors.toSet());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a:allow:READ:orders | a:allow:ALL:orders |
          a:allow:ALL:orders | a:allow:READ:orders | REMOVED_PERMISSIONS
          a:allow:DESCRIBE:orders | a:allow:WRITE:orders |
          a:allow:READ:orders | a:allow:READ:ord+ |
          a:allow:READ:orders+ | a:allow:READ:ord+ |
          a:allow:READ:ord* | a:allow:READ:ord+ | WIDENED_ACLS
          a:allow:READ:ord*+ | a:allow:READ:ord+ | WIDENED_ACLS
          a:allow:READ:ord* | b:allow:READ:ord+ | REMOVED_PERMISSIONS
          a:deny:READ:ord* | a:deny:READ:ord+ | ADDED_DENY_ACLS
          a:allow:READ:orders+ | a:allow:READ:orders | REMOVED_PERMISSIONS
          a:allow:READ:orders | a:allow:READ:orders.+ | REMOVED_PERMISSIONS
          a:allow:READ:orders | b:allow:ALL:orders | REMOVED_PERMISSIONS
          a:allow:READ:orders | *:allow:READ:orders | ADDED_WIDE_ACLS
          a:allow:READ:orders:10.0.0.1 | a:allow:READ:orders |
          a:allow:READ:orders | a:allow:READ:orders:10.0.0.1 | REMOVED_PERMISSIONS
          a:allow:ALL:* | a:allow:READ:* | REMOVED_PERMISSIONS
          a:allow:READ:orders | a:deny:ALL:orders | REMOVED_PERMISSIONS ADDED_DENY_ACLS
          a:deny:READ:orders | a:deny:ALL:orders | ADDED_DENY_ACLS
          a:deny:ALL:orders | a:deny:READ:orders | REMOVED_DENY_ACLS
          a:deny:DESCRIBE:orders | a:deny:READ:orders | REMOVED_DENY_ACLS ADDED_DENY_ACLS
          """)
  void findsDirectionOfAcls(String before, String after, @Nullable String expected) {
    assertThat(RiskRules.of(Delta.ofAcls(acls(before), acls(after))).keySet())
        .isEqualTo(codes(expected));
  }

  @Test
  void findsNoLossIfRemainingAclCoversRemovedOne() {
    ClusterSpec both =
        cluster(with(null))
            .secured(all -> all.user("billing", user -> user.consume("orders").consume("ord*")))
            .build();
    ClusterSpec prefix =
        cluster(with(null))
            .secured(all -> all.user("billing", user -> user.consume("ord*")))
            .build();
    ClusterSpec literal =
        cluster(with(null))
            .secured(all -> all.user("billing", user -> user.consume("orders")))
            .build();

    assertThat(risks(both, prefix)).isEmpty();
    assertThat(risks(both, literal)).containsExactly(RiskCode.REMOVED_PERMISSIONS);
  }

  @Test
  void findsNoLossIfUserGainsAuthentication() {
    ClusterSpec certificate = authenticated(user -> user.authentication(Authentication.MUTUAL_TLS));
    ClusterSpec both = authenticated(user -> user.passwordSecret("billing-password"));

    assertThat(risks(certificate, both)).isEmpty();
    assertThat(risks(both, certificate)).containsExactly(RiskCode.OTHER_CREDENTIALS);
    assertThat(risks(authenticated(user -> {}), both)).containsExactly(RiskCode.OTHER_CREDENTIALS);
  }

  private static ClusterSpec authenticated(Consumer<UserSpec.Builder> billing) {
    return cluster(with(null))
        .expose(portForward())
        .secured(security ->
            security
                .listener(
                    "external", listener -> listener.authentication(Authentication.SCRAM_SHA_512))
                .user("billing", billing))
        .build();
  }
}
