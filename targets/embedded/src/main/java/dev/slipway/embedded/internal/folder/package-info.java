/** Folders of clusters. Each has one JVM as its owner, and is deleted after that has ended. */
@NullMarked
package dev.slipway.embedded.internal.folder;

import org.jspecify.annotations.NullMarked;
