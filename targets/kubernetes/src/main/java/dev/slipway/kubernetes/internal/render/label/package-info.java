/** The labels and annotations that are no part of the API. */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.bitnami.*", "dev.slipway.strimzi.*"})
@NullMarked
package dev.slipway.kubernetes.internal.render.label;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
