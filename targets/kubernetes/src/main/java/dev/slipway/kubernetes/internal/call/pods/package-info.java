/** Examines pods: their health, their logs, and the reasons why they don't run. */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.bitnami.*", "dev.slipway.strimzi.*"})
@NullMarked
package dev.slipway.kubernetes.internal.call.pods;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
