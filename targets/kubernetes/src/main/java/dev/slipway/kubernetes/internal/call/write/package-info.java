/**
 * The admission of all requests that change Kubernetes or Kafka. Start at {@link
 * dev.slipway.kubernetes.internal.call.write.WriteAdmission}.
 *
 * <p>Code writes to Kubernetes with the {@code KubernetesWriter} of {@code TargetContext.writer()},
 * to Kafka with the {@code AdmittedAdmin} of {@code KubernetesAccess.admin()}, and to ZooKeeper
 * with {@code ZnodeWriter}. {@code WriteRules} in {@code tests/it} forbids changing requests
 * anywhere else. The admission checks each request against {@code WriteScope}, {@code UpdateScope},
 * {@code Acceptance} and the Lease. A call states the first three in its {@code Request}. {@code
 * update} and {@code deployApproved} accept what their changes list ({@code ApprovedChanges}).
 */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.bitnami.*", "dev.slipway.strimzi.*"})
@NullMarked
package dev.slipway.kubernetes.internal.call.write;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
