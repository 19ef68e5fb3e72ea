/** Reports servers that run out of memory to test fixtures, which know no target. */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.embedded.*", "dev.slipway.junit5.*", "dev.slipway.spring.*"})
@NullMarked
package dev.slipway.core.internal.memory;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
