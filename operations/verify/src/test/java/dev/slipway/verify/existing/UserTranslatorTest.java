package dev.slipway.verify.existing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.user.QuotaEntity;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.QuotaSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.Severity;
import dev.slipway.verify.internal.existing.Omissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;

class UserTranslatorTest {
  private final Omissions omissions = new Omissions();

  private static AclBinding acl(String principal, String topic) {
    return new AclBinding(
        new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
        new AccessControlEntry(principal, "*", AclOperation.READ, AclPermissionType.ALLOW));
  }

  @Test
  void givesEachPrincipalValidNameOfItsOwn() {
    List<AclBinding> acls =
        Stream.of(
                "billing",
                "Billing",
                "CN=billing,O=Shop",
                "system:serviceaccount:apps:till",
                "ANONYMOUS",
                "slipway",
                "ca_1",
                "Ünal",
                "x".repeat(100))
            .map(name -> acl("User:" + name, "orders"))
            .toList();

    SecuritySpec security =
        new UserTranslator(omissions)
            .security(Optional.of(acls), true, Map.of(), List.of(), "SSL")
            .orElseThrow();

    assertThat(security.users())
        .extracting(UserSpec::name)
        .containsExactlyInAnyOrder(
            "Billing",
            "billing-2",
            "billing-3",
            "till.apps",
            "anonymous",
            "user-slipway",
            "user-ca_1",
            "user--nal",
            "x".repeat(48));
    assertThat(omissions.lines().toString()).contains("CN=billing,O=Shop is billing-2");
    ClusterSpec spec =
        ClusterSpec.builder()
            .quorum(new CombinedKraft())
            .kafka(kafka -> kafka.brokers(1))
            .security(security)
            .build();
    assertThat(Planner.problems(spec, KubernetesFacts.builder().clusterId("any").build()))
        .noneMatch(problem -> problem.severity() == Severity.ERROR);
  }

  @Test
  void listsAclsThatSpecificationCannotHave() {
    List<AclBinding> acls = List.of(acl("Group:finance", "orders"), acl("User:billing", "orders*"));

    assertThat(
            new UserTranslator(omissions)
                .security(Optional.of(acls), true, Map.of(), List.of(), "SSL")
                .orElseThrow()
                .users())
        .isEmpty();
    assertThat(omissions.lines().get(0))
        .endsWith(
            "left out: ALLOW Group:finance READ TOPIC orders, ALLOW User:billing READ TOPIC orders*");
  }

  @Test
  void listsQuotasThatSpecificationCannotHave() {
    Map<QuotaEntity, Map<String, Double>> quotas =
        Map.of(
            new QuotaEntity(Map.of(QuotaEntity.CLIENT_ID, "till")),
                Map.of("producer_byte_rate", 0.0),
            new QuotaEntity(Map.of(QuotaEntity.IP, "10.0.0")),
                Map.of("connection_creation_rate", 1.0));

    assertThat(
            new UserTranslator(omissions)
                .security(Optional.of(List.of()), true, quotas, List.of(), "SSL")
                .orElseThrow()
                .quotas())
        .isEmpty();
    assertThat(omissions.lines().get(0)).endsWith("left out: client-id till, ip 10.0.0");
  }

  @Test
  void keepsQuotasOfClusterWithoutAuthorizer() {
    Map<QuotaEntity, Map<String, Double>> quotas =
        Map.of(
            new QuotaEntity(Map.of(QuotaEntity.CLIENT_ID, "till")),
            Map.of("producer_byte_rate", 1e7));

    SecuritySpec security =
        new UserTranslator(omissions)
            .security(Optional.empty(), false, quotas, List.of(), "PLAINTEXT")
            .orElseThrow();

    assertThat(security.quotas())
        .containsExactly(
            QuotaSpec.builder().clientId("till").limit("producer_byte_rate", "10000000").build());
    assertThat(security.listener("client").plaintext()).isPresent();
    assertThat(security.users()).singleElement().matches(UserSpec::admin);
  }
}
