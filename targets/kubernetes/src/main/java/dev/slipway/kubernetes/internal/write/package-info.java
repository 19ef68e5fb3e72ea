/**
 * The admission of all requests that change Kubernetes or Kafka. Start at {@link
 * dev.slipway.kubernetes.internal.write.WriteAdmission}.
 */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.bitnami.*", "dev.slipway.strimzi.*"})
@NullMarked
package dev.slipway.kubernetes.internal.write;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
