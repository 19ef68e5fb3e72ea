/**
 * A running cluster for an application of Spring Boot 3.5 or 4, in its tests and on a developer's
 * computer.
 */
@NullMarked
package dev.slipway.spring;

import org.jspecify.annotations.NullMarked;
