/** Changes the listeners and advertised addresses of running brokers. */
@NullMarked
package dev.slipway.kubernetes.internal.listener;

import org.jspecify.annotations.NullMarked;
