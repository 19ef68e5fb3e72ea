package dev.slipway.core.internal.builder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.MeshRules;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the messages of builders that lack a required attribute. */
class BuilderStateExceptionTest {
  @Test
  void namesCallForEachMissingAttribute() {
    assertThatThrownBy(() -> ClusterSpec.builder().build())
        .isInstanceOf(IllegalStateException.class)
        .hasMessage(
            """
            ClusterSpec.quorum: not set (expected: ZooKeeper servers or KRaft controllers)
              fix: call zookeeper(z -> z.servers(3)) or kraft(k -> k.controllers(3))
            ClusterSpec.kafka: not set (expected: the brokers)
              fix: call kafka(k -> k.brokers(3))\
            """);
  }

  @Test
  void namesSetterOfAttributeWithoutExample() {
    assertThatThrownBy(() -> MeshRules.builder().build())
        .hasMessageContaining("MeshRules.delivery: not set")
        .hasMessageContaining("fix: call delivery(...)");
  }

  @Test
  void hasExampleForEveryRequiredAttributeOfSpecifications() throws Exception {
    List<RequiredAttribute> required = new ArrayList<>();
    for (String name : generatedSpecifications()) {
      Method builder =
          Class.forName(KafkaSpec.class.getPackageName() + "." + name).getDeclaredMethod("builder");
      builder.setAccessible(true);
      Object empty = builder.invoke(null);
      Method build = empty.getClass().getMethod("build");
      build.setAccessible(true);
      try {
        build.invoke(empty);
      } catch (InvocationTargetException e) {
        assertThat(e.getCause()).hasMessageContaining("(expected: ");
        if (e.getCause() instanceof BuilderStateException state) {
          required.addAll(state.missing());
        }
      }
    }

    assertThat(required)
        .hasSizeGreaterThan(10)
        .allSatisfy(attribute -> assertThat(attribute.json()).isNotEqualTo("..."));
  }

  private static List<String> generatedSpecifications() throws Exception {
    Path model = Path.of(KafkaSpec.class.getResource("KafkaSpec.class").toURI()).getParent();
    try (Stream<Path> files = Files.list(model)) {
      return files
          .map(file -> file.getFileName().toString().replace(".class", ""))
          .filter(name -> name.matches("Immutable\\w+Spec"))
          .toList();
    }
  }
}
