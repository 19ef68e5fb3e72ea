/** The provider of the target for tests. */
@API(status = API.Status.INTERNAL, consumers = "dev.slipway.k3s.*")
@NullMarked
package dev.slipway.kubernetes.internal.engine.provider;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
