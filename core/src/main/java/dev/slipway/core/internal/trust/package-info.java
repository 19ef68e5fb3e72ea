/** The CA of a cluster, and the CAs of clients that are not the cluster's own. */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.embedded.*", "dev.slipway.kubernetes.*", "dev.slipway.tls.*"})
@NullMarked
package dev.slipway.core.internal.trust;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
