/** Facts about container images. */
@API(status = API.Status.INTERNAL, consumers = "dev.slipway.kubernetes.*")
@NullMarked
package dev.slipway.core.internal.image;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
