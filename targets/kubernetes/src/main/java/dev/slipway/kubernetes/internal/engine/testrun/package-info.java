/** Gives each cluster of a test run its own namespace. */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.strimzi.*"})
@NullMarked
package dev.slipway.kubernetes.internal.engine.testrun;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
