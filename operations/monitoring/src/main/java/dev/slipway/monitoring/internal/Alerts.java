package dev.slipway.monitoring.internal;

import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.model.PrometheusSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.CompanionPlan;
import dev.slipway.core.plan.MonitoringPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.PortPlan;
import dev.slipway.core.plan.WorkloadPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The alerts of a cluster. Each reports a cause: an alert does not fire if its problem follows from
 * one that another alert already reports.
 */
final class Alerts {
  /**
   * The used part of a volume at which the alert fires. It leaves space for records that are
   * written before an administrator reacts.
   */
  private static final double NEARLY_FULL = 0.85;

  private final ClusterPlan plan;
  private final Duration alertAfter;
  private final Duration interval;
  private final String namespace;
  private final LabelSelector selector;

  Alerts(ClusterPlan plan) {
    this.plan = plan;
    PrometheusSpec specified =
        plan.spec()
            .monitoring()
            .flatMap(spec -> spec.prometheus())
            .orElseGet(() -> PrometheusSpec.builder().build());
    this.alertAfter = specified.patience();
    this.interval = specified.interval();
    this.namespace = plan.spec().namespaces().kafka();
    this.selector = LabelSelector.exact(plan.name(), namespace);
  }

  /** Returns the alerts as rule groups, for a Prometheus rule file or a PrometheusRule. */
  Map<String, Object> groups() {
    Map<String, Object> group = new LinkedHashMap<>();
    group.put("name", "slipway-" + plan.name());
    group.put(
        "rules",
        all().stream().map(alert -> alert.rule(plan.name(), namespace, alertAfter)).toList());
    return Map.of("groups", List.of(group));
  }

  List<Alert> all() {
    List<Alert> alerts = new ArrayList<>();
    if (plan.workload(NodeRole.BROKER).flatMap(Alerts::metrics).isPresent()) {
      addBrokerAlerts(alerts);
      plan.workloads().forEach(workload -> addQuorumAlerts(workload, alerts));
      addDiskAlerts(alerts);
      addChangeAlerts(alerts);
      SecurityPlan.of(plan).ifPresent(security -> addCertificateAlerts(alerts));
      if (JmxExporterRules.readsKeys(plan)) {
        addProviderAlert(alerts);
      }
    }
    if (plan.monitoring()
        .flatMap(monitoring -> monitoring.companion(CompanionPlan.Role.LAG_EXPORTER))
        .isPresent()) {
      addLagAlerts(alerts);
    }
    return alerts;
  }

  private static Optional<PortPlan> metrics(WorkloadPlan workload) {
    return workload.port(MonitoringPlan.PORT);
  }

  private void addBrokerAlerts(List<Alert> alerts) {
    String up = selector.up(NodeRole.BROKER.word());
    int all = plan.brokers().size();
    alerts.add(
        new Alert(
            "KafkaBrokerDown",
            // The Prometheus operator creates no target for a pod without an address.
            up + " == 0 or count(" + up + ") < " + all + " or absent(" + up + ")",
            "critical",
            "{{ if $labels.pod }}{{ $labels.pod }} does not respond{{ else }}a broker has no"
                + " running pod{{ end }}",
            "Check its pod, its log and its Kubernetes node."));
    String controllers = "sum(" + selector.of(KafkaMetric.ACTIVE_CONTROLLERS) + ")";
    alerts.add(
        new Alert(
            "KafkaNoController",
            (plan.workload(NodeRole.CONTROLLER).isPresent() ? orNone(controllers) : controllers)
                + " < 1",
            "critical",
            "no controller is elected",
            "Topics, leaders and groups can't change until there is one. Check that the"
                + " ZooKeeper servers or controllers have a quorum."));
    alerts.add(
        new Alert(
            "KafkaPartitionsOffline",
            "max(" + selector.of(KafkaMetric.OFFLINE_PARTITIONS) + ") > 0",
            "critical",
            "{{ $value }} partitions have no leader",
            "Clients can't write to or read from them. Restore the brokers with their replicas."));
    alerts.add(
        new Alert(
            "KafkaPartitionsUnderReplicated",
            "sum("
                + selector.of(KafkaMetric.UNDER_REPLICATED)
                + ") > 0 unless on () sum("
                + up
                + ") < "
                + all,
            "warning",
            "{{ $value }} partitions are under-replicated, though all brokers respond",
            "Check for a broker that is slow, has a failed disk, or can't reach the others."));
  }

  /**
   * Adds the alert for the ZooKeeper servers or controllers, unless the brokers are the
   * controllers.
   */
  private void addQuorumAlerts(WorkloadPlan keepers, List<Alert> alerts) {
    if (keepers.role() == NodeRole.BROKER) {
      return;
    }
    boolean zookeeper = keepers.role() == NodeRole.ZOOKEEPER;
    LabelSelector its = LabelSelector.exact(plan.name(), keepers.identity().namespace());
    alerts.add(
        new Alert(
            zookeeper ? "ZooKeeperQuorumIncomplete" : "KafkaQuorumIncomplete",
            orNone("sum(" + its.up(keepers.role().word()) + ")") + " < " + keepers.replicas(),
            "warning",
            "{{ $value }} of "
                + keepers.replicas()
                + (zookeeper ? " ZooKeeper servers" : " controllers")
                + " respond",
            "The quorum is lost if fewer than " + keepers.minAvailable() + " are left."));
  }

  /**
   * Replaces an empty result by 0. If all nodes are down there are no series to sum up, and the
   * alert would not fire.
   */
  private static String orNone(String sum) {
    return "(" + sum + " or vector(0))";
  }

  private void addDiskAlerts(List<Alert> alerts) {
    WorkloadPlan brokers = plan.workload(NodeRole.BROKER).orElseThrow();
    if (brokers.spec().storage() instanceof StorageSpec.Persistent volume) {
      alerts.add(
          new Alert(
              "KafkaDiskNearlyFull",
              "sum by (pod) ("
                  + selector.of(KafkaMetric.LOG_SIZE)
                  + ") > "
                  + (long) (NEARLY_FULL * volume.size().bytes()),
              "warning",
              "the logs of {{ $labels.pod }} use {{ $value | humanize1024 }}B of " + volume.size(),
              "A broker stops when its disk is full. Reduce retention.bytes of the largest topics,"
                  + " or use larger volumes."));
    }
  }

  /** Adds the alerts for what an interrupted change leaves. Neither fires while partitions move. */
  private void addChangeAlerts(List<Alert> alerts) {
    String unlessMoving =
        " unless on () sum(" + selector.of(JmxExporterRules.REASSIGNING) + ") > 0";
    String hourAgo = "time() - " + Duration.ofHours(1).toSeconds();
    alerts.add(
        new Alert(
            "KafkaDeploymentUnfinished",
            "min("
                + selector.of(JmxExporterRules.UNFINISHED)
                + " > 0) < "
                + hourAgo
                + " unless on () max("
                + selector.of("process_start_time_seconds")
                + ") > "
                + hourAgo
                + unlessMoving,
            "warning",
            "a deployment is unfinished, and no server has restarted for an hour",
            "Deploy the specification again, which continues. diff(...) lists the remaining steps."));
    alerts.add(
        new Alert(
            "KafkaThrottleRemains",
            "max(" + selector.of(JmxExporterRules.THROTTLED) + ") > 0" + unlessMoving,
            "warning",
            "replication is throttled, though no partition moves",
            "A broker that falls behind may never catch up. Deploy again, which removes the throttle of Slipway. Remove another by kafka-reassign-partitions.sh --verify."));
  }

  private void addCertificateAlerts(List<Alert> alerts) {
    // A deployment in each week renews certificates before the alert fires.
    alerts.add(
        new Alert(
            "KafkaCertificateDue",
            "min by (owner) ("
                + selector.of(JmxExporterRules.CERTIFICATE_DUE)
                + ") < time() - "
                + Duration.ofDays(7).toSeconds(),
            "warning",
            "the certificate of {{ $labels.owner }} has been due for a week",
            "Deploy the cluster or renew its certificates, then restart the clients. verify() names the first five that are due, and counts the others."));
  }

  private void addProviderAlert(List<Alert> alerts) {
    // Brokers read the keys every five minutes, so a single failure raises no alert.
    alerts.add(
        new Alert(
            "KafkaSigningKeysStale",
            "min("
                + selector.of(JmxExporterRules.STALE_KEYS)
                + " > 0) < time() - "
                + Duration.ofMinutes(15).toSeconds(),
            "warning",
            "a broker hasn't read the signing keys of an identity provider for 15 minutes",
            "It accepts tokens of withdrawn keys, and refuses those of new keys. Let the brokers reach the provider. Their logs have the reason."));
  }

  private void addLagAlerts(List<Alert> alerts) {
    Duration window =
        alertAfter.compareTo(interval.multipliedBy(4)) < 0 ? interval.multipliedBy(4) : alertAfter;
    String exporter = selector.up(CompanionPlan.Role.LAG_EXPORTER.word());
    String lag =
        selector.of("kafka_consumergroup_lag") + "[" + PrometheusDurations.text(window) + "]";
    alerts.add(
        new Alert(
            "KafkaConsumerLagGrows",
            "sum by (consumergroup, topic) (delta("
                + lag
                + ")) > 0 and sum by (consumergroup, topic) (min_over_time("
                + lag
                + ")) > 0",
            "warning",
            "group {{ $labels.consumergroup }} falls behind on {{ $labels.topic }}",
            "Its consumers have stopped, or are slower than the producers. The group misses records"
                + " that the topic deletes before they are read."));
    alerts.add(
        new Alert(
            "KafkaConsumerLagUnknown",
            exporter + " == 0 or absent(" + exporter + ")",
            "warning",
            "the lag of consumer groups is not measured",
            "Check the log of the exporter."));
  }
}
