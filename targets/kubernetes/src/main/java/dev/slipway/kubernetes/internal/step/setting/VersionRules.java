package dev.slipway.kubernetes.internal.step.setting;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.admin.ClusterAdmin.SettingInForce;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.change.RetentionUnits;
import dev.slipway.core.internal.image.KafkaImage;
import dev.slipway.core.internal.settings.ProtocolSetting;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Compares a plan with the versions that running brokers report. */
final class VersionRules {
  private VersionRules() {}

  /** Checks whether a deployment raises the features of a KRaft cluster. */
  static boolean finalizes(
      BrokerProtocol specified, ClusterAdmin.Versions now, boolean changesImage) {
    return now.finalized().compareTo(specified) < 0
        && (changesImage || now.finalized().compareTo(now.running()) < 0);
  }

  /** Refuses an official image that is older than the format of the metadata. */
  static void requireReadable(ClusterPlan next, BrokerProtocol used) {
    String image = next.workload(NodeRole.BROKER).orElseThrow().image();
    // The tags of other images may be numbers of their own.
    if (image.contains("apache/kafka:")
        && KafkaImage.version(image).filter(version -> version.compareTo(used) < 0).isPresent()) {
      throw new ApplyException(
          FailureCode.UNSUPPORTED_CHANGE,
          "Cluster '%s': image %s is too old for the metadata of the running brokers, which needs Kafka %s or later; nothing was changed\n  fix: keep the present image, or restore a new backup into a second cluster"
              .formatted(next.name(), image, used));
    }
  }

  /**
   * Refuses the restart of the next broker if another one has a later protocol than the specified
   * one.
   */
  static void requireSpecifiedProtocol(
      ClusterPlan plan, int next, Map<Integer, BrokerProtocol> protocols) {
    Optional<BrokerProtocol> specified = ProtocolSetting.effective(plan.spec().kafka());
    protocols.forEach((id, protocol) -> {
      if (protocol.compareTo(protocols.getOrDefault(next, protocol)) > 0
          && protocol.compareTo(specified.orElse(protocol)) > 0) {
        throw new ApplyException(
            FailureCode.UNSUPPORTED_CHANGE,
            "Cluster '%s': broker %d uses the protocol %s with the new image, but version %s is specified. The rolling restart has stopped.\n  fix: set %s to the version in the image, or deploy the former image"
                .formatted(plan.name(), id, protocol, specified.orElseThrow(), Option.VERSION));
      }
    });
  }

  /**
   * Checks whether a dynamic change makes a broker forget its retention.
   *
   * @param broker its settings of {@link RetentionUnits#NAMES}
   */
  static boolean resetsRetention(
      KafkaSpec kafka, Map<String, SettingInForce> broker, Map<String, Optional<String>> changes) {
    Map<String, String> after = new HashMap<>();
    broker.forEach((name, setting) ->
        (name.equals(RetentionUnits.MILLIS) && !changes.containsKey(name)
                ? Optional.of(setting.value())
                : setting.inFile())
            .ifPresent(value -> after.put(name, value)));
    changes.forEach((name, value) -> value.ifPresent(set -> after.put(name, set)));
    return RetentionUnits.isAtRisk(kafka, after);
  }
}
