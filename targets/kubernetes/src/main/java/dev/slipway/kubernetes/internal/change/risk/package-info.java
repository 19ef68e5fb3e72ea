/** The codes of risks, and the rules that give them to changed values. */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.strimzi.*"})
@NullMarked
package dev.slipway.kubernetes.internal.change.risk;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
