package dev.slipway.core.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.planning.Planner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests files as pipelines, templates and shells write them. */
class PipelineFilesTest {
  private static final SpecJson JSON = SpecJson.create();
  private static final String START =
      "apiVersion: slipway.dev/v1\nspec:\n  quorum: {kind: combined-kraft}\n  kafka:\n    brokers: 3\n";
  private static final String POOL = "apiVersion: kafka.strimzi.io/v1\nkind: KafkaNodePool\n";

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void readsEncodingWithAndWithoutByteOrderMark(String encoding, @TempDir Path folder)
      throws IOException {
    String yaml = START + "  annotations: {note: für}\n";
    for (String text : List.of(yaml, JSON.write(JSON.read(yaml)))) {
      for (String mark : List.of("", "\uFEFF")) {
        Path file =
            Files.writeString(
                folder.resolve("cluster"),
                mark + text.replace("\n", "\r\n"),
                Charset.forName(encoding));

        assertThat(JSON.read(file)).isEqualTo(JSON.read(yaml));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n", "\r"})
  void namesLineOfByteInAnotherEncoding(String end, @TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("cluster.yaml"),
            START.replace("\n", end) + "# für",
            StandardCharsets.ISO_8859_1);

    assertThatThrownBy(() -> JSON.read(file))
        .isInstanceOf(UncheckedIOException.class)
        .hasMessageStartingWith(file + ", line 6: ")
        .hasMessageEndingWith("save the file as UTF-8");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        POOL,
        POOL + "---\n" + POOL,
        "kind: Namespace\n---\na: b\n---\n" + POOL,
        "kind: List\nitems: [{apiVersion: kafka.strimzi.io/v1}]"
      })
  void namesResourcesOfStrimzi(String text) {
    assertThatThrownBy(() -> JSON.read(text)).hasMessageContaining("StrimziResources.read");
  }

  @Test
  void namesTemplateOnlyIfItIsTheCause() {
    assertThatThrownBy(() -> JSON.read("{{- if .Values.on }}\n" + START + "{{- end }}\n"))
        .hasMessageStartingWith("line 1: an action of a template");
    assertThatThrownBy(() ->
            JSON.read(START + "    {{- if .Values.v }}\n    version: 3.9.2\n    {{- end }}\n"))
        .hasMessageStartingWith("line 6: an action of a template");

    String withText = START + "  annotations:\n    alert: |\n      {{ .Labels }}\n";
    assertThat(JSON.read(withText).annotations()).containsEntry("alert", "{{ .Labels }}\n");
    assertThatThrownBy(() -> JSON.read(withText + "  name: 'a\n"))
        .hasMessageContaining("an unterminated string");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          resources: {memory: ${MEMORY}}                 ; an unfilled placeholder
          settings: {num.io.threads: ${env:THREADS}}     ; an unfilled placeholder
          version: {{ .Values.version }}                 ; an action of a template
          settings: {{- include "a" . | nindent 6 }}     ; an action of a template
          image: "{{ include "a" . }}"                   ; an action of a template
          """)
  void namesValueOfTemplateThatIsTheCause(String line, String mistake) {
    String harmless = "    # ${A}, {{ b }} and ${C}\n";

    assertThatThrownBy(() -> JSON.read(START + harmless + "    " + line + "\n" + harmless))
        .hasMessageStartingWith("line 7: " + mistake);
  }

  @Test
  void namesValueOfTemplateInJson() {
    assertThatThrownBy(() -> JSON.read("{\"a\": \"${A}\",\n\"b\": ${B}}"))
        .hasMessageStartingWith("line 2: an unfilled placeholder");
    assertThatThrownBy(() -> JSON.read("{\"a\": \"${A}\",\n\"b\": {{ .Values.b }}}"))
        .hasMessageStartingWith("line 2: an action of a template");
    assertThatThrownBy(() -> JSON.read("{\"a\": \"${A}\", \"b\": b}"))
        .hasMessageContaining("an unknown token");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1.5GB | as in 1.5Gi, or 1.5G for powers of 1000)
          64 kb | as in 64Ki, or 64k for powers of 1000)
          1.5g  | as in 1.5Gi)
          """)
  void advisesSizeOfSameAmount(String written, String advice) {
    assertThatThrownBy(() -> JSON.read(START + "    resources: {heap: " + written + "}"))
        .hasMessageEndingWith(advice);
  }

  @Test
  void namesCommaInBraces() {
    assertThatThrownBy(() ->
            JSON.read(
                START + "    topics: [{name: a, settings: {cleanup.policy: compact,delete}}]"))
        .hasMessageContaining("quotes around a value with a comma")
        .hasMessageNotContaining("leave the property out");
    assertThatThrownBy(() -> JSON.read(START + "    topics: [{name: a, partitions: }]"))
        .hasMessageContaining("leave the property out");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          6M      | 6m for minutes, or 186d for months of 31 days
          P1M     | 1m for minutes, or 31d for months of 31 days
          P2W     | such as 14d)
          2w      | such as 14d)
          1y      | 365d
          60      | 60s for seconds, or 60ms for milliseconds
          7 days  | such as 7d)
          10min   | such as 10m)
          1.5h    | 1h30m
          500ms   | at least one second
          """)
  void advisesDurationOfSameLength(String written, String advice) {
    assertThatThrownBy(
            () -> JSON.read(START + "  monitoring: {prometheus: {retention: " + written + "}}"))
        .hasMessageContaining(advice);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {kind: zookeeper, servers: 0}                                  | $.spec.quorum.servers: 0
          {kind: kraft, controllers: 0}                                  | $.spec.quorum.controllers: 0
          """)
  void namesPropertyAsDocumentSpellsIt(String quorum, String place) {
    assertThatThrownBy(() -> JSON.read(START.replace("{kind: combined-kraft}", quorum)))
        .hasMessageStartingWith("line 3, " + place);
  }

  @Test
  void namesPropertyOfDocumentInErrorOfPlan() {
    ClusterSpec spec =
        JSON.read(
            START.replace(
                "combined-kraft", "existing-zookeeper, connect: 'zk:2181', chroot: kafka/"));

    assertThatThrownBy(() -> Planner.plan(spec, KubernetesFacts.builder().build()))
        .hasMessageEndingWith("zookeeper.chroot is quorum.chroot.");
  }

  @Test
  void readsAnchorsOfExtensions() {
    String text =
        "x-defaults: &short {retention.ms: 5, unused: ''}\nx-none:\n"
            + START
            + "    topics: [{name: a, settings: *short}]";

    assertThat(JSON.read(text).kafka().topics().get(0).settings())
        .isEqualTo(Map.of("retention.ms", "5", "unused", ""));
  }
}
