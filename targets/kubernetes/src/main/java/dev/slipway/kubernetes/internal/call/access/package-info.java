/**
 * Connections from this JVM to the nodes of a cluster, wherever the JVM runs. They need no exposed
 * ports and no helper processes in the pods.
 *
 * <p>Where the pods' own names can't be resolved, a <em>forwarder</em> listens on the loopback
 * interface of this machine. While it is open, every local process that can connect to the loopback
 * interface can use it. Only listeners without TLS can be forwarded, because the forwarder has to
 * read the responses.
 */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.strimzi.*"})
@NullMarked
package dev.slipway.kubernetes.internal.call.access;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
