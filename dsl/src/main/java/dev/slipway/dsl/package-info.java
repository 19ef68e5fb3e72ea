/**
 * A DSL that describes a cluster.
 *
 * <p>A description begins with {@code cluster()}, continues with the metadata storage, such as
 * {@code zookeeper}, and with {@code kafka}, and is then complete. Further options follow in any
 * order. Each method returns a new <em>stage</em>, an immutable object that offers only the methods
 * that are valid next, so a missing or misplaced step does not compile. Values are checked when the
 * specification is built and planned.
 *
 * <pre>{@code
 * ClusterSpec spec =
 *     cluster("orders")
 *         .zookeeper(3)
 *         .kafka(kafka -> kafka.brokers(3).storage(persistent("100Gi")).topic("orders"))
 *         .mesh(OSM)
 *         .expose(nodePortPerBroker())
 *         .allow(serviceAccount("orders", "apps"))
 *         .build();
 * }</pre>
 *
 * <p>The builders of {@link dev.slipway.core.model} offer the same options and create equal
 * specifications.
 */
@NullMarked
package dev.slipway.dsl;

import org.jspecify.annotations.NullMarked;
