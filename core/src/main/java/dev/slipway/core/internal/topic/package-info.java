/** The settings of topics as the log of the KRaft controllers has them. */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.kubernetes.*", "dev.slipway.verify.*"})
@NullMarked
package dev.slipway.core.internal.topic;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
