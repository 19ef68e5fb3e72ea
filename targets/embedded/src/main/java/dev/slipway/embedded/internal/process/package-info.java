/** Child JVMs: launching, sending commands, monitoring and ending them. */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.connect.*", "dev.slipway.registry.*"})
@NullMarked
package dev.slipway.embedded.internal.process;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
