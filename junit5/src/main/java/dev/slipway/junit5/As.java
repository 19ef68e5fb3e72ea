package dev.slipway.junit5;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Connects an injected client as a user of a secured cluster, with the permissions of that user:
 * {@code @As("checkout") Producer<String, String> producer}. If unspecified, injected clients may
 * do everything. On a {@link Topic} or a {@link dev.slipway.testkit.TestTopic}, the user may read
 * and write that topic. On anything else, the annotation is refused.
 *
 * <p>An injected consumer has a group of its own if the user may join groups with a common
 * beginning, such as {@code group("checkout-*")}. Otherwise, it joins the first group of the user.
 */
@Target({ElementType.FIELD, ElementType.PARAMETER, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface As {
  /** The name of the user in {@code secured(...)}. */
  String value();
}
