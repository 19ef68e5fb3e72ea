/**
 * The configuration of a test run and of a user, such as {@code slipway.target}, with one list of
 * properties and one reader for all modules.
 *
 * <p>The settings of ZooKeeper and Kafka are in {@link dev.slipway.core.internal.settings}.
 */
@NullMarked
package dev.slipway.core.internal.configuration;

import org.jspecify.annotations.NullMarked;
