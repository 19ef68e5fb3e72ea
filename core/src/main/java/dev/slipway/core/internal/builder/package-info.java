/** The settings, annotations and failures of generated builders, and the attributes of their values. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.slipway.core.internal.builder;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
