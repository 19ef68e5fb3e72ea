/** Shows the warnings of plans, in the same way on all targets. */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.embedded.*", "dev.slipway.kubernetes.*", "dev.slipway.strimzi.*"})
@NullMarked
package dev.slipway.core.internal.warning;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
