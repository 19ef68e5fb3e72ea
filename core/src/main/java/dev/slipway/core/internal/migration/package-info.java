/** Checks a migration to KRaft, and reads and compares the metadata of both stores. */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.embedded.*", "dev.slipway.kubernetes.*"})
@NullMarked
package dev.slipway.core.internal.migration;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
