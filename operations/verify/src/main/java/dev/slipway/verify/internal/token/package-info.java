/**
 * Validates the tokens of an identity provider in a broker. These classes need only the JDK and the
 * libraries of a broker, and have no nested classes, since Slipway copies their files.
 */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.node.*"})
@NullMarked
package dev.slipway.verify.internal.token;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
