/** Reads the state of Kubernetes: facts for the plan, and the existing objects of a cluster. */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.bitnami.*", "dev.slipway.strimzi.*"})
@NullMarked
package dev.slipway.kubernetes.internal.call.observe;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
