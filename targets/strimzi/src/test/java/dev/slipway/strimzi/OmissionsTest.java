package dev.slipway.strimzi;

import static dev.slipway.exposure.Exposures.loadBalancerPerBroker;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.NetworkPeerSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.problem.Omission;
import dev.slipway.core.problem.Omission.Impact;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.Severity;
import dev.slipway.kubernetes.KubernetesResources;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the reader treats what a specification can't express, or what Slipway refuses. */
class OmissionsTest {
  private static final String CLIENT = "{name: client, port: 9092, type: internal, tls: false}";
  private static final String CLAIM = "{type: persistent-claim, size: 100Gi}";
  private static final String NODES = pool("nodes", "controller, broker", "storage: " + CLAIM);

  private static String resource(String kind, String name, String spec) {
    return """
    ---
    apiVersion: kafka.strimzi.io/v1beta2
    kind: %s
    metadata: {name: %s, labels: {strimzi.io/cluster: shop}}
    spec: {%s}
    """
        .formatted(kind, name, spec);
  }

  private static String pool(String name, String roles, String fields) {
    return resource("KafkaNodePool", name, "replicas: 3, roles: [" + roles + "], " + fields);
  }

  private static StrimziDescription read(String listeners, String fields, String... others) {
    return StrimziResources.parse(
        resource("Kafka", "shop", "kafka: {listeners: [" + listeners + "], " + fields + "}")
            + String.join("", others));
  }

  @Test
  void keepsBootstrapServicesThatAreConfigured() {
    String listener =
        ", {name: %s, port: %d, type: %s, tls: true, configuration: {bootstrap: {%s}}}";
    StrimziDescription read =
        read(
            CLIENT
                + listener.formatted("ports", 9094, "nodeport", "nodePort: 30493")
                + listener.formatted("fixed", 9095, "loadbalancer", "loadBalancerIP: 192.0.2.9")
                + listener.formatted("annotated", 9096, "loadbalancer", "annotations: {pool: a}"),
            "",
            NODES);

    assertThat(read.spec().listeners())
        .extracting(ListenerSpec::exposure)
        .containsExactly(
            nodePortPerBroker().bootstrapPort(30_493),
            loadBalancerPerBroker().port(9095).bootstrapAddress("192.0.2.9"),
            loadBalancerPerBroker().port(9096).withBootstrap().bootstrapAnnotation("pool", "a"));
    assertThat(read.omissions()).noneMatch(omission -> omission.contains("bootstrap"));
    assertThatThrownBy(() ->
            read(
                CLIENT + listener.formatted("ports", 9094, "nodeport", "nodePort: 70000"),
                "",
                NODES))
        .hasMessageContainingAll("configuration.bootstrap.nodePort", "70000 (expected: 1-65535)");
  }

  private static List<Problem> errors(ClusterSpec spec) {
    return KubernetesResources.problems(spec).stream()
        .filter(problem -> problem.severity() == Severity.ERROR)
        .toList();
  }

  private static void assertOnly(StrimziDescription read, Impact impact, String... parts) {
    assertThat(read.rankedOmissions())
        .singleElement()
        .satisfies(
            omission -> assertThat(omission.impact()).isEqualTo(impact),
            omission -> assertThat(omission.text()).contains(parts));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "{type: jbod, volumes: [{id: 0, type: ephemeral}, " + CLAIM + "]}; 100Gi; volumes[0]",
        "{type: jbod, volumes: [{type: persistent-claim, size: 1Gi}, " + CLAIM + "]}; 100Gi; [0]",
        "{type: jbod, volumes: [" + CLAIM + ", " + CLAIM + "]}; 100Gi; volumes[1]",
        "{type: persistent-claim, size: \"${DISK}\"}; 8Gi; storage.size"
      })
  void keepsPersistentVolume(String storage, String size, String place) {
    StrimziDescription read =
        read(CLIENT, "", pool("nodes", "controller, broker", "storage: " + storage));

    assertThat(read.spec().kafka().storage()).isEqualTo(StorageSpec.persistent(size));
    assertOnly(read, Impact.DATA, place, size);
  }

  @Test
  void keepsPersistentVolumeOfAnyPool() {
    StrimziDescription read =
        read(
            CLIENT,
            "",
            pool("quorum", "controller", "storage: " + CLAIM),
            pool("cache", "broker", "storage: {type: ephemeral}"),
            pool("disk", "broker", "storage: " + CLAIM));

    assertThat(read.spec().kafka().storage()).isEqualTo(StorageSpec.persistent("100Gi"));
    assertOnly(read, Impact.DATA, "KafkaNodePool cache, spec.storage");
  }

  @Test
  void keepsEphemeralStorageOfEachRole() {
    StrimziDescription read =
        read(
            CLIENT,
            "",
            pool("quorum", "controller", "storage: {type: ephemeral}"),
            pool("cache", "broker", "storage: {type: ephemeral}"));

    assertThat(read.spec().kafka().storage()).isEqualTo(StorageSpec.ephemeral());
    assertThat(((KraftSpec) read.spec().quorum()).storage()).isEqualTo(StorageSpec.ephemeral());
    assertThat(read.omissions()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "tieredStorage: {type: custom}; DATA",
        "template: {externalBootstrapService: {metadata: {annotations: {a: b}}}}; ACCESS",
        "jmxOptions: {}; ACCESS",
        "template: {podDisruptionBudget: {maxUnavailable: 0}}; AVAILABILITY",
        "template: {pod: {affinity: {podAffinity: {a: b}}}}; AVAILABILITY",
        "logging: {type: inline}; OTHER",
        "config: {ssl.keystore.type: JKS}; OTHER",
        "storage: {type: ephemeral}; OTHER"
      })
  void ranksField(String field, Impact impact) {
    assertOnly(read(CLIENT, field, NODES), impact, "spec.kafka." + field.split(":", -1)[0]);
  }

  @Test
  void listsWorstOmissionFirst() {
    StrimziDescription read =
        read(
            CLIENT,
            "logging: {type: inline}, livenessProbe: {timeoutSeconds: 1}, jmxOptions: {}",
            NODES,
            resource("KafkaMirrorMaker2", "mirror", "replicas: 1"));

    assertThat(read.rankedOmissions())
        .extracting(Omission::impact)
        .containsExactly(Impact.values());
    assertThat(read.omissions().get(0)).startsWith("KafkaMirrorMaker2 mirror");
    assertThat(read.toString()).contains("\n  - [data] KafkaMirrorMaker2", "\n  - Kafka shop");
  }

  @ParameterizedTest
  @CsvSource({
    "inter.broker.protocol.version, 3.9, , OTHER",
    "log.retention.ms, '\"${RETENTION}\"', , DATA",
    "num.io.threads, none, , AVAILABILITY",
    "max.connections, 1, , ACCESS",
    "offsets.topic.replication.factor, 5, 3, DATA",
    "transaction.state.log.min.isr, 7, 2, DATA"
  })
  void lowersOrOmitsRefusedSetting(String key, String value, String kept, Impact impact) {
    StrimziDescription read = read(CLIENT, "config: {" + key + ": " + value + "}", NODES);

    assertThat(read.spec().kafka().settings().get(key)).isEqualTo(kept);
    assertThat(errors(read.spec())).isEmpty();
    assertOnly(read, impact, "spec.kafka.config." + key + " (line 5)", "PLAN-0");
    assertThat(read.spec().origin().isPresent()).isEqualTo(impact != Impact.OTHER);
  }

  @Test
  void lowersMinimumOnlyForTopicsThatRequireIt() {
    StrimziDescription read =
        read(
            CLIENT,
            "config: {default.replication.factor: 3, min.insync.replicas: 3}",
            NODES,
            resource("KafkaTopic", "three", "replicas: 3"),
            resource("KafkaTopic", "two", "replicas: 2"),
            resource("KafkaTopic", "five", "replicas: 5, config: {min.insync.replicas: 4}"),
            resource("KafkaTopic", "typo", "config: {retention.ms: week}"));

    assertThat(read.spec().kafka().settings()).containsEntry("min.insync.replicas", "2");
    assertThat(read.spec().kafka().topics())
        .extracting(TopicSpec::replicas, TopicSpec::settings)
        .containsExactly(
            tuple(OptionalInt.of(3), Map.of()),
            tuple(OptionalInt.of(2), Map.of("min.insync.replicas", "1")),
            tuple(OptionalInt.of(3), Map.of("min.insync.replicas", "2")),
            tuple(OptionalInt.empty(), Map.of()));
    assertThat(errors(read.spec())).isEmpty();
    assertThat(read.rankedOmissions()).hasSize(5).allMatch(one -> one.impact() == Impact.DATA);
  }

  @Test
  void omitsHeapThatDoesNotFit() {
    StrimziDescription read =
        read(CLIENT, "resources: {limits: {memory: 1Gi}}, jvmOptions: {-Xmx: 1g}", NODES);

    assertThat(read.spec().kafka().resources().heap()).isEmpty();
    assertOnly(read, Impact.AVAILABILITY, "jvmOptions.-Xmx");
  }

  @Test
  void keepsValueThatOperatorResolves() {
    String value = "${strimzienv:PARTITIONS}";
    StrimziDescription read =
        read(
            CLIENT,
            "config: {num.partitions: '" + value + "'}",
            NODES,
            resource("KafkaTopic", "orders", ""));

    assertThat(StrimziResources.manifests(read.spec(), StrimziApi.V1BETA2).toYaml())
        .contains(value);
    assertThat(read.omissions())
        .satisfiesExactly(
            topic -> assertThat(topic).contains("KafkaTopic orders", "one partition"),
            error -> assertThat(error).contains("PLAN-043", "num.partitions"));
  }

  @Test
  void listsErrorThatRemains() {
    StrimziDescription read =
        read(
            CLIENT.replace("}", ", authentication: {type: scram-sha-512}}"),
            "",
            NODES,
            resource("KafkaUser", "billing", "authentication: {type: tls}"));

    assertOnly(read, Impact.ACCESS, "PLAN-096", "security.users[billing]", "fix: ");
  }

  @Test
  void listsEachErrorOfOpenLoadBalancer() {
    StrimziDescription read =
        read(CLIENT + ", {name: public, port: 9094, type: loadbalancer, tls: false}", "", NODES);

    assertThat(read.spec().listeners()).extracting(ListenerSpec::name).containsExactly("public");
    assertThat(read.omissions().get(0)).contains("no bootstrap Service");
    assertThat(read.rankedOmissions())
        .hasSize(1 + errors(read.spec()).size())
        .allMatch(omission -> omission.impact() == Impact.ACCESS);
  }

  @ParameterizedTest
  @CsvSource({"group, billing-*, literal", "transactionalId, a*, prefix", "group, *, prefix"})
  void widensNoAcl(String type, String name, String pattern) {
    String acl =
        "{resource: {type: %s, name: '%s', patternType: %s}, operations: [All]}"
            .formatted(type, name, pattern);
    StrimziDescription read =
        read(
            CLIENT.replace("}", ", authentication: {type: scram-sha-512}}"),
            "authorization: {type: simple}",
            NODES,
            resource("KafkaUser", "billing", "authorization: {type: simple, acls: [" + acl + "]}"));

    assertThat(read.spec().security().orElseThrow().users().get(0).acls()).isEmpty();
    assertOnly(read, Impact.ACCESS, "acls[0]", "literally");
  }

  @ParameterizedTest
  @CsvSource({"'', true", "'authorization: {type: simple}', false"})
  void allowsUnlistedUsersOnlyWithoutAuthorizer(String authorization, boolean isAllowed) {
    String oauth =
        ", authentication: {type: oauth, validIssuerUri: 'https://a.example', jwksEndpointUri: 'https://a.example/keys'}}";

    assertThat(read(CLIENT.replace("}", oauth), authorization, NODES).spec().security())
        .map(SecuritySpec::allowUnlistedUsers)
        .contains(isAllowed);
  }

  @Test
  void namesProviderWhoseAccountsLoseTheUsers() {
    String listener =
        "{name: %1$s, port: %2$d, type: internal, tls: true, authentication: {type: oauth, clientId: kafka, checkAudience: true, validIssuerUri: 'https://%1$s.example', jwksEndpointUri: 'https://%1$s.example/keys'}}";

    assertThat(
            read(
                    listener.formatted("client", 9092) + ", " + listener.formatted("partner", 9094),
                    "authorization: {type: simple}",
                    NODES)
                .rankedOmissions())
        .filteredOn(omission -> omission.text().contains("issuer(...)"))
        .singleElement()
        .satisfies(omission -> assertThat(omission.impact()).isEqualTo(Impact.ACCESS));
  }

  @Test
  void readsGroupWhoseNameBeginsWithDollar() {
    String user =
        resource(
            "KafkaUser",
            "ann",
            "authentication: {type: scram-sha-512}, authorization: {type: simple, acls: [{resource: {type: group, name: $Default}, operations: [Read]}]}");
    String listener = CLIENT.replace("}", ", authentication: {type: scram-sha-512}}");

    assertThat(read(listener, "authorization: {type: simple}", NODES, user).spec().toString())
        .contains("$Default");
  }

  @Test
  void readsPeerThatSelectsAllPods() {
    String peers =
        ", networkPolicyPeers: [{podSelector: {matchLabels: {app: a}}}, {namespaceSelector: {}}]}";
    StrimziDescription read = read(CLIENT.replace("}", peers), "", NODES);

    assertThat(read.spec().networkPolicies()).isEmpty();
    assertOnly(read, Impact.ACCESS, "networkPolicyPeers", "all pods");
  }

  @Test
  void readsOpenListenerBesideRestrictedOne() {
    StrimziDescription read =
        read(
            CLIENT.replace("}", ", networkPolicyPeers: [{podSelector: {}}]}")
                + ", {name: open, port: 9094, type: internal, tls: false}",
            "",
            NODES);

    assertThat(read.spec().networkPolicies().orElseThrow().clients())
        .containsExactly(NetworkPeerSpec.builder().namespace("shop").build());
    assertOnly(read, Impact.ACCESS, "listeners[1]", "no peers of its own");
  }

  @Test
  void keepsListenerOfClientsThatIsNamedInternal() {
    StrimziDescription read =
        read(
            CLIENT
                + ", {name: internal, port: 9094, type: internal, tls: true, authentication: {type: tls}}"
                + ", {name: internal2, port: 9095, type: internal, tls: false}",
            "",
            NODES);

    assertThat(read.spec().listeners())
        .extracting(ListenerSpec::name)
        .containsExactly("internal3", "internal2");
    assertOnly(read, Impact.OTHER, "calls this listener internal3");
  }
}
