package dev.slipway.it.arch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Finds code that works with the libraries of this build, but not with those of every user. */
class UserLibrariesTest {
  private static final List<Codebase.Source> SOURCES = Codebase.sources().toList();

  @Test
  void passesNoTypeOfJacksonToFabric8() {
    assertThat(
            classesWith(
                "(convertValue|unmarshal)\\([^;]*(Node\\.class|TypeReference)|Serialization\\.(json|yaml)Mapper"))
        .as("fabric8 8 has Jackson 3; use JsonTrees")
        .isEmpty();
  }

  @Test
  void passesNoObjectOfFabric8ToJackson() {
    assertThat(
            classesWith("valueToTree\\(|import com\\.fasterxml\\.jackson\\.databind\\.annotation"))
        .as("fabric8 8 has the annotations of Jackson 3; use JsonTrees")
        .doesNotContainAnyElementsOf(classesWith("import io\\.fabric8"));
  }

  @Test
  void namesOnlyClassesOfThisJvmInConstants() {
    assertThat(classesWith("(?<!=)\"org[./]apache[./](kafka|zookeeper)[./]"))
        // The node host is a nested jar, which no build relocates.
        .filteredOn(name -> !name.startsWith("dev.slipway.node."))
        .map(name -> name.substring(name.lastIndexOf('.') + 1))
        .as("a shaded jar relocates such constants; use ClassNames for other processes")
        .containsOnly(
            "ClassNames",
            "ClientPreload",
            "Credentials",
            "DefaultKafkaVersion",
            "Features",
            "InjectionPoint",
            "RelocatedClasses",
            "SaslUsers",
            "Subscriber");
  }

  private static List<String> classesWith(String regex) {
    Pattern pattern = Pattern.compile(regex);
    return SOURCES.stream()
        .filter(source -> pattern.matcher(source.text()).find())
        .map(Codebase.Source::className)
        .toList();
  }
}
