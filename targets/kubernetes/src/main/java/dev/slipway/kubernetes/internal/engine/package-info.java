/**
 * Deploys, changes and deletes clusters on Kubernetes.
 *
 * <ul>
 *   <li>{@code ClusterDeployer} is the entry point of deployments, with their phases in order.
 *       Other entry points are {@code Deletion} and {@code AddressFollower}.
 *   <li>{@code planning} makes the {@code DesiredState} of each stage.
 *   <li>{@code difference} compares it with the cluster. The result is a {@code Difference}.
 *   <li>{@code preflight} checks whether the difference can be carried out.
 *   <li>{@code step} has the steps of a deployment, in the order of {@code DeploymentSteps}. Each
 *       is a class that lists its changes and carries them out.
 *   <li>Steps use {@code apply} for objects, and {@code replica} for the replicas of partitions.
 * </ul>
 */
@NullMarked
package dev.slipway.kubernetes.internal.engine;

import org.jspecify.annotations.NullMarked;
