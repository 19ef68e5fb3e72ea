package dev.slipway.testing;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.ElementType.TYPE;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Retention;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIf;

/**
 * Marks tests that run before a release. Another test covers the same code with a smaller cluster,
 * in another layout or with other versions. They run if {@code groups} has both their tag and the
 * word {@code repeat}, or if an IDE starts them without that property.
 */
@Retention(RUNTIME)
@Target({TYPE, METHOD})
@EnabledIf(
    value = "dev.slipway.testing.TestGroup#runsRepeats",
    disabledReason = "runs if -Dgroups also has the word repeat")
public @interface Repeat {}
