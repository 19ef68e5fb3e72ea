/**
 * Classes that run in the JVM of a Kafka node, with nothing but its class path. Each is a single
 * class file, and uses only what Java 11 has. A recovery of partitions uses {@code
 * ReplicaLogClient} too.
 */
@NullMarked
package dev.slipway.kubernetes.internal.agent;

import org.jspecify.annotations.NullMarked;
