package dev.slipway.junit5;

import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Parameter;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Recognizes parameters of other extensions, such as a {@code Producer} with {@code @Mock}. JUnit
 * fails if two extensions support a parameter, and doesn't tell one about the other.
 */
final class OtherResolvers {
  private static final Set<String> NULLNESS = Set.of("Nullable", "NonNull", "Nonnull", "NotNull");

  private OtherResolvers() {}

  /**
   * Checks whether a parameter has an annotation that is not Slipway's, no annotation of Slipway,
   * and another extension that could resolve it.
   */
  static boolean mayResolve(Parameter parameter, ExtensionContext context) {
    return !InjectionPoint.isAnnotated(parameter)
        && Stream.of(parameter.getAnnotations())
            .map(Annotation::annotationType)
            .anyMatch(
                type ->
                    !NULLNESS.contains(type.getSimpleName())
                        && !type.getName().startsWith("java.lang."))
        && (context
                .getConfigurationParameter("junit.jupiter.extensions.autodetection.enabled")
                .filter(Boolean::parseBoolean)
                .isPresent()
            || extensions(parameter, context)
                .anyMatch(
                    type ->
                        ParameterResolver.class.isAssignableFrom(type)
                            && !AbstractClusterExtension.class.isAssignableFrom(type)));
  }

  private static Stream<Class<?>> extensions(Parameter parameter, ExtensionContext context) {
    return Stream.concat(
        Stream.concat(
                AnnotationSupport.findRepeatableAnnotations(parameter, ExtendWith.class).stream(),
                AnnotationLookup.all(context, ExtendWith.class).stream())
            .flatMap(extension -> Stream.<Class<?>>of(extension.value())),
        Stream.iterate(
                Optional.of(context), Optional::isPresent, at -> at.orElseThrow().getParent())
            .flatMap(at -> at.orElseThrow().getTestClass().stream())
            .flatMap(
                type ->
                    AnnotationSupport.findAnnotatedFields(type, RegisterExtension.class).stream())
            .map(Field::getType));
  }
}
