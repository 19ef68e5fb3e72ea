package dev.slipway.junit5;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Settings of an injected client, each as {@code key=value}. They override Slipway's settings: a
 * unique client id and group id, {@code auto.offset.reset=earliest}, and {@code
 * fetch.max.wait.ms=50}, which lets a consumer close quickly. A serializer or deserializer that
 * they name replaces the one for the type.
 */
@Target({ElementType.FIELD, ElementType.PARAMETER, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface ClientSettings {
  /** The settings, each as {@code key=value}. */
  String[] value();
}
