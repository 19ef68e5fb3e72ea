/** Maps the options of pods to the fields of a pod template, and back. */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.bitnami.*", "dev.slipway.strimzi.*"})
@NullMarked
package dev.slipway.kubernetes.internal.render.template;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
