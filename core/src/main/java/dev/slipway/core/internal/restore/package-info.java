/**
 * The provider of backups, and the interfaces by which a target locks a restore and admits its
 * requests.
 */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.backup.*", "dev.slipway.kubernetes.*", "dev.slipway.strimzi.*"})
@NullMarked
package dev.slipway.core.internal.restore;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
