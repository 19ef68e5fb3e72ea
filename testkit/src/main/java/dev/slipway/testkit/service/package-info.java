/** Servers that run beside a cluster, such as Kafka Connect. */
@NullMarked
package dev.slipway.testkit.service;

import org.jspecify.annotations.NullMarked;
