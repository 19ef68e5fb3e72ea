package dev.slipway.it.arch;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import dev.slipway.core.internal.builder.CheckReturnValue;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds methods of the public API whose return value must not be ignored, and which therefore need
 * {@code @CheckReturnValue}.
 */
final class ReturnValues {
  /** Methods that return their own report or deployment for chained calls only. */
  private static final Set<String> MAY_BE_IGNORED =
      Set.of("VerificationReport.orThrow", "MeshReport.orThrow", "KubernetesDeployment.follow");

  private ReturnValues() {}

  /** Returns the methods whose only effect is their return value. */
  static List<String> mustBeUsed(JavaClasses classes) {
    return methodsThatMustBeUsed(classes).map(ReturnValues::place).toList();
  }

  /** Returns the methods whose only effect is their return value and that lack the annotation. */
  static List<String> notAnnotated(JavaClasses classes) {
    return methodsThatMustBeUsed(classes)
        .filter(method -> !isAnnotated(method))
        .map(ReturnValues::place)
        .toList();
  }

  private static Stream<JavaMethod> methodsThatMustBeUsed(JavaClasses classes) {
    return classes.stream()
        .filter(type -> type.getModifiers().contains(JavaModifier.PUBLIC))
        .filter(type -> !type.getPackageName().startsWith("dev.slipway.it"))
        .filter(type -> !type.getPackageName().startsWith("dev.slipway.examples"))
        .filter(type -> !type.getPackageName().contains(".internal"))
        .flatMap(type -> type.getMethods().stream())
        .filter(method -> method.getModifiers().contains(JavaModifier.PUBLIC))
        .filter(method -> !method.getModifiers().contains(JavaModifier.STATIC))
        .filter(method -> !method.getModifiers().contains(JavaModifier.SYNTHETIC))
        .filter(method -> !MAY_BE_IGNORED.contains(place(method)))
        .filter(ReturnValues::hasNoOtherEffect);
  }

  private static boolean hasNoOtherEffect(JavaMethod method) {
    JavaClass owner = method.getOwner();
    JavaClass result = method.getRawReturnType();
    boolean creates = Set.of("build", "toBuilder", "verify").contains(method.getName());
    boolean returnsCopy = result.equals(owner) && !owner.getSimpleName().equals("Builder");
    boolean continuesStage =
        owner.getPackageName().equals("dev.slipway.dsl")
            && result.getPackageName().equals("dev.slipway.dsl");
    return creates || returnsCopy || continuesStage;
  }

  private static boolean isAnnotated(JavaMethod method) {
    return method.isAnnotatedWith(CheckReturnValue.class)
        || method.getOwner().isAnnotatedWith(CheckReturnValue.class);
  }

  private static String place(JavaMethod method) {
    return method.getOwner().getName().replaceAll(".*\\.", "") + "." + method.getName();
  }
}
