package dev.slipway.strimzi.internal.deploying;

import dev.slipway.core.internal.layout.NodeStorage;
import dev.slipway.core.internal.settings.SettingsCatalog;
import dev.slipway.core.internal.settings.UpdateMode;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.change.detail.FieldPath;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Resource;
import java.util.ArrayList;
import java.util.List;

/** Finds the changes for which the operator restarts the only broker of a cluster. */
record BrokerRestart(ResourceDifference difference) {

  List<ChangeRisk> risks() {
    List<ChangeRisk> risks = new ArrayList<>();
    if (difference.observed().brokerIds().size() == 1 && restarts()) {
      if (!(NodeStorage.of(difference.plan().spec().kafka()) instanceof StorageSpec.Persistent)) {
        risks.add(ChangeRisk.ofChanges(RiskCode.RECORDS_LOST_BY_RESTART, List.of()));
      }
      risks.add(ChangeRisk.ofChanges(RiskCode.ONLY_BROKER_RESTARTS, List.of()));
    }
    return risks;
  }

  private String version() {
    return difference.plan().spec().kafka().version();
  }

  private boolean restarts() {
    Observed observed = difference.observed();
    Resource kafka = difference.rendered(Kind.KAFKA).get(0);
    return observed.kafkaVersion().filter(running -> !running.equals(version())).isPresent()
        || difference.changedFields(kafka).stream().anyMatch(this::requiresRestart)
        || difference.rendered(Kind.POOL).stream()
            .filter(pool -> pool.name().equals(observed.names().pool(NodeRole.BROKER)))
            .flatMap(pool -> difference.changedFields(pool).stream())
            .anyMatch(field -> !field.is("replicas") && !field.contains("persistentVolumeClaim"));
  }

  private boolean requiresRestart(FieldPath field) {
    if (field.startsWith("kafka", "config")) {
      return SettingsCatalog.kafkaBroker(version())
          .find(field.name(2))
          .filter(setting -> setting.updateMode() != UpdateMode.READ_ONLY)
          .isEmpty();
    }
    return field.startsWith("kafka")
        && !field.is("kafka", "version")
        && !field.startsWith("kafka", "metricsConfig", "valueFrom")
        && !field.contains("networkPolicyPeers");
  }
}
