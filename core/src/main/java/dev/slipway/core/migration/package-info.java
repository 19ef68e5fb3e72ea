/** The result of a rehearsal of the migration from ZooKeeper to KRaft. */
@NullMarked
package dev.slipway.core.migration;

import org.jspecify.annotations.NullMarked;
