package dev.slipway.testing;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.ElementType.TYPE;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Retention;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIf;

/**
 * Marks tests that take up to hours. They run if {@code groups} has both their tag and the word
 * {@code soak}.
 */
@Retention(RUNTIME)
@Target({TYPE, METHOD})
@EnabledIf(
    value = "dev.slipway.testing.TestGroup#runsSoakTests",
    disabledReason = "runs if -Dgroups also has the word soak")
public @interface Soak {}
