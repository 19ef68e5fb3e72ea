/** Rules for permissions that the plan shares with data folders and with migrations. */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.core.internal.migration.*", "dev.slipway.embedded.*"})
@NullMarked
package dev.slipway.core.planning.internal.user;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
