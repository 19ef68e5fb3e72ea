/**
 * Rendering of monitoring for Kubernetes; not part of the API. The package is loaded only if {@code
 * slipway-kubernetes} is on the class path.
 *
 * <ul>
 *   <li>Metrics are in {@code KafkaMetric}, alerts in {@code Alerts}, and panels in {@code
 *       ClusterDashboards}. {@code AlertRulesTest}, {@code ScrapeTest} and {@code
 *       MonitoringClusterTest} check them.
 *   <li>A further monitoring workload is a new {@code CompanionPlan.Role}. The compiler finds each
 *       {@code switch} without a default. {@code MonitoringProvider} returns its {@code
 *       CompanionProgram}.
 *   <li>A different monitoring module implements {@code MonitoringRenderer}, and is named in {@code
 *       META-INF/services}.
 * </ul>
 */
@NullMarked
package dev.slipway.monitoring.internal;

import org.jspecify.annotations.NullMarked;
