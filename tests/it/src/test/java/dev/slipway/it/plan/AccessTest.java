package dev.slipway.it.plan;

import static dev.slipway.core.model.AclSpec.Operation.DESCRIBE;
import static dev.slipway.core.model.AclSpec.Operation.WRITE;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.clusterIpPerBroker;
import static dev.slipway.exposure.Exposures.hostPort;
import static dev.slipway.exposure.Exposures.loadBalancerPerBroker;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.exposure.Exposures.portForward;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;
import static org.assertj.core.api.Assertions.tuple;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.MachineFacts;
import dev.slipway.core.internal.access.ClientPermissions;
import dev.slipway.core.internal.access.ClientPermissions.Extent;
import dev.slipway.core.internal.access.OpenLoadBalancers;
import dev.slipway.core.internal.access.PortAccess;
import dev.slipway.core.internal.access.Reach;
import dev.slipway.core.internal.access.SourceRanges;
import dev.slipway.core.internal.listener.ListenerNeeds;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.AclSpec;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import dev.slipway.exposure.Exposures;
import dev.slipway.exposure.LoadBalancerPerBroker;
import dev.slipway.kubernetes.KubernetesResources;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import dev.slipway.kubernetes.internal.engine.review.AccessRisks;
import dev.slipway.kubernetes.internal.engine.review.SpecRisks;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests who may do what through listeners and exposed ports, and the problems that follow. */
class AccessTest {
  private static final ClusterSpec PLAIN =
      cluster("shop").kraft().kafka(kafka -> kafka.brokers(1).version("4.3.1")).build();
  private static final ClusterSpec BALANCED = exposed(loadBalancerPerBroker());
  private static final ServiceAccount TILL = new ServiceAccount("till", "shop");
  private static final Set<ProblemCode> OF_ACCESS =
      Set.of(
          ProblemCode.OPEN_LOAD_BALANCER,
          ProblemCode.OPEN_EXPOSURE,
          ProblemCode.ZOOKEEPER_EXPOSED,
          ProblemCode.ACL_OF_UNLISTED_USERS,
          ProblemCode.IMPLICIT_PERMISSIONS);

  private static ClusterSpec exposed(ExposureSpec exposure) {
    return cluster(PLAIN).expose(exposure).build();
  }

  private static ClusterSpec secured(ClusterSpec spec, Consumer<SecuritySpec.Builder> security) {
    return cluster(spec).secured(security).build();
  }

  private static List<String> validate(ClusterSpec spec) {
    return summary(KubernetesResources.problems(spec));
  }

  private static List<String> change(ClusterSpec deployed, ClusterSpec next) {
    return summary(Planner.problems(next, facts().deployed(deployed).build()));
  }

  private static List<String> summary(List<Problem> problems) {
    return problems.stream()
        .filter(problem -> OF_ACCESS.contains(problem.code()))
        .map(problem -> problem.severity() + " " + problem.code().id())
        .toList();
  }

  private static KubernetesFacts.Builder facts() {
    return ThreeKubernetesNodes.facts();
  }

  private static ClusterPlan plan(ClusterSpec spec) {
    return Planner.adopt(spec, facts().build());
  }

  private static PortAccess external(ClusterSpec spec) {
    return PortAccess.of(plan(spec)).get(1);
  }

  static Stream<ClusterSpec> openLoadBalancers() {
    return Stream.of(
        BALANCED,
        exposed(loadBalancerPerBroker().sourceRange("0.0.0.0/0")),
        exposed(loadBalancerPerBroker().sourceRange("10.0.0.0/8").sourceRange("::/0")),
        exposed(loadBalancerPerBroker().sourceRange("0.0.0.0/1").sourceRange("128.0.0.0/1")),
        cluster(BALANCED).encrypted().build(),
        secured(
            BALANCED,
            security ->
                security
                    .plaintext("external", "old clients")
                    .user("all", user -> user.authentication(Authentication.NONE).consume("news"))),
        cluster(secured(BALANCED, security -> security.listener("external", Authentication.NONE)))
            .kafka(kafka -> kafka.setting("allow.everyone.if.no.acl.found", "true"))
            .build(),
        cluster("shop")
            .zookeeper(servers -> servers.servers(1).expose(loadBalancerPerBroker()))
            .kafka(1)
            .build(),
        cluster(PLAIN)
            .monitoring(all -> all.prometheus(server -> server.expose(loadBalancerPerBroker())))
            .build());
  }

  @ParameterizedTest
  @MethodSource("openLoadBalancers")
  void refusesOpenLoadBalancerUnlessItRunsSo(ClusterSpec spec) {
    ClusterPlan next = plan(spec);

    assertThat(validate(spec)).containsExactly("ERROR PLAN-152");
    assertThat(summary(next.warnings())).containsExactly("WARNING PLAN-152");
    assertThatThrownBy(() -> OpenLoadBalancers.refuse(next, () -> Optional.of(plan(PLAIN))))
        .isInstanceOf(InvalidPlanException.class)
        .hasMessageContainingAll("[PLAN-152]", "every address", "openToAll()");
    OpenLoadBalancers.refuse(next, () -> Optional.of(next));
  }

  @Test
  void refusesRunningLoadBalancerThatLosesItsRangesOrCredentials() {
    for (ClusterSpec before :
        List.of(
            exposed(loadBalancerPerBroker().sourceRange("10.0.0.0/8")),
            cluster(BALANCED).secured().build(),
            exposed(nodePortPerBroker()))) {
      assertThatThrownBy(
              () -> OpenLoadBalancers.refuse(plan(BALANCED), () -> Optional.of(plan(before))))
          .hasMessageContaining("[PLAN-152] listeners[external]");
    }
  }

  @Test
  void acceptsLoadBalancerThatIsClosedOrMeant() {
    assertThat(
            List.of(
                exposed(loadBalancerPerBroker().openToAll()),
                exposed(loadBalancerPerBroker().sourceRange("10.0.0.0/8")),
                cluster(BALANCED).secured().build(),
                secured(BALANCED, security -> security.plaintext("external", "nothing allowed")),
                cluster(BALANCED)
                    .encrypted(tls -> tls.listener("external", Authentication.SCRAM_SHA_512))
                    .build()))
        .allSatisfy(spec -> assertThat(validate(spec)).isEmpty());
  }

  @Test
  void onlyWarnsOfPortsOfKubernetesNodes() {
    assertThat(validate(exposed(nodePortPerBroker()))).containsExactly("WARNING PLAN-153");
    assertThat(validate(exposed(hostPort()))).containsExactly("WARNING PLAN-153");
    assertThat(validate(cluster(exposed(hostPort())).secured().build())).isEmpty();
    assertThat(validate(exposed(portForward()))).isEmpty();
    assertThat(validate(exposed(clusterIpPerBroker()))).isEmpty();
  }

  @Test
  void findsReachOfEachExposure() {
    LoadBalancerPerBroker office = loadBalancerPerBroker().sourceRange("10.0.0.0/8");

    assertThat(
            Stream.of(
                portForward(),
                clusterIpPerBroker(),
                office.withoutNodePorts(),
                office,
                hostPort(),
                Exposures.given("kafka.example.com"),
                loadBalancerPerBroker()))
        .extracting(exposure -> external(exposed(exposure)).reach())
        .containsExactly(Reach.values());
  }

  @Test
  void expectsAnswersOnlyWhereAnAclAllowsThem() {
    ClusterSpec anonymous =
        secured(BALANCED, security -> security.listener("external", Authentication.NONE));
    PortAccess closed = external(anonymous);
    PortAccess writing =
        external(secured(anonymous, all -> all.acl(acl -> acl.topic("prices").allow(WRITE))));
    PortAccess describing =
        external(secured(anonymous, all -> all.acl(acl -> acl.cluster().allow(DESCRIBE))));

    assertThat(List.of(closed, writing, describing))
        .extracting(port -> List.of(port.isOpen(), port.authenticated().mayDescribeAcls()))
        .containsExactly(List.of(false, false), List.of(true, false), List.of(true, true));
    assertThat(external(BALANCED).isUnlimited()).isTrue();
    assertThat(writing.isUnlimited()).isFalse();
  }

  static Stream<Consumer<SecuritySpec.Builder>> listenersWithUnlistedClients() {
    return Stream.of(
        security -> security.listener("client", Authentication.NONE),
        security -> security.plaintext("client", "old clients"),
        security -> security.listener("client", Authentication.SERVICE_ACCOUNT_TOKEN),
        security -> security.listener("client", listener -> listener.clientCa("company")),
        security ->
            security.listener(
                "client",
                listener ->
                    listener.oauth(provider ->
                        provider
                            .issuer("https://login.example.com")
                            .signingKeys("https://login.example.com/keys")
                            .audience("kafka"))));
  }

  @ParameterizedTest
  @MethodSource("listenersWithUnlistedClients")
  void refusesAclOfAllUsersBesideUnlistedClients(Consumer<SecuritySpec.Builder> listener) {
    Consumer<SecuritySpec.Builder> prices = all -> all.acl(acl -> acl.topic("prices").allow(WRITE));
    ClusterSpec admitting = secured(PLAIN, listener);
    ClusterSpec both = secured(admitting, prices);
    ClusterSpec more = secured(both, all -> all.acl(acl -> acl.topic("news").allow(WRITE)));

    assertThat(validate(both)).containsExactly("ERROR PLAN-154");
    assertThat(change(admitting, both)).containsExactly("ERROR PLAN-154");
    assertThat(change(secured(PLAIN, prices), both)).containsExactly("ERROR PLAN-154");
    assertThat(change(both, more)).containsExactly("ERROR PLAN-154");
    assertThat(change(more, both)).containsExactly("WARNING PLAN-154");
    assertThat(validate(secured(both, all -> all.allowUnlistedUsers(true)))).isEmpty();
    assertThat(validate(secured(admitting, all -> all.acl(acl -> acl.topic("x").deny(WRITE)))))
        .isEmpty();
  }

  @Test
  void acceptsAclOfAllUsersIfAllClientsAreListed() {
    ClusterSpec shared = secured(PLAIN, all -> all.acl(acl -> acl.topic("prices").allow(WRITE)));

    assertThat(validate(shared)).isEmpty();
    ClusterSpec open = cluster(shared).encrypted(all -> all.plaintext("client", "old")).build();
    assertThat(change(open, cluster(open).secured().build())).containsExactly("WARNING PLAN-154");
    assertThat(validate(cluster(shared).encrypted().build())).isEmpty();
    assertThat(
            validate(
                secured(
                    shared,
                    security ->
                        security
                            .listener("client", Authentication.NONE)
                            .user("others", user -> user.authentication(Authentication.NONE)))))
        .isEmpty();
  }

  @Test
  void refusesServiceAccountThatWouldGetMoreThanUsers() {
    ClusterSpec alone = cluster(PLAIN).secured().allow(TILL).build();
    ClusterSpec narrow = secured(alone, all -> all.user("ann", user -> user.produce("orders")));

    assertThat(validate(alone)).isEmpty();
    assertThat(KubernetesResources.problems(narrow).get(0).toString())
        .startsWith("[PLAN-098] clients[shop/till]")
        .contains("add the user till.shop with serviceAccount(...)");
    assertThat(validate(secured(alone, all -> all.user("ann", user -> user.admin(true)))))
        .containsExactly("WARNING PLAN-098");
    assertThat(change(narrow, narrow)).containsExactly("WARNING PLAN-098");
    assertThat(validate(secured(narrow, all -> all.user("till.shop", u -> u.serviceAccount(TILL)))))
        .isEmpty();
  }

  @Test
  void ratesFirstPermissionOfAnonymousClientsFromOutside() {
    ClusterSpec closed =
        secured(exposed(nodePortPerBroker()), all -> all.listener("external", Authentication.NONE));
    ClusterSpec open =
        secured(
            closed,
            all -> all.user("all", user -> user.authentication(Authentication.NONE).consume("x")));

    assertThat(SpecRisks.of(plan(closed), plan(open), SpecJson.create()))
        .extracting(ChangeRisk::code)
        .containsExactly(RiskCode.OPEN_LISTENER);
    assertThat(
            SpecRisks.of(
                plan(BALANCED),
                plan(exposed(loadBalancerPerBroker().openToAll())),
                SpecJson.create()))
        .isEmpty();
  }

  private static List<String> risksOfNewCluster(ClusterSpec spec, NodeAddressType ofSecondNode) {
    List<MachineFacts> nodes =
        List.of(
            MachineFacts.of("node1", NodeAddressType.INTERNAL_IP, "10.0.0.1"),
            MachineFacts.of("node2", ofSecondNode, "192.0.2.1"));
    return AccessRisks.ofNewCluster(plan(spec), () -> nodes).stream()
        .map(Object::toString)
        .toList();
  }

  @Test
  void ratesOpenPortsOfNewClusterOnlyOnNodesWithExternalAddress() {
    ClusterSpec ranges = exposed(loadBalancerPerBroker().sourceRange("10.0.0.0/8"));

    assertThat(risksOfNewCluster(ranges, NodeAddressType.EXTERNAL_IP))
        .singleElement()
        .asString()
        .contains("listener external");
    assertThat(risksOfNewCluster(ranges, NodeAddressType.INTERNAL_IP)).isEmpty();
    assertThat(risksOfNewCluster(withAllPorts(), NodeAddressType.EXTERNAL_IP))
        .hasSize(2)
        .noneMatch(risk -> risk.contains("listener ZooKeeper") || risk.contains("JMX"));
  }

  @Test
  void readsNoNodesForNewClusterWithoutOpenPortOnThem() {
    for (ClusterSpec spec : List.of(PLAIN, cluster(exposed(hostPort())).secured().build())) {
      assertThat(AccessRisks.ofNewCluster(plan(spec), () -> fail("The nodes are read."))).isEmpty();
    }
  }

  private static ClusterSpec withAllPorts() {
    return cluster("shop")
        .zookeeper(servers -> servers.servers(1).expose(nodePortPerBroker()))
        .kafka(kafka -> kafka.brokers(1).jmx(nodePortPerBroker().from(30_088), "jmx"))
        .monitoring(all -> all.prometheus(server -> server.expose(nodePortPerBroker())))
        .build();
  }

  @Test
  void describesEachExposedPort() {
    assertThat(PortAccess.of(plan(withAllPorts())))
        .extracting(PortAccess::name, PortAccess::place, PortAccess::isUnlimited)
        .containsExactly(
            tuple("client", "listeners[client]", true),
            tuple("ZooKeeper", ListenerNeeds.ZOOKEEPER, true),
            tuple("JMX", ListenerNeeds.JMX, false),
            tuple("Prometheus", ListenerNeeds.PROMETHEUS, true));
  }

  @Test
  void tellsWhichReachDependsOnNodes() {
    assertThat(Stream.of(Reach.values()).filter(Reach::dependsOnNodes))
        .containsExactly(Reach.SOURCE_RANGES_AND_NODES, Reach.NODES);
    assertThat(external(exposed(nodePortPerBroker())).reach()).isEqualTo(Reach.NODES);
  }

  @Test
  void letsOnlyAllowedDescriptionOfClusterDescribeAcls() {
    List<Consumer<AclSpec.Builder>> acls =
        List.of(
            acl -> acl.topic("prices").allow(DESCRIBE),
            acl -> acl.cluster().allow(AclSpec.Operation.CREATE),
            acl -> acl.cluster().deny(DESCRIBE));

    assertThat(acls)
        .extracting(acl -> external(secured(BALANCED, all -> all.acl(acl))).authenticated())
        .containsExactly(
            new ClientPermissions(Extent.SOMETHING, false),
            new ClientPermissions(Extent.SOMETHING, false),
            new ClientPermissions(Extent.NOTHING, false));
  }

  @Test
  void findsPermissionsOfAnonymousClients() {
    ClusterSpec anonymous =
        secured(BALANCED, security -> security.listener("external", Authentication.NONE));
    ClusterSpec withAdmin = secured(anonymous, all -> all.user("ann", user -> user.admin(true)));
    ClusterSpec ownAuthorizer =
        cluster(BALANCED)
            .kafka(kafka ->
                kafka.setting(
                    "authorizer.class.name",
                    "org.apache.kafka.metadata.authorizer.StandardAuthorizer"))
            .build();

    assertThat(
            List.of(
                withAdmin,
                ownAuthorizer,
                secured(anonymous, all -> all.allowAnonymous(true)),
                secured(
                    anonymous,
                    all ->
                        all.user(
                            "all", user -> user.authentication(Authentication.NONE).admin(true)))))
        .extracting(spec -> external(spec).anonymous().orElseThrow().extent())
        .containsExactly(Extent.NOTHING, Extent.SOMETHING, Extent.EVERYTHING, Extent.EVERYTHING);
    assertThat(external(secured(anonymous, all -> all.allowAnonymous(true))).unlisted()).isEmpty();
  }

  @Test
  void admitsAdminOnlyWhereSlipwayHasCredentialsAndPermissions() {
    Predicate<ClusterSpec> admits =
        spec -> {
          ClusterPlan plan = plan(spec);
          return plan.listeners().stream()
              .filter(listener -> listener.name().equals("client"))
              .allMatch(listener -> PortAccess.admitsAdmin(plan, listener));
        };

    assertThat(admits)
        .accepts(PLAIN, cluster(PLAIN).secured().build())
        .rejects(secured(PLAIN, security -> security.plaintext("client", "old clients")));
  }

  @Test
  void refusesSecondOpenLoadBalancer() {
    ClusterPlan next = plan(cluster(BALANCED).expose("second", loadBalancerPerBroker()).build());

    assertThatThrownBy(() -> OpenLoadBalancers.refuse(next, () -> Optional.of(plan(BALANCED))))
        .isInstanceOfSatisfying(
            InvalidPlanException.class,
            refusal -> {
              assertThat(refusal.problems())
                  .filteredOn(problem -> problem.severity() == Severity.ERROR)
                  .extracting(Problem::place)
                  .containsExactly("listeners[second]");
            });
  }

  @Test
  void findsRangesThatAdmitAllOnlyTogether() {
    assertThat(SourceRanges.admitAll(List.of("0.0.0.0/1", "128.0.0.0/1"))).isTrue();
    assertThat(SourceRanges.admitAll(List.of("0.0.0.0/1"))).isFalse();
    assertThat(SourceRanges.admitAll(List.of("128.0.0.0/1"))).isFalse();
  }
}
