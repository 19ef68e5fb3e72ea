/**
 * The contract by which updates change the topics and users of an embedded cluster.
 *
 * <p>{@code EntityPlanner} and {@code EntityChanges} plan, compare, rate and change topics and
 * users on both targets. {@code EntityUpdate} adds the state and the Secrets on Kubernetes, and
 * {@code EmbeddedUpdate} the files of an embedded cluster.
 */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.embedded.*", "dev.slipway.kubernetes.*"})
@NullMarked
package dev.slipway.core.internal.update;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
