package dev.slipway.core.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class SpecYamlTest {
  private static final SpecJson JSON =
      SpecJson.of(Providers.providing(Providers.TestMeshKind.class));

  /** The first five lines of a document. */
  private static final String START =
      """
      apiVersion: slipway.dev/v1
      spec:
        quorum: {kind: combined-kraft}
        kafka:
          brokers: 3
      """;

  private static final String TOPICS =
      START
          + """
              topics: # of the shop
              - &large
                name: orders
                partitions: 12
                settings: &compact
                  cleanup.policy: compact
              - name: "returns"
                <<: [{partitions: 2}, *large]
              - <<: *large
                name: 'stock'
                settings: {<<: *compact, retention.ms: -1}
            annotations:
              note: |
                two # 🙂
                lines
          """;

  private static MalformedSpecException refusal(String text) {
    return catchThrowableOfType(MalformedSpecException.class, () -> JSON.read(text));
  }

  static Stream<String> savedForms() {
    return Stream.of(
        TOPICS,
        "\uFEFF" + TOPICS.replace("\n", "\r\n"),
        "# mine\n---\n" + TOPICS + "---\n# the end\n",
        "%YAML 1.1\n---\n" + TOPICS + "...\n",
        "---\n---\n" + TOPICS,
        "\n" + TOPICS.indent(4),
        TOPICS.replace("apiVersion", "\"apiVersion\""),
        TOPICS.replace(": ", ":\t"),
        TOPICS.replace("12", "!!int 12\t# enough"),
        "$schema: cluster-spec.schema.json\n" + TOPICS);
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("savedForms")
  void readsCommentsAnchorsAndMergeKeys(String text) {
    assertThat(JSON.read(text))
        .isEqualTo(
            ClusterSpec.builder()
                .quorum(new CombinedKraft())
                .kafka(kafka ->
                    kafka
                        .brokers(3)
                        .topic("orders", t -> t.partitions(12).setting("cleanup.policy", "compact"))
                        .topic("returns", t -> t.partitions(2).setting("cleanup.policy", "compact"))
                        .topic(
                            "stock",
                            t ->
                                t.partitions(12)
                                    .setting("cleanup.policy", "compact")
                                    .setting("retention.ms", "-1")))
                .annotation("note", "two # 🙂\nlines\n")
                .build());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "3.10",
        "4.0",
        "0.50",
        "0.00000010",
        "-0",
        "-0.0",
        "007",
        "0x1F",
        "1e3",
        "1_000",
        "+1",
        "12",
        "9223372036854775807",
        "123456789012345678901234567890",
        "y",
        "2027-01-01",
        "12:30",
        ".inf"
      })
  void keepsUnquotedTextsAsTyped(String text) {
    ClusterSpec spec =
        JSON.read(
            START
                + """
                    version: @
                    settings:
                      a: @
                    pod:
                      imagePullSecrets:
                        - @
                  labels:
                    @: @
                  mesh:
                    name: @
                    kind: test-mesh
                """
                    .replace("@", text));

    assertThat(spec.kafka().version()).isEqualTo(text);
    assertThat(spec.kafka().settings()).containsEntry("a", text);
    assertThat(spec.kafka().pod().imagePullSecrets()).containsExactly(text);
    assertThat(spec.labels()).containsEntry(text, text);
    assertThat(spec.mesh()).contains(new Providers.TestMesh(text));
  }

  @ParameterizedTest
  @ValueSource(strings = {"false", "true", "no", "On", "FALSE"})
  void readsBooleanAsTextOnlyInMapsOrQuotes(String word) {
    String text = START + "    settings: {a: @}\n    topics: [{name: '@'}]\n  labels: {@: @}\n";

    ClusterSpec spec = JSON.read(text.replace("@", word));

    assertThat(spec.kafka().settings()).containsEntry("a", word);
    assertThat(spec.kafka().topics().get(0).name()).isEqualTo(word);
    assertThat(spec.labels()).containsEntry(word, word);
    assertThat(refusal(text.replace("'", "").replace("@", word)))
        .hasMessage(
            "line 7, $.spec.kafka.topics[0].name: The value must be a text, but %s is a boolean.\n"
                + "      fix: put the value in quotes",
            word);
  }

  @Test
  void reportsEachBooleanWithItsFix() {
    String text =
        START
            + """
                rackLabel: off
              mesh: {name: no, kind: test-mesh}
              security:
                listeners: [{name: client, plaintext: false}]
            """;

    assertThat(refusal(text).mistakes())
        .extracting(
            mistake -> String.valueOf(mistake.getMessage()).replaceFirst("(?s):.*fix:", ":"))
        .containsExactly(
            "line 6, $.spec.kafka.rackLabel: remove the property to keep its default, or set a text; the text off needs quotes",
            "line 7, $.spec.mesh.name: put the value in quotes",
            "line 9, $.spec.security.listeners[0].plaintext: remove the property to use TLS; if the listener already runs without TLS, give a reason to keep it so");
  }

  @ParameterizedTest
  @CsvSource({
    "existing: true, true",
    "existing: True, true",
    "existing: on, true",
    "existing: no, false",
    "'', false"
  })
  void readsBooleans(String property, boolean expected) {
    assertThat(
            JSON.read(START + "  namespaces: {zookeeper: a, kafka: b, " + property + "}")
                .namespaces()
                .existing())
        .isEqualTo(expected);
  }

  @Test
  void leavesJsonStrict() {
    String json = JSON.write(JSON.read(START + "    version: 3.10"));

    assertThat(refusal(json.replace("\"3.10\"", "3.10")))
        .hasMessageEndingWith("(expected: a string)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          versoin    | "3"
          clientPort | "9092"
          clientPort | 3.5
          clientPort | 99999999999
          pinVersion | "true"
          pinVersion | 1
          pinVersion | []
          image      | null
          image      | {}
          storage    | {"kind": "tape"}
          storage    | {"kind": "persistent"}
          resources  | {"heap": "2GB"}
          settings   | {"a.b": []}
          topics     | [{"name": "a"}, {"name": "b", "partitions": 0}]
          """)
  void reportsSameErrorAndLineAsJson(String name, String value) {
    String json =
        """
        {"apiVersion": "slipway.dev/v1",
         "spec": {
           "quorum": {"kind": "combined-kraft"},
           "kafka": {
             "brokers": 3,
             "%s": %s},
           "name": "orders"}}
        """
            .formatted(name, value);

    assertThat(refusal(START + "    " + name + ": " + value + "\n  name: orders"))
        .hasMessage(refusal(json).getMessage())
        .hasMessageStartingWith("line 6, $.spec.kafka." + name);
  }

  @Test
  void findsLineAmongManyTopics() {
    String topics =
        IntStream.range(0, 2_000)
            .mapToObj(i -> "    - name: t" + i + "\n      replicas: " + (i == 1_234 ? "two" : "2"))
            .collect(Collectors.joining("\n"));

    assertThat(refusal(START + "    topics:\n" + topics))
        .hasMessage(
            "line 2476, $.spec.kafka.topics[1234].replicas: \"two\" (expected: a whole number)")
        .extracting(MalformedSpecException::place)
        .isEqualTo("$.spec.kafka.topics[1234].replicas");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          brokers: 4                          | line 6, column 5: duplicate property 'brokers'
          <<: {}¶    <<: {}                   | line 7, column 5: duplicate property '<<' (expected: one merge key
          <<: hunter2                         | line 6, column 5: a merge key without an object
          ¶---¶spec: hunter2                  | line 8, column 1: a second document
          pod:¶→labels: hunter2               | line 7, column 1: a tab
          image: *hunter2                     | line 6, column 12: an unknown alias
          pod: &a {labels: *a}                | line 6, column 22: an unknown alias
          image: !hunter2                     | line 6, column 12: an unknown tag
          pod: !!java.io.File [hunter2]       | line 6, column 10: an unknown tag
          image: !hunter2!a b                 | line 6, column 12: unexpected text
          image: @hunter2                     | line 6, column 12: unexpected text (expected: YAML; a text that begins
          image: {{ hunter2 }}                | line 6: an action of a template
          image: {[hunter2]: a}               | line 6, column 13: a list or an object as the name of a property
          image: "hunter2¶    version: 4      | line 6, column 12: an unterminated string
          image: "a\\hunter2"                 | line 6, column 15: an unknown escape sequence
          image: a: hunter2                   | line 6, column 13: an unexpected colon
          image:hunter2¶    version: 4        | line 6, column 5: a name without a value
          image: hunter2␛                     | line 6, column 19: the character U+001B
          ¶   image: hunter2                  | line 7, column 4: unexpected text (expected: an entry that is indented
          topics: [{name: hunter2]            | line 6, column 28: unexpected text (expected: a comma
          settings: {a.password:hunter2}      | line 6, column 16: a name without a value
          settings:¶      a.password=hunter2  | line 6, $.spec.kafka.settings: (hidden) (expected: an object
          settings:                           | line 6, $.spec.kafka.settings: null (expected: a value; leave
          clientPort: 0777                    | line 6, $.spec.kafka.clientPort: "0777" (expected: a whole number, without leading zeros)
          """)
  void explainsMistakeWithoutSecret(String lines, String message) {
    MalformedSpecException refused =
        refusal(
            START + "    " + lines.replace('¶', '\n').replace('→', '\t').replace('␛', (char) 27));

    assertThat(refused).hasMessageStartingWith(message);
    StringWriter trace = new StringWriter();
    refused.printStackTrace(new PrintWriter(trace));
    assertThat(trace.toString()).doesNotContain("hunter2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "# nothing\n",
        "---",
        "key=hunter2\nb=c",
        "- hunter2",
        "%YAML 2.0\n---\na: b",
        "a: \"\\UFFFFFFFF\"",
        "a: \"\\U00FFFFFF\"",
        "a: \"\\x"
      })
  void refusesOtherFiles(String text) {
    assertThatThrownBy(() -> JSON.read(text))
        .isInstanceOf(MalformedSpecException.class)
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void countsAliasesTowardsLimits() {
    assertThat(refusal(chain("a", 40, "[@, @]")))
        .hasMessageContaining("at most 1500000 names, values and brackets");
    assertThat(refusal(chain("a".repeat(100_000), 10, "[@, @]")))
        .hasMessageContaining("at most 20000000 characters");
    assertThat(refusal(chain("a", 20, "[".repeat(100) + "@" + "]".repeat(100))))
        .hasMessageContaining("at most 1000 levels");
  }

  /** Returns properties of which each has the previous one in the place of {@code @}. */
  private static String chain(String first, int length, String value) {
    return IntStream.rangeClosed(1, length)
        .mapToObj(i -> "a" + i + ": &a" + i + " " + value.replace("@", "*a" + (i - 1)))
        .collect(Collectors.joining("\n", "a0: &a0 " + first + "\n", ""));
  }

  @Test
  void limitsLevelsAndLength() {
    String nested = "{\"a\": ".repeat(5_000);

    assertThat(refusal("---\n" + nested))
        .hasMessage(refusal(nested).getMessage())
        .hasMessageContaining("at most 1000 levels");
    assertThat(refusal("#".repeat(20_000_001))).hasMessageContaining("at most 20000000 characters");
  }

  @Test
  void limitsLevelsOnSmallStack() throws Exception {
    FutureTask<MalformedSpecException> reading =
        new FutureTask<>(() -> refusal("---\n" + "{a: ".repeat(5_000)));

    new Thread(null, reading, "small stack", 256 << 10).start();

    assertThat(reading.get()).hasMessageContaining("at most 1000 levels");
  }

  @Test
  void readsOrRefusesMistypedDocuments() {
    Random random = new Random(75);
    String keys = " \t\n\r:-#&*!|>'\"%@{}[],?\\0x<";
    int refused = 0;
    for (int i = 0; i < 1_000; i++) {
      int index = random.nextInt(TOPICS.length());
      String text =
          new StringBuilder(TOPICS)
              .replace(
                  index,
                  index + random.nextInt(3),
                  String.valueOf(keys.charAt(random.nextInt(keys.length()))))
              .toString();
      try {
        ClusterSpec spec = JSON.read(text);
        assertThat(JSON.read(JSON.write(spec))).as(text).isEqualTo(spec);
      } catch (MalformedSpecException e) {
        assertThat(e.mistakes())
            .as(text)
            .extracting(Exception::getMessage)
            .allMatch(one -> one.matches("(line \\d+, |\\$\\.apiVersion|\\$\\.spec: missing).*"));
        refused++;
      }
    }
    assertThat(refused).isBetween(500, 950);
  }

  @Test
  void findsPlugInsOfContextClassLoaderForOtherMappers() {
    ClusterSpec spec = JSON.read(START + "  mesh: {kind: test-mesh, name: corp}");
    JsonMapper mapper = new JsonMapper();
    assertThatThrownBy(() -> mapper.valueToTree(spec))
        .hasMessageContaining("a kind that has a SpecKind");

    ClassLoader before = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(Providers.providing(Providers.TestMeshKind.class));
    try {
      assertThat(mapper.convertValue(mapper.valueToTree(spec), ClusterSpec.class)).isEqualTo(spec);
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }
}
