/**
 * Reports on the exposures that work in a Kubernetes cluster, and on the problems of a Kafka
 * cluster.
 */
@NullMarked
package dev.slipway.kubernetes.advice;

import org.jspecify.annotations.NullMarked;
