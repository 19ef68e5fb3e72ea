package dev.slipway.it.arch;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the order of the parts of the Kubernetes target, as {@code architecture.md} has it. */
class KubernetesPartsTest {
  private static final String ROOT = "dev.slipway.kubernetes";

  /** The packages below {@code internal}. Each may use those before it. */
  private static final List<String> PARTS =
      List.of("agent", "forward", "change", "render", "call", "step", "engine");

  private static final Map<String, String> PARTS_OF_PUBLIC_PACKAGES =
      Map.of(
          "", "engine",
          "advice", "change",
          "change", "change",
          "manifest", "render",
          "mesh", "render",
          "render", "render",
          "spi", "render");

  private static final List<JavaClass> CLASSES =
      Codebase.classes().stream().filter(KubernetesPartsTest::isOfTarget).toList();

  @Test
  void hasEachClassInOnePart() {
    assertThat(CLASSES.stream().map(KubernetesPartsTest::part).distinct())
        .containsExactlyInAnyOrderElementsOf(PARTS);
  }

  @Test
  void usesNoLaterPart() {
    assertThat(
            CLASSES.stream()
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(use -> isOfTarget(use.getTargetClass().getBaseComponentType()))
                .filter(use ->
                    PARTS.indexOf(part(use.getTargetClass().getBaseComponentType()))
                        > PARTS.indexOf(part(use.getOriginClass())))
                .map(Dependency::getDescription))
        .as("uses of a later part of %s", PARTS)
        .isEmpty();
  }

  private static boolean isOfTarget(JavaClass type) {
    return (type.getPackageName() + ".").startsWith(ROOT + ".");
  }

  private static String part(JavaClass type) {
    String[] names = (type.getPackageName() + "..").substring(ROOT.length() + 1).split("\\.", -1);
    return names[0].equals("internal")
        ? names[1]
        : PARTS_OF_PUBLIC_PACKAGES.getOrDefault(names[0], type.getPackageName());
  }
}
