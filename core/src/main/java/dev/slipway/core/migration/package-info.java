/** The migration from ZooKeeper to KRaft: its phases, its checks and its rehearsal. */
@NullMarked
package dev.slipway.core.migration;

import org.jspecify.annotations.NullMarked;
