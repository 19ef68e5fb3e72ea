/** Changes the settings of running brokers. */
@NullMarked
package dev.slipway.kubernetes.internal.setting;

import org.jspecify.annotations.NullMarked;
