/**
 * The changes of a call as data, from which the public records are made. Start at {@link
 * dev.slipway.kubernetes.internal.call.changeset.ChangeSet}.
 */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.strimzi.*"})
@NullMarked
package dev.slipway.kubernetes.internal.call.changeset;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
