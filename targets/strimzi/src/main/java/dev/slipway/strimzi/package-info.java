/**
 * The target that deploys clusters as resources of the Strimzi operator, and the reader of them.
 */
@NullMarked
package dev.slipway.strimzi;

import org.jspecify.annotations.NullMarked;
