/**
 * Decides which changes a caller has asked for, and for which an interrupted call has an approval.
 */
@NullMarked
package dev.slipway.kubernetes.internal.call.consent;

import org.jspecify.annotations.NullMarked;
