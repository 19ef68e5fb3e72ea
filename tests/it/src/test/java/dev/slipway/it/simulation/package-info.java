/**
 * The simulation of deployments: the real engine and a real API server, with models of Kubernetes'
 * controllers and of Kafka.
 */
package dev.slipway.it.simulation;
