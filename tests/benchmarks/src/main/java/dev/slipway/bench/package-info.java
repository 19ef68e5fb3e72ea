/** Benchmarks of planning, startup, deployment, restarts, port forwarding and backups. */
@NullMarked
package dev.slipway.bench;

import org.jspecify.annotations.NullMarked;
