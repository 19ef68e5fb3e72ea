/** Clients and shared clusters for tests, without a dependency on a test framework. */
@NullMarked
package dev.slipway.testkit;

import org.jspecify.annotations.NullMarked;
