/** The parts of a plan that only Slipway reads: protocols of listeners, users and ACLs. */
@NullMarked
package dev.slipway.core.internal.plan;

import org.jspecify.annotations.NullMarked;
