/** Batches and errors of the requests that probes and administration send. */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.backup.*"})
@NullMarked
package dev.slipway.verify.internal.request;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
