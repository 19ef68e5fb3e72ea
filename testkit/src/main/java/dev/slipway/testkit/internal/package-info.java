/** The targets and clusters that all tests of a JVM use. */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.junit5.*", "dev.slipway.spring.*"})
@NullMarked
package dev.slipway.testkit.internal;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
