package dev.slipway.it.arch;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.Format;
import dev.slipway.core.model.MeshSpec;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests that each text of a specification has a format. Without one it would be neither normalized
 * nor checked.
 */
abstract class TextFormatsTestBase {
  private static final String MODEL = ClusterSpec.class.getPackageName();

  @Test
  void coversEveryTextOfSpecifications() {
    List<Field> texts = specs().flatMap(TextFormatsTestBase::texts).toList();

    assertThat(texts)
        .extracting(Field::getName)
        .contains("image", "alertmanagers", "storageClass", "hosts", "sourceRanges", "trustDomain");
    assertThat(texts).filteredOn(text -> !hasFormat(text)).isEmpty();
  }

  /**
   * Returns the classes that hold values of specifications: records, exposures, meshes and
   * generated classes.
   */
  private static Stream<Class<?>> specs() {
    return Codebase.classes().stream()
        .filter(type ->
            type.getPackageName().equals(MODEL)
                || type.isAssignableTo(ExposureSpec.class)
                || type.isAssignableTo(MeshSpec.class))
        .filter(type -> !type.getPackageName().startsWith("dev.slipway.it"))
        .<Class<?>>map(JavaClass::reflect)
        .filter(type ->
            type.isRecord()
                || ExposureSpec.class.isAssignableFrom(type)
                || MeshSpec.class.isAssignableFrom(type)
                || (type.getSimpleName().startsWith("Immutable") && !type.isMemberClass()))
        .filter(type -> !type.getSimpleName().matches("SpecText|SpecAttribute"));
  }

  private static Stream<Field> texts(Class<?> type) {
    return Stream.of(type.getDeclaredFields())
        .filter(field -> !Modifier.isStatic(field.getModifiers()))
        .filter(field -> field.getGenericType().getTypeName().contains("java.lang.String"));
  }

  /**
   * Checks whether a text has a format, by its own accessor or by that of the requirements of an
   * exposure.
   */
  private static boolean hasFormat(Field text) {
    Class<?> type = text.getDeclaringClass();
    return hasFormat(type, text.getName())
        || (type.getSuperclass() != null && hasFormat(type.getSuperclass(), text.getName()))
        || (ExposureSpec.class.isAssignableFrom(type) && hasFormat(needs(type), text.getName()));
  }

  private static boolean hasFormat(Class<?> type, String accessor) {
    return Stream.of(type.getMethods())
        .filter(method -> method.getName().equals(accessor) && method.getParameterCount() == 0)
        .anyMatch(method -> method.isAnnotationPresent(Format.class));
  }

  private static Class<?> needs(Class<?> exposure) {
    try {
      return exposure.getMethod("needs").getReturnType();
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(exposure + ": " + e.getMessage(), e);
    }
  }
}
