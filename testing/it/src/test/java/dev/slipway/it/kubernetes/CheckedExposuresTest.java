package dev.slipway.it.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ExposureSpec;
import dev.slipway.exposure.Exposures;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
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
    assertThat(EXPOSURES.values().stream().<Class<?>>map(Object::getClass).toList())
        .containsExactlyInAnyOrderElementsOf(
            factories().stream().<Class<?>>map(Method::getReturnType).distinct().toList());
  }

  @Test
  void usesNamesOfFactoryMethods() {
    assertThat(EXPOSURES)
        .allSatisfy(
            (name, exposure) ->
                assertThat(factories())
                    .anyMatch(
                        method ->
                            method.getReturnType().isInstance(exposure)
                                && name.equals(
                                    method.getName()
                                        + (method.getParameterCount() == 0 ? "()" : "(...)"))));
  }
}
