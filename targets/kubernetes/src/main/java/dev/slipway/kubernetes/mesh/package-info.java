/**
 * Checks for clusters in a mesh: of rendered objects, of the mesh before anything is applied, and
 * of the pods afterwards.
 *
 * <p>A <em>finding</em> is a single problem, with a code that {@code docs/problems.md} explains. A
 * <em>report</em> contains all findings of a check. Rules that hold in every mesh are in this
 * package; those of a single mesh are in the module of that mesh, behind {@link
 * dev.slipway.kubernetes.spi.MeshRenderer}.
 */
@NullMarked
package dev.slipway.kubernetes.mesh;

import org.jspecify.annotations.NullMarked;
