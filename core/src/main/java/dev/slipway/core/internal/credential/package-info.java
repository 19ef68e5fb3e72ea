/** Checks of certificates that the plan and both targets share. */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.embedded.*", "dev.slipway.kubernetes.*"})
@NullMarked
package dev.slipway.core.internal.credential;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
