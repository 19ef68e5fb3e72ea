/**
 * Tests of exposures and meshes of third parties, and of what they add to the objects of a cluster.
 */
@NullMarked
package dev.slipway.it.contribution;

import org.jspecify.annotations.NullMarked;
