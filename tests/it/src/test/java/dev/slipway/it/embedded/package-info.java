/**
 * Tests of real embedded clusters from a user's point of view: with Kafka and ZooKeeper clients,
 * and by the processes, ports and folders of this computer.
 *
 * <p>A <em>layout</em> decides whether the nodes share one process. Both layouts have to behave
 * alike. A <em>program</em> is a user's JVM, which the tests end in different ways.
 */
@NullMarked
package dev.slipway.it.embedded;

import org.jspecify.annotations.NullMarked;
