/**
 * The takeover of running releases of Bitnami's Kafka chart. Start at {@link
 * dev.slipway.bitnami.BitnamiRelease}.
 */
@NullMarked
package dev.slipway.bitnami;

import org.jspecify.annotations.NullMarked;
