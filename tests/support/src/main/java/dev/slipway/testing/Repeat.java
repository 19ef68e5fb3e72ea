package dev.slipway.testing;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.ElementType.TYPE;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Retention;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIf;

/**
 * Marks tests that run only before a release, since they take long: other layouts, sizes and
 * versions, the longer tests of the simulation, and failures on real servers that the plain run has
 * only in the simulation. They run if {@code groups} has both their tag and the word {@code
 * repeat}, or if an IDE starts them without that property.
 */
@Retention(RUNTIME)
@Target({TYPE, METHOD})
@EnabledIf(
    value = "dev.slipway.testing.TestGroup#runsRepeats",
    disabledReason = "runs if -Dgroups also has the word repeat")
public @interface Repeat {}
