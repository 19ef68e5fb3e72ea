/**
 * Tests that read files of the released commits: specifications, plans, the state of clusters on
 * Kubernetes, a backup and data folders. {@code released/README.md} among the resources describes
 * them.
 */
@NullMarked
package dev.slipway.it.released;

import org.jspecify.annotations.NullMarked;
