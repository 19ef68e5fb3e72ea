/** The context of one call: its options, its requests, its time limit, and the stored state. */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.bitnami.*", "dev.slipway.strimzi.*"})
@NullMarked
package dev.slipway.kubernetes.internal.call.session;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
