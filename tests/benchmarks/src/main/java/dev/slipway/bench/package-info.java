/** Benchmarks of tests, planning, deployment, restarts, port forwarding and backups. */
@NullMarked
package dev.slipway.bench;

import org.jspecify.annotations.NullMarked;
