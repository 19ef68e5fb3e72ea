package dev.slipway.kubernetes;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.kubernetes.internal.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.observe.ClusterSecrets;
import dev.slipway.kubernetes.internal.observe.DeployedPlan;
import dev.slipway.kubernetes.internal.observe.FactsReader;
import dev.slipway.kubernetes.internal.session.TargetContext;
import dev.slipway.kubernetes.render.OwnerObject;
import dev.slipway.kubernetes.render.SecretSource;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects to a running cluster, from the specification and the plan that are stored in it. */
final class ClusterAttacher {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterAttacher.class);

  private final TargetContext target;

  ClusterAttacher(TargetContext target) {
    this.target = target;
  }

  KubernetesDeployment of(String name, String namespace) {
    return new KubernetesDeployment(target, reaching(plan(name, namespace)));
  }

  /** Reads the plan that was deployed last. */
  ClusterPlan plan(String name, String namespace) {
    SecretSource secrets = new ClusterSecrets(target.client());
    ConfigMap owner =
        target.client().configMaps().inNamespace(namespace).withName(OwnerObject.name(name)).get();
    ClusterSpec spec =
        Optional.ofNullable(owner)
            .flatMap(found -> OwnerObject.spec(found, target.providers().json(), secrets))
            .orElseThrow(() -> missing(name, namespace));
    return DeployedPlan.of(
        owner, spec, target.providers(), secrets, new FactsReader(target)::readDeployed);
  }

  /**
   * Falls back to free ports: another open deployment of this cluster may hold the configured ones.
   */
  private KubernetesAccess reaching(ClusterPlan plan) {
    KubernetesAccess access = new KubernetesAccess(target, plan);
    try {
      access.openNamedPorts();
    } catch (InvalidPlanException e) {
      LOG.warn(
          "Other ports are forwarded instead, which bootstrapServers(...) returns: {}",
          e.getMessage());
    }
    return access;
  }

  private static ApplyException missing(String name, String namespace) {
    return new ApplyException(
        FailureCode.NOT_FOUND,
        "Cluster '"
            + name
            + "': not in namespace "
            + namespace
            + " (expected: the ConfigMap "
            + OwnerObject.name(name)
            + ", which every deployed cluster has)\n  fix: deploy the cluster; if it runs in another namespace, pass the namespace of its brokers");
  }
}
