/** A schema registry with the REST API of Confluent's in a child JVM. */
@NullMarked
package dev.slipway.registry;

import org.jspecify.annotations.NullMarked;
