/** The objects of a cluster as values: rendered manifests, patches for them, and their labels. */
@NullMarked
package dev.slipway.kubernetes.manifest;

import org.jspecify.annotations.NullMarked;
