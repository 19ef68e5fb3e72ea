/** Specifications as Java source that uses the DSL. */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.bitnami.*"})
@NullMarked
package dev.slipway.verify.internal.source;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
