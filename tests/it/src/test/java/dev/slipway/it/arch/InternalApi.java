package dev.slipway.it.arch;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.core.domain.properties.HasModifiers;
import java.util.Optional;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * Tells the code that only Slipway uses from its public API. That code is in packages named {@code
 * internal}, or is a released type with {@code @API(status = INTERNAL)}.
 */
final class InternalApi {
  private InternalApi() {}

  static boolean isInternal(JavaClass type) {
    return isInInternalPackage(type) || isMarked(type);
  }

  static boolean isInInternalPackage(JavaClass type) {
    return (type.getPackageName() + ".").matches("dev\\.slipway\\..*\\.internal\\..*");
  }

  /** Checks whether a type of Slipway, or the type around it, has the status {@code INTERNAL}. */
  static boolean isMarked(JavaClass type) {
    return type.getPackageName().startsWith("dev.slipway.")
        && (internal(type.tryGetAnnotationOfType(API.class)).isPresent()
            || type.getEnclosingClass().filter(InternalApi::isMarked).isPresent());
  }

  private static Optional<API> internal(Optional<API> annotation) {
    return annotation.filter(api -> api.status() == API.Status.INTERNAL);
  }

  /**
   * Checks whether a class may use one of an internal package: it is of the same module, or the
   * {@code package-info} names its module among the {@code consumers}.
   */
  static boolean mayUse(JavaClass user, JavaClass internal) {
    String module = internal.getPackageName().replaceAll("\\.internal(\\..*)?$", "");
    return Stream.concat(
            Stream.of(module),
            internal(internal.getPackage().tryGetAnnotationOfType(API.class)).stream()
                .flatMap(api -> Stream.of(api.consumers()))
                .map(consumer -> consumer.replaceAll("\\.\\*$", "")))
        .anyMatch(allowed -> (user.getPackageName() + ".").startsWith(allowed + "."));
  }

  /** Checks whether users can name a type. */
  static boolean isPublic(JavaClass type) {
    return isVisible(type)
        && !isInternal(type)
        && type.getEnclosingClass().map(InternalApi::isPublic).orElse(true);
  }

  /** Returns the types that users meet in the declaration of a type and of its members. */
  static Stream<JavaClass> signatureTypes(JavaClass type) {
    return Stream.<Stream<? extends JavaType>>of(
            type.getSuperclass().stream(),
            type.getInterfaces().stream(),
            type.getFields().stream().filter(InternalApi::isVisible).map(JavaField::getType),
            type.getCodeUnits().stream()
                .filter(InternalApi::isVisible)
                .flatMap(InternalApi::signatureTypes))
        .flatMap(types -> types)
        .flatMap(used -> used.getAllInvolvedRawTypes().stream());
  }

  private static Stream<JavaType> signatureTypes(JavaCodeUnit method) {
    return Stream.of(
            Stream.of(method.getReturnType()),
            method.getParameterTypes().stream(),
            method.getExceptionTypes().stream().map(JavaType.class::cast))
        .flatMap(types -> types);
  }

  private static boolean isVisible(HasModifiers element) {
    return !element.getModifiers().contains(JavaModifier.SYNTHETIC)
        && (element.getModifiers().contains(JavaModifier.PUBLIC)
            || element.getModifiers().contains(JavaModifier.PROTECTED));
  }
}
