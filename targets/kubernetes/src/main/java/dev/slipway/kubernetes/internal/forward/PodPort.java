package dev.slipway.kubernetes.internal.forward;

/**
 * A port of a pod to which connections are forwarded.
 *
 * @param node the name of the node's pod
 * @param port the port in the pod
 */
public record PodPort(String node, int port) {}
