/**
 * Tests of whole plans, with a matrix of features, golden files, and the parsers of ZooKeeper and
 * Kafka.
 */
@NullMarked
package dev.slipway.it.plan;

import org.jspecify.annotations.NullMarked;
