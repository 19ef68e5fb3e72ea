package dev.slipway.core.internal.builder;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks methods whose result must be used, since the call has no other effect. On a type, it
 * applies to all methods of the type.
 *
 * <p>Error Prone, SpotBugs and IDEs recognize every annotation with this simple name.
 *
 * @see <a href="https://errorprone.info/bugpattern/CheckReturnValue">Error Prone:
 *     CheckReturnValue</a>
 */
@Documented
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.CLASS)
public @interface CheckReturnValue {}
