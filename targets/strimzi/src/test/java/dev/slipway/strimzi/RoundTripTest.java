package dev.slipway.strimzi;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.clusterIpPerBroker;
import static dev.slipway.exposure.Exposures.given;
import static dev.slipway.exposure.Exposures.loadBalancerPerBroker;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.exposure.Exposures.portForward;
import static dev.slipway.exposure.Exposures.tlsPassthrough;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.core.model.OAuthSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that the reader understands what the renderer writes, and the usual resources of others.
 */
class RoundTripTest {
  private static final ClusterSpec BASE =
      cluster("orders").kraft().kafka(kafka -> kafka.brokers(3).firstId(9)).build();

  static Stream<ExposureSpec> exposures() {
    return Stream.of(
        nodePortPerBroker(),
        nodePortPerBroker().from(31_000).prefer(NodeAddressType.INTERNAL_IP),
        nodePortPerBroker().host("kafka.example.com"),
        nodePortPerBroker().bootstrapPort(30_990),
        nodePortPerBroker()
            .from(31_000)
            .hosts("a.example.com", "b.example.com", "c.example.com")
            .bootstrapPort(30_990),
        loadBalancerPerBroker(),
        loadBalancerPerBroker().withBootstrap(),
        loadBalancerPerBroker()
            .bootstrapAddress("192.0.2.9")
            .bootstrapAnnotation("pool", "a")
            .annotation("tier", "internal"),
        loadBalancerPerBroker().bootstrap("kafka.example.com").bootstrapAddress("192.0.2.9"),
        loadBalancerPerBroker()
            .hosts("a.example.com", "b.example.com", "c.example.com")
            .annotation("tier", "internal"),
        loadBalancerPerBroker()
            .hostTemplate("b{id}.site9.example.com")
            .bootstrap("kafka.example.com")
            .brokerAnnotation("name", "{host}")
            .brokerAnnotation("pool", "p-{id}")
            .bootstrapAnnotation("name", "kafka.example.com")
            .annotation("tier", "internal"),
        clusterIpPerBroker(),
        given("kafka.example.com").from(19_092),
        portForward(),
        tlsPassthrough("a.example.com", "b{id}.site9.example.com").viaOpenShiftRouter(),
        tlsPassthrough("a.example.com", "site9-{id}.example.com")
            .viaIngress("public")
            .port(8443)
            .label("shard", "a")
            .annotation("tier", "internal"),
        tlsPassthrough("a.example.com", "b{id}.example.com")
            .viaGateway("gateways", "public", "kafka"));
  }

  @ParameterizedTest
  @MethodSource("exposures")
  void readsExposure(ExposureSpec exposure) {
    ClusterSpec spec =
        cluster(BASE)
            .listener(listener -> listener.name("outside").port(9200).exposure(exposure))
            .secured()
            .build();

    assertThat(readBack(spec).listeners()).isEqualTo(spec.listeners());
  }

  static Stream<ClusterSpec> clusters() {
    return Stream.of(
        Specs.withKraft(),
        Specs.withZooKeeper(),
        Specs.withHostNames(),
        Specs.withGateway(),
        cluster(BASE).networkPolicies().build(),
        cluster(BASE)
            .listener("second", 9095)
            .networkPolicies(policies -> policies.client(peer -> peer.namespace("shop")))
            .build(),
        cluster(BASE)
            .listener("tls", 9093)
            .secured(security -> security.listener("tls", Authentication.SCRAM_SHA_512))
            .build());
  }

  @ParameterizedTest
  @MethodSource("clusters")
  void rendersEqualListeners(ClusterSpec spec) {
    ClusterSpec read = readBack(spec);

    assertThat(read.listeners())
        .extracting(ListenerSpec::hasExposure)
        .isEqualTo(spec.listeners().stream().map(ListenerSpec::hasExposure).toList());
    assertThat(read.networkPolicies().isPresent()).isEqualTo(spec.networkPolicies().isPresent());
  }

  @Test
  void readsTlsWithoutUsersAndRules() {
    ClusterSpec spec =
        cluster(BASE)
            .listener("tls", 9093)
            .encrypted(tls -> tls.plaintext("client", "as under Strimzi"))
            .monitoring(monitoring -> monitoring.rules("rules:\n- pattern: '.*'\n"))
            .build();
    ClusterSpec named =
        cluster(BASE)
            .monitoring(monitoring -> monitoring.rulesConfigMap("own").rulesKey("kafka.yaml"))
            .build();

    ClusterSpec read = readBack(spec);

    assertThat(read.listeners()).isEqualTo(spec.listeners());
    assertThat(read.security()).isEqualTo(spec.security());
    assertThat(read.monitoring()).isEqualTo(spec.monitoring());
    assertThat(readBack(named).monitoring()).isEqualTo(named.monitoring());
  }

  /** Returns what is read from the resources of a specification, which must render the same. */
  private static ClusterSpec readBack(ClusterSpec spec) {
    String yaml = render(spec);
    StrimziDescription read = StrimziResources.parse(yaml);
    assertThat(read.omissions()).isEmpty();
    assertThat(specs(render(read.spec()))).isEqualTo(specs(yaml));
    return read.spec();
  }

  private static String render(ClusterSpec spec) {
    return StrimziResources.manifests(
            spec, spec.quorum() instanceof ZooKeeperSpec ? StrimziApi.V1BETA2 : StrimziApi.V1)
        .toYaml();
  }

  /**
   * Returns the resources without metadata and namespace, and without the version that a reader
   * adds.
   */
  private static String specs(String yaml) {
    return yaml.replaceAll("(?m)^metadata:\\n( .*\\n)*|^#.*\\n|^    version: .*\\n", "")
        .replace("---\napiVersion: \"v1\"\nkind: \"Namespace\"\n", "");
  }

  @Test
  void readsTlsWithoutUsersOfOthers() {
    StrimziDescription read =
        parse(
            """
            - {name: plain, port: 9092, type: internal, tls: false}
            - {name: tls, port: 9093, type: internal, tls: true}
            """,
            "",
            "");

    assertThat(read.spec().listeners())
        .containsExactly(ListenerSpec.builder().name("tls").port(9093).build());
    assertThat(read.spec().security())
        .contains(
            SecuritySpec.builder()
                .allowAnonymous(true)
                .plaintext("client", "as under Strimzi")
                .build());
  }

  @Test
  void readsIdentitiesOfCompany() {
    StrimziDescription read =
        parse(
            """
            - {name: client, port: 9092, type: internal, tls: true, authentication: {type: tls}}
            - name: sso
              port: 9093
              type: internal
              tls: true
              authentication:
                type: oauth
                validIssuerUri: https://login.example.com
                jwksEndpointUri: https://login.example.com/keys
                userNameClaim: preferred_username
                checkAudience: true
                clientId: brokers
                tlsTrustedCertificates: [{secretName: login-ca, certificate: ca.crt}]
            """,
            """
                authorization: {type: simple, superUsers: [service-account-ops, billing]}
              clientsCa: {generateCertificateAuthority: false}
            """,
            """
            ---
            apiVersion: kafka.strimzi.io/v1beta2
            kind: KafkaUser
            metadata: {name: billing, labels: {strimzi.io/cluster: shop}}
            spec: {authentication: {type: tls-external}}
            """);

    SecuritySpec security = read.spec().security().orElseThrow();
    assertThat(security.listener("client").clientCa()).contains("shop-clients-ca-cert");
    assertThat(security.listener("sso").oauth())
        .contains(
            OAuthSpec.builder()
                .issuer("https://login.example.com")
                .signingKeys("https://login.example.com/keys")
                .audience("brokers")
                .userClaim("preferred_username")
                .ca("login-ca")
                .build());
    assertThat(security.users())
        .containsExactly(
            UserSpec.builder().name("billing").subject("CN=billing").build(),
            UserSpec.builder()
                .name("service-account-ops")
                .authentication(Authentication.OAUTH)
                .admin(true)
                .build());
    assertThat(read.omissions())
        .singleElement()
        .asString()
        .contains("superUsers[1]", "begins with CN=");
  }

  @Test
  void namesAuthenticationOfRouteWithoutHosts() {
    StrimziDescription read =
        parse(
            """
            - {name: client, port: 9092, type: internal, tls: false}
            - {name: route, port: 9094, type: route, tls: true, authentication: {type: oauth}}
            """,
            "",
            "");

    assertThat(read.omissions())
        .singleElement()
        .asString()
        .contains("with its authentication oauth", "configuration.bootstrap.host");
    assertThat(
            parse(
                    "- {name: route, port: 9094, type: route, tls: true, authentication: {type: tls}}",
                    "",
                    "")
                .spec()
                .security())
        .hasValueSatisfying(security -> assertThat(security.allowAnonymous()).isFalse());
  }

  @Test
  void readsPortsIdsAndOmissionsOfPools() {
    StrimziDescription read =
        StrimziResources.parse(
            """
            apiVersion: kafka.strimzi.io/v1
            kind: Kafka
            metadata: {name: shop}
            spec:
              kafka:
                authorization: {type: custom}
                listeners:
                  - {name: client, port: 9092, type: internal, tls: true, authentication: {type: tls}}
                  - name: outside
                    port: 9094
                    type: loadbalancer
                    tls: true
                    configuration:
                      brokers:
                        - {broker: 3, advertisedHost: a.example.com, advertisedPort: 9094}
                        - {broker: 4, advertisedHost: b.example.com, advertisedPort: 9094}
                template:
                  pod:
                    affinity:
                      podAntiAffinity:
                        requiredDuringSchedulingIgnoredDuringExecution:
                          - topologyKey: kubernetes.io/hostname
                            labelSelector: {matchLabels: {app.kubernetes.io/name: kafka}}
            ---
            apiVersion: kafka.strimzi.io/v1
            kind: KafkaNodePool
            metadata:
              name: data
              labels: {strimzi.io/cluster: shop}
              annotations: {strimzi.io/next-node-ids: "[3, 4]"}
            spec: {replicas: 2, roles: [broker], storage: {type: ephemeral}}
            ---
            apiVersion: kafka.strimzi.io/v1
            kind: KafkaNodePool
            metadata: {name: quorum, labels: {strimzi.io/cluster: shop}}
            spec: {replicas: 1, roles: [controller], storage: {type: ephemeral}}
            """);

    assertThat(read.spec().kafka().layout().firstId()).hasValue(3);
    assertThat(read.spec().listeners().get(0).exposure())
        .isEqualTo(loadBalancerPerBroker().port(9094).hosts("a.example.com", "b.example.com"));
    assertThat(read.omissions())
        .satisfiesExactlyInAnyOrder(
            omission -> assertThat(omission).contains("no bootstrap Service"),
            omission -> assertThat(omission).contains("a broker and a controller can share"),
            omission -> assertThat(omission).contains("Kafka's own authorizer"));
  }

  private static StrimziDescription parse(String listeners, String further, String users) {
    return StrimziResources.parse(
        """
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: shop}
        spec:
          zookeeper: {replicas: 1, storage: {type: ephemeral}}
          kafka:
            replicas: 1
            storage: {type: ephemeral}
            listeners:
        """
            + listeners.indent(6)
            + further
            + users);
  }
}
