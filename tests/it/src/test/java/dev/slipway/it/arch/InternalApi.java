package dev.slipway.it.arch;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaConstructor;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaMember;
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

  /** Checks whether a type is in the API texts, which also have marked types. */
  static boolean isInApiText(JavaClass type) {
    return isVisible(type)
        && !isInInternalPackage(type)
        && type.getEnclosingClass().map(InternalApi::isInApiText).orElse(true);
  }

  /**
   * Returns a message for each internal type that a type must not have in its signatures. Type
   * arguments, bounds and the elements of arrays count too.
   */
  static Stream<String> leaks(JavaClass type) {
    return withHiddenSupertypes(type)
        .flatMap(owner ->
            Stream.concat(
                leaks(type, owner.getName(), declarationTypes(owner)),
                owner.getMembers().stream()
                    .filter(InternalApi::isVisible)
                    .filter(member -> owner.equals(type) || !(member instanceof JavaConstructor))
                    .flatMap(member -> leaks(type, member.getFullName(), signatureTypes(member)))))
        .distinct();
  }

  private static Stream<String> leaks(JavaClass type, String place, Stream<JavaType> signature) {
    return signature
        .flatMap(used -> used.getAllInvolvedRawTypes().stream())
        .filter(used -> !mayExpose(type, used))
        .map(used -> type.getName() + " exposes " + used.getName() + " in " + place);
  }

  private static boolean mayExpose(JavaClass type, JavaClass used) {
    return !isInInternalPackage(used) && (!isMarked(used) || isInternal(type));
  }

  /** Returns a type, and the supertypes whose members users can only reach through it. */
  private static Stream<JavaClass> withHiddenSupertypes(JavaClass type) {
    return Stream.concat(
        Stream.of(type),
        Stream.concat(type.getRawSuperclass().stream(), type.getRawInterfaces().stream())
            .filter(supertype -> !isInApiText(supertype))
            .flatMap(InternalApi::withHiddenSupertypes));
  }

  private static Stream<JavaType> declarationTypes(JavaClass type) {
    return Stream.<Stream<? extends JavaType>>of(
            type.getTypeParameters().stream(),
            type.getSuperclass().stream(),
            type.getInterfaces().stream())
        .flatMap(types -> types);
  }

  private static Stream<JavaType> signatureTypes(JavaMember member) {
    if (member instanceof JavaCodeUnit method) {
      return Stream.<Stream<? extends JavaType>>of(
              method.getTypeParameters().stream(),
              Stream.of(method.getReturnType()),
              method.getParameterTypes().stream(),
              method.getExceptionTypes().stream())
          .flatMap(types -> types);
    }
    return Stream.of(((JavaField) member).getType());
  }

  private static boolean isVisible(HasModifiers element) {
    return !element.getModifiers().contains(JavaModifier.SYNTHETIC)
        && (element.getModifiers().contains(JavaModifier.PUBLIC)
            || element.getModifiers().contains(JavaModifier.PROTECTED));
  }
}
