package dev.slipway.kubernetes.internal.engine.review;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.internal.change.detail.FieldPath;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class SpecChangesTest {
  private final ObjectMapper mapper = new ObjectMapper();

  /** The paths in JSON of the options whose type is a duration. */
  private final Set<String> durations = new TreeSet<>();

  @Test
  void knowsAllDurationsOfTheModel() {
    addPaths(ClusterSpec.class, "");

    assertThat(SpecChanges.DURATIONS)
        .map(FieldPath::toString)
        .containsExactlyInAnyOrderElementsOf(durations);
  }

  private void addPaths(Class<?> type, String prefix) {
    if (type.isInterface() && type.isSealed()) {
      for (Class<?> variant : type.getPermittedSubclasses()) {
        addPaths(variant, prefix);
      }
    } else if (type.getName().startsWith("dev.slipway.") && !type.isEnum()) {
      JsonDeserialize generated = type.getAnnotation(JsonDeserialize.class);
      Class<?> written =
          generated != null && Modifier.isAbstract(type.getModifiers()) ? generated.as() : type;
      for (var property :
          mapper
              .getSerializationConfig()
              .introspect(mapper.constructType(written))
              .findProperties()) {
        JavaType value = property.getPrimaryType();
        Class<?> raw =
            (value.hasRawClass(Optional.class) ? value.containedType(0) : value).getRawClass();
        if (raw == Duration.class) {
          durations.add(prefix + property.getName());
        }
        addPaths(raw, prefix + property.getName() + ".");
      }
    }
  }
}
