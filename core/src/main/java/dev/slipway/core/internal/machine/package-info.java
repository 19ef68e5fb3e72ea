/** The nodes of a Kubernetes cluster: the pods that they admit, and their addresses. */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.kubernetes.*", "dev.slipway.strimzi.*"})
@NullMarked
package dev.slipway.core.internal.machine;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
