/** Single nodes of a running cluster, which tests can stop and start. */
@NullMarked
package dev.slipway.kubernetes.internal.engine.node;

import org.jspecify.annotations.NullMarked;
