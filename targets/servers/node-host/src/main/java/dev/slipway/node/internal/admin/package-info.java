/** Requests of a child JVM to the cluster that it hosts, by Kafka and ZooKeeper clients. */
@NullMarked
package dev.slipway.node.internal.admin;

import org.jspecify.annotations.NullMarked;
