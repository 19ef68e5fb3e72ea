package dev.slipway.core.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.slipway.core.json.Providers.DuplicateKind;
import dev.slipway.core.json.Providers.TestExposure;
import dev.slipway.core.json.Providers.TestExposureKind;
import dev.slipway.core.json.Providers.TestMesh;
import dev.slipway.core.json.Providers.TestMeshKind;
import dev.slipway.core.json.Providers.UnsupportedKind;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ExistingZooKeeper;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.problem.ProvisioningException;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpecJsonTest {
  private static final SpecJson JSON =
      SpecJson.of(Providers.providing(TestMeshKind.class, TestExposureKind.class));

  private static final String QUORUM = "'quorum': {'kind': 'zookeeper', 'servers': 3}";
  private static final String KAFKA = "'kafka': {'brokers': 3}";

  private static ClusterSpec.Builder minimal() {
    return ClusterSpec.builder()
        .zookeeper(zookeeper -> zookeeper.servers(3))
        .kafka(kafka -> kafka.brokers(3));
  }

  /**
   * Returns a document with these properties of a specification, which are written with single
   * quotes.
   */
  private static String document(String... properties) {
    return ("{'apiVersion': 'slipway.dev/v1', 'spec': {" + String.join(", ", properties) + "}}")
        .replace('\'', '"');
  }

  @Test
  void readsWrittenSpecification() {
    ClusterSpec spec =
        minimal()
            .mesh(new TestMesh("corp"))
            .listener(ListenerSpec.of(TestExposure.of("example.com")))
            .build();

    assertThat(JSON.read(JSON.write(spec))).isEqualTo(spec);
  }

  @Test
  void writesKindOfPrivateClass() {
    assertThat(JSON.write(minimal().listener(ListenerSpec.of(TestExposure.of("a"))).build()))
        .contains("\"kind\": \"door\"");
  }

  @Test
  void writesSecrets() {
    ClusterSpec spec =
        ClusterSpec.builder()
            .zookeeper(zookeeper -> zookeeper.servers(1))
            .kafka(kafka -> kafka.brokers(1).setting("ssl.key.password", "hunter2"))
            .build();

    assertThat(JSON.write(spec)).contains("hunter2");
    assertThat(JSON.read(JSON.write(spec))).isEqualTo(spec);
  }

  @Test
  void keepsEmptyTexts() {
    ClusterSpec spec =
        ClusterSpec.builder()
            .zookeeper(zookeeper -> zookeeper.servers(1).version(""))
            .kafka(kafka -> kafka.brokers(1).image("").setting("a", ""))
            .label("b", "")
            .build();

    assertThat(JSON.read(JSON.write(spec))).isEqualTo(spec);
  }

  @Test
  void writesMapsInSameOrder() {
    assertThat(JSON.write(minimal().label("a", "1").label("b", "2").build()))
        .isEqualTo(JSON.write(minimal().label("b", "2").label("a", "1").build()));
  }

  @Test
  void readsByteOrderMarkAndWindowsLineEndings() {
    assertThat(JSON.read("\uFEFF" + document(QUORUM, KAFKA).replace("\n", "\r\n")))
        .isEqualTo(minimal().build());
  }

  @Test
  void usesDefaultsForMissingProperties() {
    assertThat(JSON.read(document(QUORUM, KAFKA))).isEqualTo(minimal().build());
    assertThat(
            JSON.read(
                document("'quorum': {'kind': 'existing-zookeeper', 'connect': 'zk:2181'}", KAFKA)))
        .isEqualTo(
            ClusterSpec.builder()
                .quorum(new ExistingZooKeeper("zk:2181", ""))
                .kafka(kafka -> kafka.brokers(3))
                .build());
    assertThat(JSON.read(document(QUORUM, KAFKA, "'namespaces': {'zookeeper': 'a', 'kafka': 'b'}")))
        .extracting(spec -> spec.namespaces().existing())
        .isEqualTo(false);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          # properties after the quorum                 | place                    | value               | expectation
          'kafka': {'brokers': 3}, 'nmae': 'a'          | $.spec.nmae              | unknown property    | annotations, clients, kafka, labels, listeners, mesh, migration, monitoring, name, namespaces, networkPolicies, origin, patches, quorum, security
          'kafka': {'brokers': 3, 'versoin': '3'}       | $.spec.kafka.versoin     | unknown property    | brokers, clientPort, image, internalPort, jmx, layout, pinVersion, placement, pod, rackLabel, resources, sasl, settings, storage, topics, version
          'kafka': {'brokers': 'three'}                 | $.spec.kafka.brokers     | "three"             | a whole number
          'kafka': {'brokers': '3'}                     | $.spec.kafka.brokers     | "3"                 | a whole number, without quotes
          'kafka': {'brokers': 3.5}                     | $.spec.kafka.brokers     | 3.5                 | a whole number
          'kafka': {'brokers': null}                    | $.spec.kafka.brokers     | null                | a value; leave the property out for its default
          'kafka': {'brokers': 0}                       | $.spec.kafka.brokers     | 0                   | >= 1
          'kafka': {}                                   | $.spec.kafka             | no brokers          | an object with, for example, "brokers": 3
          'kafka': [3]                                  | $.spec.kafka             | a list              | an object
          'name': 'a'                                   | $.spec                   | no kafka            | an object with, for example, "kafka": {"brokers": 3}
          'kafka': {'brokers': 3, 'version': 3.9}       | $.spec.kafka.version     | 3.9                 | a string
          'kafka': {'brokers': 3, 'image': [1]}         | $.spec.kafka.image       | a list              | a string
          'kafka': {'brokers': 3, 'settings': {'a': 1.5}} | $.spec.kafka.settings.a | 1.5                 | a string
          'kafka': {'brokers': 3, 'settings': {'a.b': 1.5}} | $.spec.kafka.settings['a.b'] | 1.5           | a string
          'kafka': {'brokers': 3, 'settings': ['a']}    | $.spec.kafka.settings    | a list              | an object of strings
          'kafka': {'brokers': 3, 'settings': {'ssl.key.password': 1234.56}} | $.spec.kafka.settings['ssl.key.password'] | (hidden) | a string
          'kafka': {'brokers': 3, 'pod': {'environment': {'TZ': 123456}}}   | $.spec.kafka.pod.environment.TZ           | (hidden) | a string
          'kafka': {'brokers': 3, 'topics': {'a': 1}}   | $.spec.kafka.topics      | an object           | a list
          'kafka': {'brokers': 3, 'topics': [{'name': 'a', 'replicas': 'x'}]} | $.spec.kafka.topics[0].replicas | "x"  | a whole number
          'kafka': {'brokers': 3, 'resources': {'heap': '2GB'}} | $.spec.kafka.resources.heap | size: '2GB' | a number with Ki, Mi, Gi, Ti, Pi, k, M, G, T or P, as in 2Gi, or 2G for powers of 1000
          'kafka': {'brokers': 3, 'resources': {'cpu': true}}   | $.spec.kafka.resources.cpu  | true        | a string
          'kafka': {'brokers': 3, 'storage': {'kind': 'tape'}}  | $.spec.kafka.storage.kind   | "tape"      | one of ephemeral, persistent
          'kafka': {'brokers': 3, 'storage': {}}        | $.spec.kafka.storage.kind | missing            | one of ephemeral, persistent
          'kafka': {'brokers': 3, 'storage': 'ephemeral'} | $.spec.kafka.storage   | "ephemeral"         | an object with kind: one of ephemeral, persistent
          'kafka': {'brokers': 3, 'storage': {'kind': 'persistent'}} | $.spec.kafka.storage.size | missing  | a string
          'kafka': {'brokers': 3, 'placement': {'antiAffinity': 'some'}} | $.spec.kafka.placement.antiAffinity | "some" | one of NONE, PREFERRED, REQUIRED
          'kafka': {'brokers': 3, 'placement': {'antiAffinity': 0}}      | $.spec.kafka.placement.antiAffinity | 0      | one of NONE, PREFERRED, REQUIRED
          'kafka': {'brokers': 3}, 'namespaces': {'zookeeper': 'a', 'kafka': 'b', 'existing': 'false'} | $.spec.namespaces.existing | "false" | true or false, without quotes
          'kafka': {'brokers': 3}, 'monitoring': {'prometheus': {'retention': 30}} | $.spec.monitoring.prometheus.retention | duration: '30' | a number with the unit d, h, m, s or ms, such as 30s for seconds, or 30ms for milliseconds
          'kafka': {'brokers': 3}, 'namespaces': {'zookeeper': 'a', 'kafka': 'b', 'existing': 'yes'} | $.spec.namespaces.existing | "yes" | true or false
          'kafka': {'brokers': 3}, 'clients': [{'name': 'a', 'namespace': 'b'}, {'name': 'c'}] | $.spec.clients[1].namespace | missing | a string
          'kafka': {'brokers': 3}, 'clients': [{'name': '', 'namespace': 'b'}] | $.spec.clients[0] | service account name: '' | not blank
          'kafka': {'brokers': 3}, 'mesh': {'kind': 'osm'}  | $.spec.mesh.kind     | "osm"               | one of test-mesh; other meshes need an artifact such as "dev.slipway:slipway-mesh-istio"
          'kafka': {'brokers': 3}, 'mesh': {'name': 'a'}    | $.spec.mesh.kind     | missing             | one of test-mesh; other meshes need an artifact such as "dev.slipway:slipway-mesh-istio"
          'kafka': {'brokers': 3}, 'mesh': {'kind': 'door', 'host': 'a'} | $.spec.mesh.kind | "door"     | one of test-mesh; other meshes need an artifact such as "dev.slipway:slipway-mesh-istio"
          'kafka': {'brokers': 3}, 'mesh': {'kind': 'test-mesh', 'name': ''} | $.spec.mesh | an object   | blank
          'kafka': {'brokers': 3}, 'listeners': [{'exposure': {'kind': 'x'}}] | $.spec.listeners[0].exposure.kind | "x" | one of door; other exposures need an artifact such as "dev.slipway:slipway-exposure"
          'kafka': {'brokers': 3}, 'listeners': [{'port': '9094', 'exposure': {'kind': 'door', 'host': 'a'}}] | $.spec.listeners[0].port | "9094" | a whole number, without quotes
          """)
  void reportsPathValueAndExpectation(
      String properties, String place, String value, String expectation) {
    MalformedSpecException refused =
        catchThrowableOfType(
            MalformedSpecException.class, () -> JSON.read(document(QUORUM, properties)));

    assertThat(refused)
        .isInstanceOf(ProvisioningException.class)
        .hasMessage(place + ": " + value + " (expected: " + expectation + ")");
    assertThat(refused.place()).isEqualTo(place);
    assertThat(refused.value()).isEqualTo(value);
    assertThat(refused.expectation()).isEqualTo(expectation);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {'apiVersion': 'slipway.dev/v2', 'spec': {}, 'more': 1}   | $.apiVersion: "slipway.dev/v2" (expected: "slipway.dev/v1")
          {'apiVersion': 1, 'spec': {}}                             | $.apiVersion: 1 (expected: "slipway.dev/v1")
          {'spec': {}}                                              | $.apiVersion: missing (expected: "slipway.dev/v1")
          {'apiVersion': 'slipway.dev/v1', 'spec': {}, 'more': 1}   | $.more: unknown property (expected: apiVersion, spec)
          {'apiVersion': 'slipway.dev/v1'}                          | $.spec: missing (expected: an object: the cluster)
          {'apiVersion': 'slipway.dev/v1', 'spec': []}              | $.spec: a list (expected: an object: the cluster)
          {'apiVersion': 'slipway.dev/v1', 'spec': null}            | $.spec: null (expected: an object: the cluster)
          {'apiVersion': 'slipway.dev/v1', 'spec': {}}              | $.spec: no quorum, kafka (expected: an object with, for example, "quorum": {"kind": "zookeeper", "servers": 3}, "kafka": {"brokers": 3})
          []                                                        | $: a list (expected: an object with apiVersion and spec)
          'text'                                                    | $: "text" (expected: an object with apiVersion and spec)
          ``                                                        | $: missing (expected: an object with apiVersion and spec)
          """)
  void refusesInvalidRoot(String text, String message) {
    assertThatThrownBy(() -> JSON.read(text.replace('\'', '"')))
        .isInstanceOfSatisfying(
            MalformedSpecException.class, e -> assertThat(e.mistakes().get(0)).hasMessage(message));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {'apiVersion':                     | line 1, column 15 | Unexpected end-of-input
          {'apiVersion': hunter2}            | line 1, column 16 | an unknown token
          {'apiVersion' 'slipway.dev/v1'}    | line 1, column 15 | Unexpected character
          {'spec': {}, 'spec': {}}           | line 1, column 22 | duplicate property 'spec'
          {} {}                              | line 1, column 4  | more text after the end
          {'spec': {}} // mine               | line 1, column 14 | a comment
          {'spec': /* mine */ {}}            | line 1, column 10 | a comment
          {# mine                            | line 1, column 2  | a comment
          {'spec': NaN}                      | line 1, column 13 | Non-standard token 'NaN' (expected
          """)
  void reportsSyntaxErrorWithoutQuotingInput(String text, String place, String value) {
    MalformedSpecException refused =
        catchThrowableOfType(
            MalformedSpecException.class, () -> JSON.read(text.replace('\'', '"')));

    assertThat(refused.place()).isEqualTo(place);
    assertThat(refused)
        .hasMessageContaining(": " + value)
        .hasMessageEndingWith("(expected: one JSON document)")
        .message()
        .doesNotContainIgnoringCase("feature");
    assertThat(refused.getMessage()).doesNotContain("hunter2");
  }

  @Test
  void omitsSecretsFromStackTrace() {
    MalformedSpecException refused =
        catchThrowableOfType(
            MalformedSpecException.class,
            () ->
                JSON.read(
                    document(
                        QUORUM,
                        "'kafka': {'brokers': 3, 'settings': {'ssl.key.password': 1234.56}}")));

    StringWriter trace = new StringWriter();
    refused.printStackTrace(new PrintWriter(trace));
    assertThat(trace.toString()).doesNotContain("1234.56");
  }

  @Test
  void convertsNumbersAndBooleansToStrings() {
    assertThat(
            JSON.read(
                document(
                    "'quorum': {'kind': 'zookeeper', 'servers': 3, 'settings': {'tickTime': 3000}}",
                    "'kafka': {'brokers': 3,"
                        + " 'resources': {'memory': 2147483648, 'heap': '1.5Gi', 'cpu': 0.5},"
                        + " 'settings': {'log.retention.hours': 168,"
                        + " 'auto.create.topics.enable': false},"
                        + " 'topics': [{'name': 'a', 'settings': {'retention.ms': -1}}]}")))
        .isEqualTo(
            ClusterSpec.builder()
                .zookeeper(zookeeper -> zookeeper.servers(3).setting("tickTime", "3000"))
                .kafka(kafka ->
                    kafka
                        .brokers(3)
                        .resources(r -> r.memory("2Gi").heap("1536Mi").cpu("500m"))
                        .setting("log.retention.hours", "168")
                        .setting("auto.create.topics.enable", "false")
                        .topic("a", topic -> topic.setting("retention.ms", "-1")))
                .build());
  }

  @Test
  void normalizesTextsLikeBuilders() {
    assertThat(
            JSON.read(
                document(
                    "'name': 'orders '",
                    "'quorum': {'kind': 'zookeeper', 'servers': 3, 'settings': {'tickTime ': '1'}}",
                    "'kafka': {'brokers': 3, 'version': 'v3.9.2'}")))
        .isEqualTo(
            ClusterSpec.builder()
                .name("orders")
                .zookeeper(zookeeper -> zookeeper.servers(3).setting("tickTime", "1"))
                .kafka(kafka -> kafka.brokers(3).version("3.9.2"))
                .build());
  }

  @Test
  void refusesToWriteKindWithoutProvider() {
    SpecJson withoutKinds = SpecJson.of(Providers.providing());

    assertThatThrownBy(() -> withoutKinds.write(minimal().mesh(new TestMesh("corp")).build()))
        .isInstanceOf(MalformedSpecException.class)
        .hasMessage(
            "$.spec.mesh: 'test-mesh' of dev.slipway.core.json.Providers$TestMesh (expected: a kind"
                + " that has a SpecKind, but none was found)");
  }

  @Test
  void refusesTwoProvidersOfOneKind() {
    ClassLoader loader = Providers.providing(TestMeshKind.class, DuplicateKind.class);

    assertThatThrownBy(() -> SpecJson.of(loader))
        .isInstanceOf(IllegalStateException.class)
        .hasMessage(
            ("Two plug-ins provide the kind 'test-mesh': %s and %s.\n  fix: remove one"
                    + " of the plug-ins from the class path")
                .formatted(TestMeshKind.class.getName(), DuplicateKind.class.getName()));
  }

  @Test
  void refusesProviderOfUnsupportedType() {
    ClassLoader loader = Providers.providing(UnsupportedKind.class);

    assertThatThrownBy(() -> SpecJson.of(loader))
        .isInstanceOf(IllegalStateException.class)
        .hasMessage(
            "kind 'strange' of %s: java.lang.String (expected: a MeshSpec or an ExposureSpec)"
                .formatted(UnsupportedKind.class.getName()));
  }
}
