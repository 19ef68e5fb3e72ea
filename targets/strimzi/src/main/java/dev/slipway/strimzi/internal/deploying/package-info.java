/** Applies and deletes the resources, waits for the operator, and connects to the brokers. */
@NullMarked
package dev.slipway.strimzi.internal.deploying;

import org.jspecify.annotations.NullMarked;
