/** The takeover of StatefulSets that another tool has created, and the way back. */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.bitnami.*"})
@NullMarked
package dev.slipway.kubernetes.internal.engine.takeover;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
