/**
 * Streams of bytes to ports of pods, either through the API server or over a direct TCP connection.
 */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.bitnami.*", "dev.slipway.strimzi.*"})
@NullMarked
package dev.slipway.kubernetes.internal.forward.stream;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
