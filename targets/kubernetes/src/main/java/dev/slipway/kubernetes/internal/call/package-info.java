/**
 * The one way in which a call gets to change a cluster: {@link
 * dev.slipway.kubernetes.internal.call.Call} takes the Lease, reads the state under it, and returns
 * the context that may write.
 */
@API(status = API.Status.INTERNAL, consumers = "dev.slipway.strimzi.*")
@NullMarked
package dev.slipway.kubernetes.internal.call;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
