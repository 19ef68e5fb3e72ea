/**
 * Keeps the pods that earlier builds of Slipway have started from restarting, while their
 * specification is unchanged.
 *
 * <p>What may be deleted, and when:
 *
 * <ul>
 *   <li>{@code FormerHeap}: when no supported cluster has a default heap above 5 GiB. A deployment
 *       doesn't end that state. Its user must specify the heap.
 *   <li>{@code FormerImageName}: when no supported cluster has a monitoring pod whose default image
 *       lacks its registry. The next change of such a pod adds the registry.
 *   <li>{@code FormerPod}: only in a version that may restart all nodes. The digests of new pods
 *       are computed from the former form too, so they change without it. Some of its omissions
 *       also avoid a restart after a change, such as for a second broker, and must be kept.
 *   <li>{@code StartDefaults}: in such a version, the defaults can move into the package {@code
 *       image}, and become part of the digests. They must still yield to patches and plug-ins.
 * </ul>
 */
@NullMarked
package dev.slipway.kubernetes.internal.render.compatibility;

import org.jspecify.annotations.NullMarked;
