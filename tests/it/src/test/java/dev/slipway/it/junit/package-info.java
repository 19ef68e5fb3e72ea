/** Tests of suites that use the JUnit extension, several of them at the same time. */
@NullMarked
package dev.slipway.it.junit;

import org.jspecify.annotations.NullMarked;
