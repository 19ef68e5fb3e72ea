/** The differences between operating systems and machines. */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.embedded.*", "dev.slipway.junit5.*", "dev.slipway.node.*"})
@NullMarked
package dev.slipway.core.internal.system;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
