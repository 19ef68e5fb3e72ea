/**
 * The two kinds of the Service Mesh Interface that allow TCP connections: a <em>route</em> is a set
 * of ports, and a <em>traffic target</em> allows identities to use them. The interface is archived
 * and won't change.
 */
@NullMarked
package dev.slipway.mesh.osm.internal.smi;

import org.jspecify.annotations.NullMarked;
