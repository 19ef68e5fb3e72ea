/** The permissions and quotas that belong to no single user. */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.verify.*", "dev.slipway.embedded.*", "dev.slipway.kubernetes.*"})
@NullMarked
package dev.slipway.core.internal.user;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
