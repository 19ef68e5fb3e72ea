/** Proxies between clients and brokers, for network faults. */
@NullMarked
package dev.slipway.embedded.internal.network;

import org.jspecify.annotations.NullMarked;
