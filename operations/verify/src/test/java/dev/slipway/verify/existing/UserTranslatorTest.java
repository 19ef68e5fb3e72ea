package dev.slipway.verify.existing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.internal.user.QuotaEntity;
import dev.slipway.core.internal.user.SharedPermissions;
import dev.slipway.core.model.AclSpec;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.OriginSpec;
import dev.slipway.core.model.QuotaSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.Omission;
import dev.slipway.core.problem.Severity;
import dev.slipway.verify.internal.existing.Omissions;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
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

  private ClusterSpec read(
      Optional<Collection<AclBinding>> acls,
      Map<QuotaEntity, Map<String, Double>> quotas,
      String protocol,
      Map<String, String> stored) {
    ClusterSpec.Builder spec =
        ClusterSpec.builder().quorum(new CombinedKraft()).kafka(kafka -> kafka.brokers(1));
    OriginSpec.Builder origin = OriginSpec.builder();
    assertThat(
            new UserTranslator(omissions, origin, stored)
                .addTo(spec, acls, acls.isPresent(), quotas, List.of(), protocol))
        .isTrue();
    return spec.origin(origin.build()).build();
  }

  private SecuritySpec security(
      Optional<Collection<AclBinding>> acls,
      Map<QuotaEntity, Map<String, Double>> quotas,
      String protocol) {
    return read(acls, quotas, protocol, Map.of()).security().orElseThrow();
  }

  private ClusterSpec withAcls(Map<String, String> stored, String... principals) {
    return read(
        Optional.of(Stream.of(principals).map(principal -> acl(principal, "orders")).toList()),
        Map.of(),
        "SSL",
        stored);
  }

  @Test
  void reportsDriftOfOriginalPrincipals() {
    ClusterSpec stored = withAcls(Map.of(), "User:CN=billing,O=Shop");

    assertThat(SpecDifferences.between(stored, withAcls(Map.of(), "User:CN=billing,O=Supplier")))
        .containsExactly(
            "user CN=billing,O=Shop: only in the specification",
            "user CN=billing,O=Supplier: only in the cluster");
    assertThat(
            SpecDifferences.between(
                stored,
                withAcls(
                    Map.of(), "User:CN=billing,O=Shop", "User:CN=billing,O=Aaa", "Group:interns")))
        .containsExactly(
            "ACL ALLOW Group:interns READ TOPIC orders: only in the cluster",
            "user CN=billing,O=Aaa: only in the cluster");
  }

  @Test
  void allowsUnlistedUsersOnlyWithAclOfAllUsers() {
    assertThat(withAcls(Map.of(), "User:*").security().orElseThrow().allowUnlistedUsers()).isTrue();
    assertThat(withAcls(Map.of(), "User:app").security().orElseThrow().allowUnlistedUsers())
        .isFalse();
  }

  @Test
  void widensNoLiteralName() {
    AclBinding literal =
        new AclBinding(
            new ResourcePattern(ResourceType.GROUP, "billing-*", PatternType.LITERAL),
            acl("User:app", "orders").entry());

    ClusterSpec spec = read(Optional.of(List.of(literal)), Map.of(), "SSL", Map.of());

    assertThat(spec.security().orElseThrow().users()).isEmpty();
    assertThat(omissions.ofClients().toString()).contains("[access] ACLs", "GROUP billing-*");
  }

  @Test
  void passesNoNameToAnotherPrincipal() {
    Map<String, String> one = UserNames.in(withAcls(Map.of(), "User:CN=app,O=B"));
    Map<String, String> two =
        UserNames.in(withAcls(Map.of(), "User:CN=app,O=B", "User:CN=app,O=C"));

    assertThat(one).containsValue("app");
    assertThat(two).doesNotContainValue("app");
    assertThat(
            UserNames.in(
                withAcls(Map.of(), "User:CN=app,O=A", "User:CN=app,O=B", "User:CN=app,O=C")))
        .containsAllEntriesOf(two);
    assertThat(UserNames.in(withAcls(one, "User:CN=app,O=A", "User:CN=app,O=B")))
        .containsAllEntriesOf(one);
    assertThat(UserNames.in(withAcls(one, "User:CN=app,O=A"))).doesNotContainValue("app");
  }

  @Test
  void dropsNoAclSilently() {
    Random random = new Random(74);
    List<String> names = List.of("orders", "*", "orders-*", "a b", "kafka-cluster", "..", " x");
    Set<AclBinding> acls = new HashSet<>();
    while (acls.size() < 2_000) {
      acls.add(
          new AclBinding(
              new ResourcePattern(
                  ResourceType.fromCode((byte) (2 + random.nextInt(6))),
                  names.get(random.nextInt(names.size())),
                  random.nextBoolean() ? PatternType.LITERAL : PatternType.PREFIXED),
              new AccessControlEntry(
                  List.of("User:a", "User:*", "User:CN=a", "Group:a").get(random.nextInt(4)),
                  List.of("*", "10.0.0.1", "10.0.0.0/8").get(random.nextInt(3)),
                  AclOperation.fromCode((byte) (2 + random.nextInt(13))),
                  random.nextBoolean() ? AclPermissionType.ALLOW : AclPermissionType.DENY)));
    }
    ClusterSpec spec = read(Optional.of(acls), Map.of(), "SSL", Map.of());
    SecuritySpec security = spec.security().orElseThrow();

    assertThat(
            AclPlan.of(security).size()
                + SharedPermissions.acls(security).size()
                + spec.origin().orElseThrow().otherPermissions().size())
        .isEqualTo(acls.size());
  }

  @Test
  void findsGroupForEachFormOfPermission() {
    SecuritySpec security =
        SecuritySpec.builder()
            .user(
                "one", user -> user.acl(acl -> acl.group("billing").allow(AclSpec.Operation.READ)))
            .user(
                "prefix",
                user ->
                    user.group("first")
                        .acl(acl -> acl.group("audit-*").allow(AclSpec.Operation.ALL)))
            .user(
                "denied",
                user ->
                    user.group("*")
                        .group("own")
                        .acl(acl -> acl.group("x*").deny(AclSpec.Operation.READ)))
            .user("streams", user -> user.streamsApplication("counts"))
            .user("none", user -> {})
            .acl(acl -> acl.group("shared").allow(AclSpec.Operation.READ))
            .build();

    assertThat(security.users())
        .extracting(user -> SharedPermissions.group(security, user.name(), "x1").orElseThrow())
        .containsExactly("billing", "audit-x1", "own", "counts", "shared");
  }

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

    SecuritySpec security = security(Optional.of(acls), Map.of(), "SSL");

    assertThat(security.users())
        .extracting(UserSpec::name)
        .containsExactlyInAnyOrder(
            "billing",
            "Billing-780c46",
            "billing-da7f36",
            "till.apps",
            "anonymous",
            "user-slipway",
            "user-ca_1",
            "user--nal",
            "x".repeat(48));
    assertThat(omissions.ranked().toString()).contains("CN=billing,O=Shop is billing-da7f36");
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

    assertThat(security(Optional.of(acls), Map.of(), "SSL").users()).isEmpty();
    assertThat(
            omissions.ofClients().stream()
                .map(Omission::text)
                .filter(line -> line.startsWith("ACLs"))
                .findFirst()
                .orElseThrow())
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

    assertThat(security(Optional.of(List.of()), quotas, "SSL").quotas()).isEmpty();
    assertThat(omissions.ranked().toString()).contains("left out: client-id till, ip 10.0.0");
  }

  @Test
  void keepsPlaintextListenerWithoutAclForAnonymousClients() {
    ClusterSpec spec =
        read(Optional.of(List.of(acl("User:*", "orders"))), Map.of(), "PLAINTEXT", Map.of());

    assertThat(
            new TwinPlanner(spec, 1, "3.9.2")
                .spec()
                .security()
                .orElseThrow()
                .listener("client")
                .plaintext())
        .isPresent();
  }

  @Test
  void keepsQuotasOfClusterWithoutAuthorizer() {
    Map<QuotaEntity, Map<String, Double>> quotas =
        Map.of(
            new QuotaEntity(Map.of(QuotaEntity.CLIENT_ID, "till")),
            Map.of("producer_byte_rate", 1e7));

    SecuritySpec security = security(Optional.empty(), quotas, "PLAINTEXT");

    assertThat(security.quotas())
        .containsExactly(
            QuotaSpec.builder().clientId("till").limit("producer_byte_rate", "10000000").build());
    assertThat(security.listener("client").plaintext()).isPresent();
    assertThat(security.users()).singleElement().matches(UserSpec::admin);
  }
}
