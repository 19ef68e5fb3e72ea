package dev.slipway.it.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ExposureSpec;
import dev.slipway.exposure.Exposures;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that {@code checkExposures()} has a row for every exposure. */
class CheckedExposuresTest {
  private static final Map<String, ExposureSpec> EXPOSURES =
      ManifestCase.providers().exposureWords();

  private static List<Method> factories() {
    return Stream.of(Exposures.class.getDeclaredMethods())
        .filter(method -> Modifier.isPublic(method.getModifiers()))
        .toList();
  }

  @Test
  void listsEveryExposure() {
    assertThat(factories()).isNotEmpty();
    assertThat(EXPOSURES.values().stream().<Class<?>>map(Object::getClass).distinct().toList())
        .containsExactlyInAnyOrderElementsOf(expressions().values().stream().distinct().toList());
  }

  @Test
  void usesNamesOfFactoryMethods() {
    assertThat(EXPOSURES)
        .allSatisfy(
            (name, exposure) -> assertThat(expressions()).containsEntry(name, exposure.getClass()));
  }

  /** Returns the class that each chain of calls creates, from a factory to the first exposure. */
  private static Map<String, Class<?>> expressions() {
    Map<String, Class<?>> expressions = new HashMap<>();
    for (Method factory : factories()) {
      if (ExposureSpec.class.isAssignableFrom(factory.getReturnType())) {
        expressions.put(call(factory), factory.getReturnType());
      } else {
        Stream.of(factory.getReturnType().getDeclaredMethods())
            .filter(method -> Modifier.isPublic(method.getModifiers()))
            .forEach(method ->
                expressions.put(call(factory) + "." + call(method), method.getReturnType()));
      }
    }
    return expressions;
  }

  private static String call(Method method) {
    return method.getName() + (method.getParameterCount() == 0 ? "()" : "(...)");
  }
}
