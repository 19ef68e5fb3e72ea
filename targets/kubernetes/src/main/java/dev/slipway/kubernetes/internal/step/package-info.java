/**
 * The steps of a deployment. Each lists its changes and carries them out.
 *
 * <p>Three steps have further effects:
 *
 * <ul>
 *   <li>{@code ApplyRoutes} waits briefly for the addresses of added brokers.
 *   <li>{@code ApplyStatefulSets} replaces outdated pods that don't serve. After new pods have
 *       started, their spread is only preferred. The brokers of a new dynamic quorum start after
 *       its controllers, and new controllers join the quorum.
 *   <li>{@code RemoveObsoleteObjects} deletes no data, except the volumes of removed brokers with
 *       {@code deleteEmptiedVolumes()}.
 * </ul>
 */
@NullMarked
package dev.slipway.kubernetes.internal.step;

import org.jspecify.annotations.NullMarked;
