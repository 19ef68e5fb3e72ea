package dev.slipway.kubernetes.internal.call;

import java.util.List;

/** The titles of the steps of a change, and whether its Lease is still renewed. */
public record HolderSteps(List<String> completed, List<String> remaining, boolean isAlive) {}
