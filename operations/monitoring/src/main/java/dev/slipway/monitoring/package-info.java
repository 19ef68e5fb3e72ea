/**
 * Monitoring of a cluster: metrics of every node, the lag of consumer groups, Prometheus with
 * alerts, and dashboards for Grafana. It is enabled with {@code monitoring(...)} in the description
 * of the cluster, and is available on Kubernetes if this artifact is on the class path.
 *
 * <pre>{@code
 * cluster().zookeeper(3).kafka(3)
 *     .monitoring(m -> m.consumerLag().prometheus(p -> p.storage("20Gi")))
 *     .build();
 * }</pre>
 */
@NullMarked
package dev.slipway.monitoring;

import org.jspecify.annotations.NullMarked;
