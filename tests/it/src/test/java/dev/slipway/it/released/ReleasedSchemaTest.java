package dev.slipway.it.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.slipway.core.json.SpecJson;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that the JSON Schema accepts the documents that the released ones accept. */
class ReleasedSchemaTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String SAMPLE =
      """
      {'required': ['name'], 'additionalProperties': false,
       'properties': {
         'name': {'type': 'string'}, 'gone': {'type': 'string'},
         'port': {'type': ['integer', 'string'], 'minimum': 1, 'maximum': 9},
         'modes': {'items': {'enum': ['A', 'B']}}},
       'allOf': [{'if': {'const': 'a'}, 'then': {'$ref': 'A'}}]}
      """;

  @ParameterizedTest
  @EnumSource(names = {"FIFTH", "SIXTH", "SEVENTH"})
  void addsNoRestriction(Release release) throws IOException {
    JsonNode released = JSON.readTree(release.resolve("cluster-spec.schema.json").toFile());

    assertThat(released.path("definitions")).hasSizeGreaterThan(40);
    assertThat(SchemaRestrictions.between(released, JSON.readTree(SpecJson.schema())))
        .as("places at which the schema refuses documents that a release accepts")
        .isEmpty();
  }

  @Test
  void findsRestrictions() throws IOException {
    String present =
        """
        {'required': ['name', 'port'], 'additionalProperties': false,
         'properties': {
           'name': {'type': 'string', 'pattern': 'a'},
           'port': {'type': 'integer', 'minimum': 2, 'maximum': 8},
           'modes': {'items': {'enum': ['A']}}},
         'if': {'required': ['port']}, 'then': {'required': ['modes']},
         'allOf': []}
        """;

    assertThat(SchemaRestrictions.between(schema(SAMPLE), schema(present)))
        .containsExactlyInAnyOrder(
            "#/required",
            "#/if",
            "#/then",
            "#/properties/name/pattern",
            "#/properties/gone",
            "#/properties/port/type",
            "#/properties/port/minimum",
            "#/properties/port/maximum",
            "#/properties/modes/items/enum",
            "#/allOf/a");
  }

  @Test
  void ignoresExtensions() throws IOException {
    String present =
        """
        {'additionalProperties': false, 'description': 'A sample.',
         'if': {'required': ['port']}, 'then': {'required': ['name']},
         'properties': {
           'name': {'type': ['string', 'integer']}, 'gone': {'type': 'string'}, 'added': {},
           'port': {'type': ['integer', 'string'], 'minimum': 0},
           'modes': {'items': {'enum': ['A', 'B', 'C']}}},
         'allOf': [
           {'if': {'const': 'b'}, 'then': {'$ref': 'B'}},
           {'if': {'const': 'a'}, 'then': {'$ref': 'A'}}]}
        """;

    assertThat(SchemaRestrictions.between(schema(SAMPLE), schema(present))).isEmpty();
  }

  private static JsonNode schema(String text) throws IOException {
    return JSON.readTree(text.replace('\'', '"'));
  }
}
