/** Checks a migration to KRaft, and reads and compares the metadata of both stores. */
@NullMarked
package dev.slipway.core.internal.migration;

import org.jspecify.annotations.NullMarked;
