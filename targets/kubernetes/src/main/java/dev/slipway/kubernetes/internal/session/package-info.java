/**
 * The context of one change of a cluster: options, requests, the time limit, and the Lease that
 * prevents simultaneous changes.
 */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.bitnami.*", "dev.slipway.strimzi.*"})
@NullMarked
package dev.slipway.kubernetes.internal.session;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
