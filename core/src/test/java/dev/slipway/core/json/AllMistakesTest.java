package dev.slipway.core.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.slipway.core.model.NamespacesSpec;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that one call reports all mistakes of a document, and nothing that follows from them. */
class AllMistakesTest {
  private static final SpecJson JSON = SpecJson.create();
  private static final String START =
      """
      apiVersion: slipway.dev/v1
      spec:
        quorum: {kind: combined-kraft}
      """;

  private static MalformedSpecException failure(String document) {
    return catchThrowableOfType(MalformedSpecException.class, () -> JSON.read(document));
  }

  private static List<String> places(String document) {
    return failure(document).mistakes().stream()
        .map(mistake -> mistake.line().orElseThrow() + " " + mistake.place())
        .toList();
  }

  @Test
  void reportsEachMistakeWithItsLine() {
    String document =
        START
            + """
              kafka:
                brokers: three
                clientPort: 99999
                storage: {kind: persistent, size: 2TB}
                topics:
                  - a text
                  - partitions: 3
                  - name: payments
                    retention: 7d
                    replicas:
              namespaces: {kafak: shop}
            metadata: {}
            """;

    assertThat(places(document))
        .containsExactlyInAnyOrder(
            "5 $.spec.kafka.brokers",
            "6 $.spec.kafka.clientPort",
            "7 $.spec.kafka.storage.size",
            "9 $.spec.kafka.topics[0]",
            "10 $.spec.kafka.topics[1]",
            "12 $.spec.kafka.topics[2].retention",
            "13 $.spec.kafka.topics[2].replicas",
            "14 $.spec.namespaces.kafak",
            "15 $.metadata");
    assertThat(failure(document))
        .hasMessageStartingWith(
            "The document has 9 mistakes:\n  - line 5, $.spec.kafka.brokers: \"three\"");
  }

  @Test
  void namesPropertiesForNamesOfDslAndSearchesBelowThem() {
    String document =
        """
        apiVersion: slipway.dev/v1
        spec:
          kraft: {controllers: 3, storage: 20Gi}
          kafka: {brokers: 3, zonesAsRacks: true}
          monitoring: {prometheus: {alertAfter: PT5M}}
          secured:
            users: [{name: checkout, produce: [payments], write: [audit]}]
        """;

    assertThat(failure(document).mistakes())
        .extracting(
            mistake -> mistake.place() + " " + mistake.expectation().split(", in place of ", -1)[0])
        .containsExactlyInAnyOrder(
            "$.spec.kraft quorum: {kind: kraft, controllers: …}",
            "$.spec.kraft.storage an object with kind: one of ephemeral, persistent",
            "$.spec.kafka.zonesAsRacks rackLabel: topology.kubernetes.io/zone",
            "$.spec.monitoring.prometheus.alertAfter patience",
            "$.spec.secured security",
            "$.spec.secured.users[0].produce produces",
            "$.spec.secured.users[0].write acls: [{resource: TOPIC, name: …, allows: [WRITE]}]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          topics: [{name: a, replicas: three, partitions: 0}]                  | topics[0].replicas topics[0]
          topics: [{name: a, replicas: 0, partitions: 0}]                      | topics[0] topics[0]
          topics: [{name: a, partitions: "0"}]                                 | topics[0].partitions topics[0]
          topcs: [{name: a, partition: x}]                                     | topcs topcs[0].partition topcs[0].partition
          topics: [{nme: a}]                                                   | topics[0].nme
          storage: {kind: Persistent, size: 5GB}                               | storage.kind storage.size
          storage: {type: persistent, size: 5GB}                               | storage.kind storage.type storage.size
          storage: {kind: local, path: /data}                                  | storage.kind
          placement: {spread: {topologyKey: zone, minDomain: 3, maxSkew: 1}}   | placement.spread.minDomain placement.spread.maxSkew
          placement: {spread: {topologyKey: "", minDomains: 0}}                | placement.spread placement.spread
          placement: {nodeAffinity: [{key: a, operator: In, values: []}]}      | placement.nodeAffinity[0].operator placement.nodeAffinity[0]
          placement: {nodeAffinity: [{key: a, operator: Gt}]}                  | placement.nodeAffinity[0].operator
          pod: {mounts: [{kind: Secret, sourc: a, path: [a]}]}                 | pod.mounts[0].kind pod.mounts[0].sourc pod.mounts[0].path
          pod: {mounts: [{path: /a}]}                                          | pod.mounts[0].kind pod.mounts[0].source
          """)
  void findsMistakesBehindOthers(String property, String places) {
    assertThat(failure(START + "  kafka: {brokers: 3, " + property + "}\n").mistakes())
        .extracting(mistake -> mistake.place().replace("$.spec.kafka.", ""))
        .containsExactlyInAnyOrder(places.split(" ", -1));
  }

  @Test
  void searchesBehindWrongVersionUnlessItIsLaterOne() {
    String rest = "spec:\n  quorum: {kind: KRaft, controlers: 0}\n  kafka: {brokers: 3}\n";

    assertThat(places("apiVersion: v1\n" + rest))
        .containsExactly(
            "1 $.apiVersion",
            "3 $.spec.quorum.kind",
            "3 $.spec.quorum.controlers",
            "3 $.spec.quorum.controlers");
    assertThat(places("apiVersion: slipway.dev/v2\n" + rest)).containsExactly("1 $.apiVersion");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          key: a, operator: Equal, value: b, effect: NoSchedule | remove operator
          key: a, operator: Exists                              | remove operator
          key: a, operator: Exists, value: b                    | remove operator and value
          key: a, operator: Equal                               | remove operator, and add value: ""
          operator: Exists                                      | remove operator, and add a toleration with its key for each taint
          """)
  void namesFormOfTolerationOfPod(String toleration, String fix) {
    assertThat(
            failure(
                    START
                        + "  kafka: {brokers: 3, placement: {tolerations: [{"
                        + toleration
                        + "}]}}\n")
                .mistakes()
                .get(0))
        .hasMessageContaining(
            "tolerations[0].operator: A toleration has only key, value and effect")
        .hasMessageEndingWith("fix: " + fix);
  }

  @Test
  void reportsMistakesOfJson() {
    assertThat(
            places(
                """
                {"apiVersion": "slipway.dev/v1", "spec": {
                  "first": 1,
                  "kafka": {"brokers": "3"}}}
                """))
        .containsExactly("1 $.spec", "2 $.spec.first", "3 $.spec.kafka.brokers");
  }

  @Test
  void masksSecretsInEachMistake() {
    assertThat(
            failure(
                START
                    + "  first: 1\n  kafka: {brokers: 1, pod: {environment: hunter2}, sasl: {passwords: hunter2}}\n"))
        .hasMessageContaining("3 mistakes")
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void endsAfterHundredMistakes() {
    MalformedSpecException failure =
        failure(
            START
                + "  kafka:\n    brokers: 3\n    topics:\n"
                + "      - {name: orders, partition: 3}\n".repeat(2_000));

    assertThat(failure.mistakes()).hasSize(100);
    assertThat(failure).hasMessageStartingWith("The document has at least 100 mistakes");
  }

  @Test
  void namesNoBreakSpace() {
    assertThat(failure("apiVersion:\u00A0slipway.dev/v1\nspec:\n  name: orders\n"))
        .hasMessage("line 1, column 12: a no-break space, U+00A0 (expected: a space)");
  }

  @Test
  void needsNoNamespaceForZooKeeper() {
    assertThat(
            JSON.read(START + "  kafka: {brokers: 3}\n  namespaces: {kafka: shop, existing: true}")
                .namespaces())
        .isEqualTo(NamespacesSpec.existing("shop", "shop"));
  }
}
