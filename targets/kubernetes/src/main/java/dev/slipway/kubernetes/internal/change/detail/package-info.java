/**
 * The data of a change for which the public records have no components: subjects, paths, values and
 * reasons. Each type prints itself, and no code reads these texts again.
 */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.strimzi.*"})
@NullMarked
package dev.slipway.kubernetes.internal.change.detail;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
