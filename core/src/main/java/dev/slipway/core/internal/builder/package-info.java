/** The failures of generated builders. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.slipway.core.internal.builder;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
