/** Reads and verifies any running Kafka cluster, and derives its twin for tests. */
@NullMarked
package dev.slipway.verify.existing;

import org.jspecify.annotations.NullMarked;
