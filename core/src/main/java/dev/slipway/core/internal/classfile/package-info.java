/** Reads and changes class files, without a library. */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.junit5.*", "dev.slipway.kubernetes.*"})
@NullMarked
package dev.slipway.core.internal.classfile;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
