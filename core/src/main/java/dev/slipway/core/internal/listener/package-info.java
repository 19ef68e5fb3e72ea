/** The requirements of the listeners of a specification. */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.bitnami.*", "dev.slipway.embedded.*", "dev.slipway.kubernetes.*"})
@NullMarked
package dev.slipway.core.internal.listener;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
