package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.exposure.Exposures.loadBalancerPerBroker;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.junit5.change.Ledger;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Shows on real servers what the simulation shows for each kind of change: a change by hand, a
 * broker that lags, and addresses that come late.
 */
@Tag("cluster")
@Order(1)
class DisturbedChangesClusterTest {
  private static final String NAME = "disturbed";
  private static final String PENDING = "fixture.local/load-balancer";
  private static final ConfigResource PAYMENTS =
      new ConfigResource(ConfigResource.Type.TOPIC, "payments");
  private static final ClusterSpec SPEC =
      cluster(NAME)
          .kraft(kraft -> kraft.controllers(1).storage(persistent("1Gi")))
          .kafka(kafka ->
              kafka
                  .brokers(3)
                  .storage(persistent("1Gi"))
                  .topic(PAYMENTS.name(), topic -> topic.setting("retention.ms", "3600000")))
          .expose(nodePortPerBroker())
          .build();

  @RegisterExtension private final RealCluster real = RealCluster.connect();

  @Test
  @Repeat
  void comparesWithRunningBrokersAndKeepsAddresses() throws Exception {
    real.registerNamespace(NAME);
    try (KubernetesDeployment kafka = real.target().deploy(SPEC);
        Admin admin = Admin.create(kafka.clientSettings());
        Ledger ledger = Ledger.open(kafka)) {
      listsChangesByHand(admin);
      ClusterSpec more = createsTopicWhileBrokerLags(kafka, admin, ledger);
      keepsNodePortsUntilLoadBalancersHaveAddresses(more, ledger);
    }
  }

  private void listsChangesByHand(Admin admin) throws Exception {
    String undisturbed = real.target().diff(SPEC).summary().approval();
    admin.createTopics(List.of(new NewTopic("clicks", 1, (short) 2))).all().get();
    admin
        .incrementalAlterConfigs(
            Map.of(
                PAYMENTS,
                List.of(
                    new AlterConfigOp(
                        new ConfigEntry("retention.ms", "-1"), AlterConfigOp.OpType.SET))))
        .all()
        .get();

    Until.met(() -> !real.target().diff(SPEC).summary().kept().isEmpty());
    assertThat(real.target().diff(SPEC).summary().has(Risk.Kind.DELETES_DATA)).isFalse();
    Until.met(() -> {
      Changes changes = undoing().diff(SPEC);
      return changes.summary().has(Risk.Kind.DELETES_DATA)
          && changes.explain().contains("payments retention.ms -1 → 3600000")
          && changes.explain().contains("Topic clicks: replicas 2 → 3");
    });
    assertThatThrownBy(() -> undoing().deployApproved(SPEC, undisturbed))
        .isInstanceOf(ApplyException.class)
        .satisfies(hasCode(FailureCode.NOT_APPROVED));
  }

  private KubernetesTarget undoing() {
    return real.target().undoManualChanges("topic/" + PAYMENTS.name());
  }

  private ClusterSpec createsTopicWhileBrokerLags(
      KubernetesDeployment kafka, Admin admin, Ledger ledger) throws Exception {
    ClusterSpec more = cluster(SPEC).kafka(brokers -> brokers.topic("refunds")).build();
    ledger.awaitMore(20);
    try (SlowFollowers followers = new SlowFollowers(kafka)) {
      real.client().pods().inNamespace(NAME).withName(NAME + "-broker-2").delete();
      SlowFollowers.awaitLagging(real.client(), NAME, NAME + "-broker-2");
      Changes changes = undoing().diff(more);
      assertThat(changes.explain()).contains("Topic refunds", "payments retention.ms -1 → 3600000");
      assertThat(changes.summary().notCompared()).isNotEmpty();

      FutureTask<Void> deployment = new FutureTask<>(() -> undoing().deploy(more).close(), null);
      new Thread(deployment).start();
      Until.met(() -> admin.listTopics().names().get().contains("refunds"));
      assertThat(deployment).isNotDone();
      followers.release();
      deployment.get();
    }
    return more;
  }

  private void keepsNodePortsUntilLoadBalancersHaveAddresses(ClusterSpec deployed, Ledger ledger)
      throws Exception {
    List<String> pods = pods();

    KubernetesTarget interrupted =
        real.target()
            .progress(event -> {
              if (event.message().contains("has no address yet")) {

                throw new IllegalCallerException(event.message());
              }
            });
    ClusterSpec pending =
        cluster(deployed)
            .expose(loadBalancerPerBroker().openToAll().annotation(PENDING, "none"))
            .build();
    assertThatThrownBy(() -> interrupted.deploy(pending))
        .isInstanceOf(IllegalCallerException.class);
    assertThat(pods()).isEqualTo(pods);
    ledger.awaitMore(20);
    ledger.check();

    ClusterSpec balanced = cluster(deployed).expose(loadBalancerPerBroker().openToAll()).build();
    try (KubernetesDeployment changed = real.target().deploy(balanced)) {
      assertThat(pods()).doesNotContainAnyElementsOf(pods);
      Verified.within(Until.LIMIT, changed);
    }
  }

  private List<String> pods() {
    return real.client().pods().inNamespace(NAME).list().getItems().stream()
        .filter(pod -> pod.getMetadata().getName().contains("broker"))
        .map(pod -> pod.getMetadata().getUid())
        .toList();
  }
}
