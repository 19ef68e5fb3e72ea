package dev.slipway.it.plan;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.clusterIpPerBroker;
import static dev.slipway.exposure.Exposures.loadBalancerPerBroker;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.mesh.istio.Istio.istio;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.planning.Planner;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import dev.slipway.kubernetes.internal.engine.review.SpecRisks;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Tests the exact risks of changes of listeners, security and meshes. */
class SpecRisksTest {
  private static final ClusterSpec PLAIN =
      cluster("shop").kraft().kafka(kafka -> kafka.brokers(1).version("4.3.1")).build();
  private static final ClusterSpec SECURED = cluster(PLAIN).secured().build();
  private static final ServiceAccount TILL = new ServiceAccount("till", "apps");

  private static List<ChangeRisk> all(ClusterSpec deployed, ClusterSpec next) {
    KubernetesFacts facts = KubernetesFacts.builder().clusterId("MkU3OEVBNTcwNTJENDM2Qg").build();
    return SpecRisks.of(
        Planner.adopt(deployed, facts), Planner.adopt(next, facts), SpecJson.create());
  }

  private static List<RiskCode> risks(ClusterSpec deployed, ClusterSpec next) {
    return all(deployed, next).stream().map(ChangeRisk::code).toList();
  }

  private static ClusterSpec exposed(ClusterSpec spec, ExposureSpec exposure) {
    return cluster(spec).expose(exposure).build();
  }

  private static ClusterSpec accepting(Authentication authentication) {
    return cluster(PLAIN).secured(security -> security.listener("client", authentication)).build();
  }

  @Test
  void ratesSecurityAsAWhole() {
    ClusterSpec withUser =
        cluster(PLAIN).secured(security -> security.user("ann", user -> {})).build();
    ClusterSpec moved =
        cluster(PLAIN).kafka(kafka -> kafka.layout(layout -> layout.dataFolder("other"))).build();

    assertThat(risks(PLAIN, withUser))
        .contains(RiskCode.OTHER_PROTOCOL, RiskCode.CREDENTIALS_REQUIRED)
        .doesNotContain(RiskCode.REMOVED_SECURITY, RiskCode.REMOVED_AUTHENTICATION);
    assertThat(risks(withUser, moved))
        .contains(
            RiskCode.CREDENTIALS_REMOVED,
            RiskCode.REMOVED_SECURITY,
            RiskCode.REMOVED_AUTHENTICATION,
            RiskCode.REMOVED_ENCRYPTION,
            RiskCode.OTHER_DATA_LOCATION);
    assertThat(all(withUser, moved))
        .filteredOn(risk -> risk.code() == RiskCode.OTHER_CREDENTIALS)
        .flatMap(ChangeRisk::deltas)
        .noneMatch(delta -> delta.path().startsWith("security."));
    assertThat(all(PLAIN, withUser))
        .filteredOn(risk -> risk.code() == RiskCode.OTHER_PROTOCOL)
        .flatMap(ChangeRisk::deltas)
        .containsExactly(Delta.of(new Subject.Options(), "listeners[client]", "PLAINTEXT", "SSL"));
  }

  @Test
  void ratesAuthenticationOfListener() {
    assertThat(
            risks(
                accepting(Authentication.SERVICE_ACCOUNT_TOKEN),
                accepting(Authentication.SCRAM_SHA_512)))
        .contains(RiskCode.OTHER_PROTOCOL);
    assertThat(
            risks(
                accepting(Authentication.SCRAM_SHA_512),
                accepting(Authentication.SERVICE_ACCOUNT_TOKEN)))
        .doesNotContain(RiskCode.OTHER_PROTOCOL);
  }

  @Test
  void findsListenerThatOpensWithoutAuthentication() {
    ClusterSpec open = exposed(PLAIN, nodePortPerBroker());

    assertThat(risks(PLAIN, open)).containsExactly(RiskCode.OPEN_LISTENER);
    assertThat(risks(exposed(PLAIN, clusterIpPerBroker()), open))
        .containsExactly(RiskCode.MOVED_LISTENER, RiskCode.OPEN_LISTENER);
    assertThat(risks(PLAIN, exposed(PLAIN, clusterIpPerBroker()))).isEmpty();
    assertThat(risks(SECURED, exposed(SECURED, nodePortPerBroker()))).isEmpty();
  }

  @Test
  void movesNoListenerForSourceRangesOrOtherOptions() {
    ClusterSpec narrow = exposed(PLAIN, loadBalancerPerBroker().sourceRange("10.0.0.0/8"));

    assertThat(
            risks(
                narrow,
                cluster(exposed(PLAIN, loadBalancerPerBroker())).label("team", "shop").build()))
        .containsExactly(RiskCode.WIDER_ACCESS);
  }

  @Test
  void ratesMeshAndItsClients() {
    ClusterSpec inMesh = cluster(PLAIN).mesh(istio()).build();
    ClusterSpec tokens = accepting(Authentication.SERVICE_ACCOUNT_TOKEN);
    ClusterSpec named =
        cluster(tokens)
            .secured(security -> security.user("till", user -> user.serviceAccount(TILL)))
            .build();

    assertThat(risks(PLAIN, inMesh)).contains(RiskCode.JOINED_MESH);
    assertThat(risks(inMesh, inMesh)).isEmpty();
    assertThat(risks(cluster(tokens).allow(TILL).build(), tokens))
        .contains(RiskCode.REMOVED_CLIENTS);
    assertThat(risks(cluster(named).allow(TILL).build(), named))
        .doesNotContain(RiskCode.REMOVED_CLIENTS);
  }

  @Test
  void ratesRemovedAndMovedListener() {
    assertThat(all(exposed(PLAIN, clusterIpPerBroker()), PLAIN))
        .filteredOn(risk -> risk.code() == RiskCode.REMOVED_LISTENER)
        .flatMap(ChangeRisk::deltas)
        .containsExactly(Delta.of(new Subject.Options(), "listeners[external]", "PLAINTEXT", null));
    assertThat(risks(PLAIN, cluster(PLAIN).kafka(kafka -> kafka.clientPort(9192)).build()))
        .containsExactly(RiskCode.MOVED_LISTENER);
    assertThat(
            risks(
                accepting(Authentication.SCRAM_SHA_512),
                cluster(PLAIN)
                    .secured(security ->
                        security.listener(
                            "client",
                            listener ->
                                listener
                                    .authentication(Authentication.SCRAM_SHA_512)
                                    .plaintext("a test")))
                    .build()))
        .contains(RiskCode.OTHER_PROTOCOL, RiskCode.REMOVED_ENCRYPTION);
    assertThat(risks(PLAIN, cluster(PLAIN).networkPolicies(policies -> {}).build()))
        .containsExactly(RiskCode.ADDED_NETWORK_POLICIES);
  }

  @Test
  void ignoresOnlyOptionsOfQuorumInMigration() {
    ClusterSpec servers =
        cluster("shop").zookeeper(quorum -> quorum.servers(1).chroot("/a")).kafka(1).build();
    ClusterSpec controllers = cluster("shop").kraft(1).kafka(1).build();

    assertThat(risks(servers, cluster("shop").zookeeper(1).kafka(1).build()))
        .containsExactly(RiskCode.OTHER_DATA_LOCATION);
    assertThat(risks(servers, controllers)).isEmpty();
    assertThat(
            risks(
                servers,
                cluster(controllers)
                    .kafka(kafka -> kafka.layout(layout -> layout.clientService("other")))
                    .build()))
        .contains(RiskCode.OTHER_ADDRESSES);
  }

  @Test
  void ratesAnnotationsAndRangesOnlyOfExposureThatStaysOpen() {
    ClusterSpec internal = exposed(PLAIN, loadBalancerPerBroker().annotation("internal", "true"));
    ClusterSpec two = cluster(internal).expose("second", nodePortPerBroker()).build();

    assertThat(risks(internal, exposed(PLAIN, loadBalancerPerBroker())))
        .contains(RiskCode.WIDER_ACCESS);
    assertThat(
            risks(
                two,
                cluster(exposed(PLAIN, clusterIpPerBroker()))
                    .expose("second", nodePortPerBroker())
                    .build()))
        .doesNotContain(RiskCode.WIDER_ACCESS);
  }

  @Test
  void ratesAuthenticationOfEachUserByItself() {
    Function<Authentication, ClusterSpec> bob =
        authentication ->
            cluster(exposed(PLAIN, nodePortPerBroker()))
                .secured(security ->
                    security
                        .listener("external", Authentication.SCRAM_SHA_512)
                        .user("ann", user -> {})
                        .user("bob", user -> user.authentication(authentication)))
                .build();

    assertThat(risks(bob.apply(Authentication.MUTUAL_TLS), bob.apply(Authentication.SCRAM_SHA_512)))
        .contains(RiskCode.OTHER_CREDENTIALS);
  }

  @Test
  void ratesOnlyOpenListenerForPodsOfClosedCluster() {
    ClusterSpec second = cluster(SECURED).listener("second", 9095).build();
    ClusterSpec open =
        cluster(second).secured(security -> security.plaintext("second", "a test")).build();
    ClusterSpec outside =
        cluster(exposed(SECURED, nodePortPerBroker()))
            .secured(security -> security.plaintext("external", "a test"))
            .build();

    assertThat(risks(SECURED, second)).isEmpty();
    assertThat(risks(SECURED, open)).contains(RiskCode.OPEN_POD_LISTENER);
    assertThat(risks(SECURED, outside)).doesNotContain(RiskCode.OPEN_POD_LISTENER);
    assertThat(risks(PLAIN, cluster(PLAIN).listener("second", 9095).build())).isEmpty();
  }

  @Test
  void ratesAnonymousAccessInBothDirections() {
    ClusterSpec open = cluster(SECURED).secured(security -> security.allowAnonymous(true)).build();

    assertThat(risks(SECURED, open))
        .contains(RiskCode.WIDER_ACCESS)
        .doesNotContain(RiskCode.OTHER_CREDENTIALS);
    assertThat(risks(open, SECURED))
        .contains(RiskCode.OTHER_CREDENTIALS)
        .doesNotContain(RiskCode.WIDER_ACCESS);
  }

  @Test
  void ratesCaOfClientsAndSubjectsOfUsers() {
    ClusterSpec trusting =
        cluster(SECURED)
            .secured(security -> security.listener("client", own -> own.clientCa("company")))
            .build();
    Function<String, ClusterSpec> named =
        subject ->
            cluster(trusting)
                .secured(security -> security.user("ann", user -> user.subject(subject)))
                .build();

    assertThat(risks(SECURED, trusting)).contains(RiskCode.WIDER_ACCESS);
    assertThat(risks(trusting, SECURED)).doesNotContain(RiskCode.WIDER_ACCESS);
    assertThat(risks(named.apply("CN=ann"), named.apply("CN=anna")))
        .contains(RiskCode.OTHER_CREDENTIALS);
    assertThat(risks(named.apply("CN=ann"), named.apply("cn = ann"))).isEmpty();
  }

  @Test
  void givesOnlyListenersForPodsThePeersOfClient() {
    ClusterSpec open =
        cluster(exposed(PLAIN, nodePortPerBroker()))
            .listener("second", 9095)
            .networkPolicies()
            .build();
    ClusterSpec shop =
        cluster(open)
            .networkPolicies(policies -> policies.client(peer -> peer.namespace("shop")))
            .build();

    assertThat(all(open, shop))
        .extracting(risk -> risk.toString().replaceFirst(".* listener (\\w+):.*", "$1"))
        .containsExactly("client", "second");
  }
}
