/**
 * The configuration of a test run and of a user, such as {@code slipway.target}, with one list of
 * properties and one reader for all modules.
 *
 * <p>The settings of ZooKeeper and Kafka are in {@link dev.slipway.core.internal.settings}.
 */
@API(
    status = API.Status.INTERNAL,
    consumers = {
      "dev.slipway.embedded.*",
      "dev.slipway.junit5.*",
      "dev.slipway.k3s.*",
      "dev.slipway.spring.*",
      "dev.slipway.testkit.*",
      "dev.slipway.verify.*"
    })
@NullMarked
package dev.slipway.core.internal.configuration;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
