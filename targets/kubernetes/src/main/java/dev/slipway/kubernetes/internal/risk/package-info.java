/** The codes of risks, and the rules that give them to changed values. */
@NullMarked
package dev.slipway.kubernetes.internal.risk;

import org.jspecify.annotations.NullMarked;
