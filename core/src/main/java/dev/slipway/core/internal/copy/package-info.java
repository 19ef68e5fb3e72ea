/** Copies of specifications that their builders can't make. */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.dsl.*", "dev.slipway.embedded.*", "dev.slipway.kubernetes.*"})
@NullMarked
package dev.slipway.core.internal.copy;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
