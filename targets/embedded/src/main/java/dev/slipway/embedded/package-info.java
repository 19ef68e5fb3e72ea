/**
 * The embedded target: real ZooKeeper servers and Kafka brokers on the loopback interface, in child
 * JVMs that end with the JVM that started them, even if that is killed.
 *
 * <p>The parent needs no server jar: {@code ServerBundle} unpacks the jars of the child. {@code
 * PortReservations} reserves the ports of a cluster, its files are in a {@code ClusterDirectory},
 * and each child is a {@code NodeProcess}.
 */
@NullMarked
package dev.slipway.embedded;

import org.jspecify.annotations.NullMarked;
