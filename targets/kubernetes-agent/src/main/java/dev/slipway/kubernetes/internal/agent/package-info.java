/**
 * Classes that run in the JVM of a Kafka node, with nothing but its class path. They use only what
 * Java 11 has. Running pods and their settings name them, so their names can't change. A recovery
 * of partitions uses {@code ReplicaLogClient} too.
 */
@NullMarked
package dev.slipway.kubernetes.internal.agent;

import org.jspecify.annotations.NullMarked;
