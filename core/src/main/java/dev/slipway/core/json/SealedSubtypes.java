package dev.slipway.core.json;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.jsontype.TypeResolverBuilder;
import com.fasterxml.jackson.databind.jsontype.impl.StdTypeResolverBuilder;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Registers the permitted subclasses of the sealed types in one package with Jackson, by their
 * simple names.
 */
final class SealedSubtypes extends NopAnnotationIntrospector {
  private static final long serialVersionUID = 1L;
  private static final String CHOICE = "is";

  private final String packageName;
  private final transient Map<Class<?>, Class<?>> variants;

  /**
   * Creates an introspector for the types of a package.
   *
   * @param variants for each type that isn't sealed, the sealed subtype that has its variants
   */
  SealedSubtypes(Package among, Map<Class<?>, Class<?>> variants) {
    this.packageName = among.getName();
    this.variants = Map.copyOf(variants);
  }

  @Override
  public @Nullable TypeResolverBuilder<?> findTypeResolver(
      MapperConfig<?> config, AnnotatedClass annotated, JavaType base) {
    return isChoice(annotated.getRawType())
        ? new StdTypeResolverBuilder()
            .init(JsonTypeInfo.Id.NAME, null)
            .inclusion(JsonTypeInfo.As.PROPERTY)
            .typeProperty(CHOICE)
        : null;
  }

  @Override
  public @Nullable List<NamedType> findSubtypes(Annotated annotated) {
    Class<?> type = annotated.getRawType();
    return isChoice(type)
        ? Stream.of(variants.getOrDefault(type, type).getPermittedSubclasses())
            .map(choice -> new NamedType(choice, choice.getSimpleName()))
            .toList()
        : null;
  }

  private boolean isChoice(Class<?> type) {
    return variants.containsKey(type)
        || (type.isSealed() && type.getPackageName().equals(packageName));
  }
}
