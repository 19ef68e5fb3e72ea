/** Certificates and private keys in the PEM format. */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.kubernetes.*", "dev.slipway.strimzi.*", "dev.slipway.tls.*"})
@NullMarked
package dev.slipway.core.internal.pem;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
