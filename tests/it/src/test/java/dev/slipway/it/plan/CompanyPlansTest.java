package dev.slipway.it.plan;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.portForward;
import static dev.slipway.mesh.istio.Istio.istio;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.OAuthSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Party;
import dev.slipway.core.plan.TrafficEdge;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.kubernetes.KubernetesResources;
import dev.slipway.kubernetes.internal.engine.review.SpecRisks;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the plans of listeners for pods, TLS without users, and the identities of a company. */
class CompanyPlansTest {
  private static final KubernetesFacts FACTS =
      KubernetesFacts.builder().clusterId("Y2x1c3Rlci1vZi1vbmUtMQ").build();
  private static final OAuthSpec PROVIDER =
      OAuthSpec.builder()
          .issuer("https://login.example.com")
          .signingKeys("https://login.example.com/keys")
          .audience("kafka")
          .build();
  private static final ClusterSpec PLAIN = cluster("orders").kraft(3).kafka(3).build();
  private static final ClusterSpec PAIR =
      cluster(PLAIN)
          .listener("tls", 9093)
          .encrypted(tls -> tls.plaintext("client", "older clients"))
          .build();

  private static ClusterPlan plan(ClusterSpec spec) {
    return Planner.plan(spec, FACTS);
  }

  @Test
  void plansUsualPair() {
    ClusterPlan plan = plan(PAIR);

    assertThat(plan.brokers().get(0).config().values())
        .containsEntry("listeners", "CLIENT://:9092,INTERNAL://:9193,TLS://:9093")
        .containsEntry(
            "listener.security.protocol.map",
            "CLIENT:PLAINTEXT,INTERNAL:SSL,TLS:SSL,CONTROLLER:SSL");
    assertThat(plan.notes())
        .anyMatch(note ->
            note.contains("the listener client or tls may read, write and delete all topics"));
    assertThat(KubernetesResources.manifests(PAIR, "1.34").objects())
        .filteredOn(object ->
            object instanceof Service && object.getMetadata().getName().endsWith("-bootstrap"))
        .flatMap(service ->
            ((Service) service).getSpec().getPorts().stream().map(ServicePort::getPort).toList())
        .containsExactly(9092, 9093);
  }

  @Test
  void keepsPortBetweenRunningBrokers() {
    KubernetesFacts.Builder moved = KubernetesFacts.builder().listenerPort("INTERNAL", 9193);
    KubernetesFacts.Builder usual = KubernetesFacts.builder().listenerPort("INTERNAL", 9093);
    ClusterSpec spec = cluster().zookeeper(1).kafka(1).build();

    assertThat(Planner.plan(spec, moved.build()).listener("internal").port()).isEqualTo(9193);
    assertThatThrownBy(
            () -> Planner.plan(cluster(spec).listener("tls", 9093).build(), usual.build()))
        .hasMessageContaining("use port 9093 among themselves");
  }

  @Test
  void keepsCertificatesOfClientsWhenUsersAreRequiredInMesh() {
    ClusterSpec open = cluster(PLAIN).mesh(istio()).encrypted().build();

    assertThatThrownBy(() ->
            risks(open, cluster(open).secured(security -> security.allowAnonymous(false)).build()))
        .hasMessageContaining("would change from SSL to SASL_PLAINTEXT");
  }

  @Test
  void readsYamlOfEachOption() {
    ClusterSpec spec =
        SpecJson.create()
            .read(
                """
                apiVersion: slipway.dev/v1
                spec:
                  name: orders
                  quorum: {kind: kraft, controllers: 3}
                  kafka: {brokers: 3}
                  listeners:
                    - {name: corp, port: 9093}
                    - name: sso
                  security:
                    allowAnonymous: true
                    listeners:
                      - {name: corp, clientCa: company-ca}
                      - name: sso
                        oauth: {issuer: "https://login.example.com", signingKeys: "https://login.example.com/keys", audience: kafka}
                    users:
                      - {name: billing, subject: "CN=billing"}
                  monitoring: {rulesConfigMap: rules}
                """);

    assertThat(spec)
        .isEqualTo(
            cluster(PLAIN)
                .listener("corp", 9093)
                .listener(listener -> listener.name("sso"))
                .encrypted(tls ->
                    tls.listener("corp", listener -> listener.clientCa("company-ca"))
                        .listener("sso", listener -> listener.oauth(PROVIDER))
                        .user("billing", user -> user.subject("CN=billing")))
                .monitoring(monitoring -> monitoring.rulesConfigMap("rules"))
                .build())
        .isEqualTo(SpecJson.create().read(SpecJson.create().write(spec)));
  }

  @Test
  void admitsOnlyAllowedPodsOfMeshToEachListener() {
    ServiceAccount till = new ServiceAccount("till", "shop");
    ClusterPlan plan = plan(cluster(PLAIN).listener("tls", 9093).mesh(istio()).allow(till).build());

    assertThat(plan.traffic())
        .filteredOn(edge -> edge.port() == 9093)
        .extracting(TrafficEdge::from)
        .containsExactly(new Party.Peer(till), new Party.Machine());
  }

  @Test
  void givesListenerForPodsThePeersOfClient() {
    ClusterSpec spec =
        cluster(PLAIN)
            .listener("second", 9095)
            .networkPolicies(policies -> policies.client(peer -> peer.namespace("shop")))
            .build();

    assertThat(KubernetesResources.manifests(spec, "1.34").objects())
        .filteredOn(NetworkPolicy.class::isInstance)
        .flatMap(policy -> ((NetworkPolicy) policy).getSpec().getIngress())
        .allSatisfy(rule -> assertThat(rule.getFrom()).isNotEmpty())
        .anySatisfy(rule ->
            assertThat(rule.getPorts())
                .extracting(port -> port.getPort().getIntVal())
                .containsExactly(9092, 9095));
  }

  @Test
  void ratesEachStep() {
    ClusterSpec secured = cluster(PLAIN).secured().build();
    ClusterSpec open = cluster(PLAIN).encrypted().build();
    ClusterSpec withUser =
        cluster(open)
            .encrypted(security -> security.user("billing", user -> user.produce("payments")))
            .build();
    ClusterSpec closed = cluster(withUser).secured().build();

    assertThat(risks(PLAIN, cluster(PLAIN).listener("second", 9095).build())).isEmpty();
    assertThat(risks(open, withUser)).isEmpty();
    assertThat(risks(withUser, closed)).contains("OTHER_PROTOCOL");
    assertThat(risks(secured, open)).contains("REMOVED_AUTHENTICATION");
    assertThat(
            risks(
                secured,
                cluster(secured)
                    .listener("plain", 9095)
                    .secured(security -> security.plaintext("plain", "a test"))
                    .build()))
        .contains("OPEN_POD_LISTENER");
    assertThat(
            risks(
                secured,
                cluster(secured)
                    .listener("sso", 9095)
                    .secured(
                        security -> security.listener("sso", listener -> listener.oauth(PROVIDER)))
                    .build()))
        .containsOnly("WIDER_ACCESS");
    assertThat(
            risks(
                secured,
                cluster(secured)
                    .secured(security ->
                        security.listener("client", listener -> listener.clientCa("ca")))
                    .build()))
        .contains("OTHER_PROTOCOL", "WIDER_ACCESS");
  }

  private static List<String> risks(ClusterSpec before, ClusterSpec after) {
    return SpecRisks.of(
            plan(before),
            Planner.plan(
                after,
                KubernetesFacts.builder()
                    .clusterId(FACTS.clusterId().orElseThrow())
                    .deployed(before)
                    .build()),
            SpecJson.create())
        .stream()
        .map(risk -> risk.code().name())
        .toList();
  }

  static Stream<Arguments> mistakes() {
    return Stream.of(
        mistake(
            "lacks clientCa(...)",
            security -> security.listener("client", Authentication.EXTERNAL_TLS)),
        mistake("lacks oauth(...)", security -> security.listener("client", Authentication.OAUTH)),
        mistake(
            "needs the authentication OAUTH",
            security ->
                security.listener("client", listener -> listener.clientCa("ca").oauth(PROVIDER))),
        mistake(
            "The listener is plaintext",
            security ->
                security.listener(
                    "client", listener -> listener.clientCa("ca").plaintext("a test"))),
        mistake(
            "A forwarded port",
            security -> security.listener("local", listener -> listener.clientCa("ca"))),
        mistake(
            "without a comma",
            security ->
                security.listener(
                    "client",
                    listener -> listener.oauth(PROVIDER.toBuilder().audience("a,b").build()))),
        mistake(
            "https://host/path",
            security ->
                security.listener(
                    "client",
                    listener ->
                        listener.oauth(
                            PROVIDER.toBuilder().signingKeys("file:/etc/keys").build()))),
        mistake(
            "one line",
            security ->
                security.listener(
                    "client",
                    listener ->
                        listener.oauth(
                            PROVIDER.toBuilder().issuer("a\nsuper.users=User:b").build()))),
        mistake(
            "add clientCa(...)",
            security -> security.user("billing", user -> user.subject("CN=billing"))),
        mistake("RFC2253", security -> security.user("billing", user -> user.subject("slipway"))),
        mistake(
            "write CN=billing,O=Acme",
            security -> security.user("billing", user -> user.subject("O = Acme, CN = billing"))),
        mistake(
            "lacks clientCa(...), whose",
            security -> security.listener("local", listener -> listener.issuingCaOnly(true))),
        mistake(
            "is reserved",
            security -> security.user("billing", user -> user.subject("cn = slipway-node"))),
        mistake(
            "has no subject",
            security ->
                security.user("billing", user -> user.authentication(Authentication.EXTERNAL_TLS))),
        mistake(
            "Only a user with",
            security ->
                security.user(
                    "billing",
                    user -> user.subject("CN=b").authentication(Authentication.MUTUAL_TLS))),
        mistake(
            "stands for all clients",
            security ->
                security
                    .allowAnonymous(true)
                    .user("all", user -> user.authentication(Authentication.NONE))),
        mistake(
            "each listener requires credentials",
            security ->
                security
                    .allowAnonymous(true)
                    .listener("client", Authentication.MUTUAL_TLS)
                    .listener("local", Authentication.MUTUAL_TLS)));
  }

  private static Arguments mistake(String message, Consumer<SecuritySpec.Builder> security) {
    return arguments(
        message, cluster(PLAIN).expose("local", portForward()).secured(security).build());
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("mistakes")
  void namesMistake(String message, ClusterSpec spec) {
    assertThatThrownBy(() -> plan(spec))
        .isInstanceOf(InvalidPlanException.class)
        .hasMessageContaining(message);
  }

  @Test
  void restartsNoNodeForRulesOfMetrics() {
    ClusterSpec measured = cluster(PLAIN).monitoring(monitoring -> {}).build();
    ClusterSpec withRules =
        cluster(measured)
            .monitoring(monitoring ->
                monitoring.rules("lowercaseOutputName: true\nrules: [{pattern: \"a\\nb\"}]"))
            .build();

    assertThat(KubernetesResources.manifests(withRules, "1.34").objects())
        .filteredOn(StatefulSet.class::isInstance)
        .extracting(set -> ((StatefulSet) set).getSpec().getTemplate())
        .isEqualTo(
            KubernetesResources.manifests(measured, "1.34").objects().stream()
                .filter(StatefulSet.class::isInstance)
                .map(set -> ((StatefulSet) set).getSpec().getTemplate())
                .toList());
  }
}
