/** The place and the writer of the objects in which Slipway stores the state of a cluster. */
@API(status = API.Status.INTERNAL, consumers = "dev.slipway.strimzi.*")
@NullMarked
package dev.slipway.kubernetes.internal.render.origin;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
