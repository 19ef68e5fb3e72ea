package dev.slipway.it.json;

import static dev.slipway.it.json.SpecDocuments.JSON;
import static dev.slipway.it.json.SpecDocuments.tree;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.slipway.core.json.MalformedSpecException;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.kubernetes.KubernetesResources;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the errors of documents against all stored specifications and the planner's sources. */
class DocumentErrorsTest {
  @Test
  void findsExactlyThePlantedMistakes() throws IOException {
    Random random = new Random(118);
    for (String document : SpecDocuments.all()) {
      ObjectNode root = tree(document);
      Map<String, ObjectNode> objects = new TreeMap<>();
      addObjects("$.spec", root.path("spec"), objects);
      List<String> places = new ArrayList<>(objects.keySet());
      Collections.shuffle(places, random);
      List<String> planted = places.subList(0, Math.min(places.size(), 2 + random.nextInt(5)));
      // Neither a property nor a setting can have this value.
      planted.forEach(place -> Objects.requireNonNull(objects.get(place)).putArray("planted"));

      assertThat(
              catchThrowableOfType(
                      MalformedSpecException.class, () -> JSON.read(root.toPrettyString()))
                  .mistakes())
          .as(document)
          .extracting(MalformedSpecException::place)
          .containsExactlyInAnyOrderElementsOf(
              planted.stream().map(place -> place + ".planted").toList());
    }
  }

  private static void addObjects(String place, JsonNode node, Map<String, ObjectNode> objects) {
    if (node instanceof ObjectNode object) {
      objects.put(place, object);
      object.properties().stream()
          .filter(property -> property.getKey().matches("[a-zA-Z]+"))
          .forEach(property ->
              addObjects(place + "." + property.getKey(), property.getValue(), objects));
    }
    for (int i = 0; node.isArray() && i < node.size(); i++) {
      addObjects(place + "[" + i + "]", node.get(i), objects);
    }
  }

  @Test
  void findsNoProblemThatOnlyTheMissingClusterCauses() throws IOException {
    for (String document : SpecDocuments.all()) {
      assertThat(KubernetesResources.problems(JSON.read(document)))
          .as(document)
          .extracting(Problem::code)
          .doesNotContain(ProblemCode.NODE_ADDRESS_UNKNOWN, ProblemCode.NODES_TOO_FEW);
    }
  }
}
