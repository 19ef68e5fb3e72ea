/** Changes the listeners and advertised addresses of running brokers. */
@NullMarked
package dev.slipway.kubernetes.internal.step.listener;

import org.jspecify.annotations.NullMarked;
