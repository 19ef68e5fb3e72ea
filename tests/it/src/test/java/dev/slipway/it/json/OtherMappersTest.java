package dev.slipway.it.json;

import static dev.slipway.it.json.SpecDocuments.FABRIC8;
import static dev.slipway.it.json.SpecDocuments.JSON;
import static dev.slipway.it.json.SpecDocuments.tree;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.verify.existing.Twin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class OtherMappersTest {
  record Request(String team, ClusterSpec cluster) {}

  interface Conversion<A, B> {
    B apply(A value) throws IOException;
  }

  record Mapper(
      String name, Conversion<Request, String> writer, Conversion<String, Request> reader) {
    @Override
    public String toString() {
      return name;
    }
  }

  static Stream<Mapper> mappers() {
    JsonInclude.Value nonEmpty =
        JsonInclude.Value.construct(JsonInclude.Include.NON_EMPTY, JsonInclude.Include.NON_EMPTY);
    return Stream.of(
        new Mapper("fabric8", FABRIC8::asJson, text -> FABRIC8.unmarshal(text, Request.class)),
        new Mapper(
            "fabric8 with YAML", FABRIC8::asYaml, text -> FABRIC8.unmarshal(text, Request.class)),
        jackson2("Jackson 2", new JsonMapper()),
        jackson2(
            "configured Jackson 2",
            JsonMapper.builder()
                .defaultPropertyInclusion(nonEmpty)
                .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .build()),
        jackson3("Jackson 3", new tools.jackson.databind.ObjectMapper()),
        jackson3(
            "configured Jackson 3",
            tools.jackson.databind.json.JsonMapper.builder()
                .changeDefaultPropertyInclusion(any -> nonEmpty)
                .build()));
  }

  private static Mapper jackson2(String name, JsonMapper mapper) {
    return new Mapper(
        name, mapper::writeValueAsString, text -> mapper.readValue(text, Request.class));
  }

  private static Mapper jackson3(String name, tools.jackson.databind.ObjectMapper mapper) {
    return new Mapper(
        name, mapper::writeValueAsString, text -> mapper.readValue(text, Request.class));
  }

  @ParameterizedTest
  @MethodSource("mappers")
  void writesAndReadsFormatOfSpecJson(Mapper mapper) throws IOException {
    for (String document : SpecDocuments.all()) {
      Request request = new Request("shop", JSON.read(document));

      String text = mapper.writer.apply(request);

      assertThat(tree(text).path("cluster"))
          .isEqualTo(tree(JSON.write(request.cluster)).path("spec"));
      assertThat(mapper.reader.apply(text)).isEqualTo(request);
    }
  }

  @ParameterizedTest
  @MethodSource("mappers")
  void failsWithErrorOfSpecJson(Mapper mapper) {
    assertThatThrownBy(() -> mapper.reader.apply("{\"cluster\": {\"kafka\": {\"brokres\": 3}}}"))
        .hasStackTraceContaining("MalformedSpecException: The document has 2 mistakes:")
        .hasStackTraceContaining("$.spec.kafka.brokres: unknown property");
  }

  @Test
  void readsYamlOfEachSpecification() throws IOException {
    for (String document : SpecDocuments.all()) {
      String yaml = FABRIC8.asYaml(tree(document));
      String unquoted = yaml.replaceAll("(?m)(?<=[:-] )\"([\\w./-]+)\"$", "$1");

      assertThat(JSON.read(yaml)).isEqualTo(JSON.read(unquoted)).isEqualTo(JSON.read(document));
    }
  }

  @Test
  void readsTwinFromYamlFile(@TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("orders.yaml"),
            SpecDocuments.inManual("specification-yaml.md", "yaml", SpecJson.API_VERSION));

    assertThat(Twin.of(file).spec().kafka().topics())
        .map(TopicSpec::name)
        .containsExactly("payments");
  }
}
