/** Reads the topics of a running cluster, and collects what is left out. */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.bitnami.*", "dev.slipway.strimzi.*"})
@NullMarked
package dev.slipway.verify.internal.existing;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
