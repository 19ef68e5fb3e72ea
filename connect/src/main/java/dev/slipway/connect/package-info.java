/** A worker of Kafka Connect in a child JVM, beside any cluster. */
@NullMarked
package dev.slipway.connect;

import org.jspecify.annotations.NullMarked;
