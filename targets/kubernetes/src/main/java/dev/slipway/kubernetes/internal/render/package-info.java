/**
 * Renders a plan as Kubernetes objects. This is a pure function, with one class for each kind of
 * object or concern.
 */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.bitnami.*", "dev.slipway.strimzi.*"})
@NullMarked
package dev.slipway.kubernetes.internal.render;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
