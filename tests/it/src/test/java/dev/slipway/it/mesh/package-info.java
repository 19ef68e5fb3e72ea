/**
 * Tests of clusters in a mesh: their objects case by case, and the connections that these allow. A
 * policy evaluator determines the connections independently of the renderer.
 */
@NullMarked
package dev.slipway.it.mesh;

import org.jspecify.annotations.NullMarked;
