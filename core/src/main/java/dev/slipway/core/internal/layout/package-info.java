/** The ids, names and folders of nodes, with their defaults. */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.embedded.*", "dev.slipway.kubernetes.*", "dev.slipway.strimzi.*"})
@NullMarked
package dev.slipway.core.internal.layout;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
