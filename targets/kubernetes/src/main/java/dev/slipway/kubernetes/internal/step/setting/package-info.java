/** Changes the settings of running brokers. */
@NullMarked
package dev.slipway.kubernetes.internal.step.setting;

import org.jspecify.annotations.NullMarked;
