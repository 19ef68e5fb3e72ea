/**
 * Tests of the architecture: dependencies between modules, planning without side effects, and
 * conventions of the code.
 */
@NullMarked
package dev.slipway.it.arch;

import org.jspecify.annotations.NullMarked;
