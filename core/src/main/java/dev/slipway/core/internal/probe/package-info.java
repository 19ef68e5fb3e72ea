/** Requests to single brokers that several modules send. */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.admin.*", "dev.slipway.kubernetes.*"})
@NullMarked
package dev.slipway.core.internal.probe;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
