package dev.slipway.it.kubernetes;

import static dev.slipway.core.internal.layout.NodeStorage.ephemeralByDefault;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Progress;
import dev.slipway.kubernetes.manifest.Patches;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the error of a failed deployment names the node, the condition and the cause. */
@Tag("cluster")
class FaultsClusterTest {

  private final List<Progress> progress = new CopyOnWriteArrayList<>();
  @RegisterExtension final RealCluster real = RealCluster.connect();

  private KubernetesTarget target() {
    return real.target().progress(progress::add);
  }

  private void assertProgressContains(String text) {
    assertThat(progress).extracting(Progress::message).anyMatch(message -> message.contains(text));
  }

  @Test
  void reportsMissingImageAndUnboundVolume() {
    ClusterSpec spec =
        ephemeralByDefault(
            cluster("fault-pull")
                .kraft(
                    kraft -> kraft.controllers(1).storage(persistent("1Gi", "without-provisioner")))
                .kafka(kafka -> kafka.brokers(1).image("registry.invalid/kafka:none"))
                .build());
    StorageClass withoutProvisioner =
        new StorageClassBuilder()
            .withNewMetadata()
            .withName("without-provisioner")
            .endMetadata()
            .withProvisioner("example.com/not-installed")
            .build();

    real.registerNamespace(spec.name());
    real.client().resource(withoutProvisioner).serverSideApply();
    try {
      TimedOut.assertError(
          target(),
          spec,
          FailureCode.NODES_NOT_READY,
          error -> {
            error
                .hasMessageContaining("fault-pull-broker-0")
                .hasMessageContaining("registry.invalid/kafka:none")
                .hasMessageContaining("Failed")
                .hasMessageContaining("fault-pull-controller-0")
                .hasMessageContaining("unbound");
            assertProgressContains("ImagePull");
            assertProgressContains("unbound");
          });
    } finally {
      real.client().resource(withoutProvisioner).delete();
    }
  }

  @Test
  void failsEarlyForInvalidImageName() {
    ClusterSpec spec = ephemeralByDefault(cluster("fault-image").kraft().kafka(1).build());
    KubernetesTarget target =
        target()
            .patched(
                Patches.none()
                    .patch(
                        StatefulSet.class,
                        "fault-image-broker",
                        set -> {
                          set.getSpec()
                              .getTemplate()
                              .getSpec()
                              .getContainers()
                              .get(0)
                              .setImage("NO:such:name");
                          return set;
                        }));
    real.registerNamespace("fault-image");

    assertThatThrownBy(() -> target.deploy(spec))
        .isInstanceOf(NotReadyException.class)
        .satisfies(hasCode(FailureCode.NODES_NOT_READY))
        .hasMessageContaining("can't become ready")
        .hasMessageContaining("InvalidImageName");
  }

  @Test
  void failsEarlyForInvalidBrokerSettings() {
    ClusterSpec spec =
        ephemeralByDefault(
            cluster("fault-setting")
                .zookeeper(1)
                .kafka(kafka -> kafka.brokers(1).setting("inter.broker.protocol.version", "9.9"))
                .build());

    real.registerNamespace(spec.name());
    assertThatThrownBy(() -> target().deploy(spec))
        .isInstanceOf(NotReadyException.class)
        .satisfies(hasCode(FailureCode.NODES_NOT_READY))
        .hasMessageContaining("fault-setting-broker-0")
        .hasMessageContaining("can't become ready")
        .hasMessageContaining("the broker refuses its settings")
        .hasMessageContaining("inter.broker.protocol.version");
  }

  @Test
  void failsEarlyForExceededQuota() throws Exception {
    real.createNamespace("fault-quota");
    real.client()
        .resource(
            new ResourceQuotaBuilder()
                .withNewMetadata()
                .withNamespace("fault-quota")
                .withName("no-pod")
                .endMetadata()
                .withNewSpec()
                .addToHard("pods", new Quantity("0"))
                .endSpec()
                .build())
        .create();
    // A quota applies once it has a status.
    Until.met(() -> {
      var status =
          real.client()
              .resourceQuotas()
              .inNamespace("fault-quota")
              .withName("no-pod")
              .require()
              .getStatus();
      return status != null && status.getUsed().containsKey("pods");
    });
    ClusterSpec spec =
        ephemeralByDefault(
            cluster("fault-quota").kraft().kafka(1).inExistingNamespace("fault-quota").build());

    assertThatThrownBy(() -> target().deploy(spec))
        .isInstanceOf(NotReadyException.class)
        .satisfies(hasCode(FailureCode.NODES_NOT_READY))
        .hasMessageContaining("can't become ready")
        .hasMessageContaining("exceeded quota: no-pod");
    assertProgressContains("exceeded quota");
  }

  @Test
  @Repeat
  void failsEarlyForDenyingWebhook(@TempDir Path folder) throws Exception {
    // Some API servers of 1.20 are built without support for webhooks.
    assumeMinorVersion(25);
    real.createNamespace("fault-webhook");
    ClusterSpec spec =
        ephemeralByDefault(
            cluster("fault-webhook").kraft().kafka(1).inExistingNamespace("fault-webhook").build());

    try (DenyingWebhook webhook =
        DenyingWebhook.of(real.client(), "fault-webhook", "not on a Thursday", folder)) {
      assertThatThrownBy(() -> target().deploy(spec))
          .isInstanceOf(NotReadyException.class)
          .satisfies(hasCode(FailureCode.NODES_NOT_READY))
          .hasMessageContaining("can't become ready")
          .hasMessageContaining("denied the request: not on a Thursday");
      assertProgressContains("denied the request");
      assertThat(webhook.denied()).isPositive();
    }
    target().deploy(spec).close();
  }

  private void assumeMinorVersion(int minimum) {
    String minor = real.client().getKubernetesVersion().getMinor();
    assumeThat(Integer.parseInt(minor.replaceAll("\\D", "")))
        .as("minor version of Kubernetes")
        .isGreaterThanOrEqualTo(minimum);
  }

  @Test
  void explainsPodSecurityViolationOfMesh() {
    // Pod Security is enforced by default from 1.25 on.
    assumeMinorVersion(25);
    real.createNamespace("fault-level");
    real.client()
        .namespaces()
        .withName("fault-level")
        .edit(namespace -> {
          namespace
              .getMetadata()
              .getLabels()
              .put("pod-security.kubernetes.io/enforce", "restricted");
          return namespace;
        });
    ClusterSpec spec =
        ephemeralByDefault(
            cluster("fault-level").kraft().kafka(1).inExistingNamespace("fault-level").build());
    KubernetesTarget injecting =
        target()
            .patched(
                Patches.none()
                    .patch(
                        StatefulSet.class,
                        "fault-level-broker",
                        set -> {
                          set.getSpec()
                              .getTemplate()
                              .getSpec()
                              .getInitContainers()
                              .add(istioInitContainer());
                          return set;
                        }));

    assertThatThrownBy(() -> injecting.deploy(spec))
        .isInstanceOf(NotReadyException.class)
        .satisfies(hasCode(FailureCode.NODES_NOT_READY))
        .hasMessageContaining("can't become ready")
        .hasMessageContaining("violates PodSecurity")
        .hasMessageContaining("istio-cni");
  }

  /** Returns an init container like the one that Istio's webhook adds. */
  private static Container istioInitContainer() {
    return new ContainerBuilder()
        .withName("istio-init")
        .withImage("busybox:1.36")
        .withNewSecurityContext()
        .withNewCapabilities()
        .withAdd("NET_ADMIN", "NET_RAW")
        .endCapabilities()
        .withRunAsUser(0L)
        .withRunAsNonRoot(false)
        .endSecurityContext()
        .build();
  }

  @Test
  @Repeat
  void reportsUnschedulablePod() {
    ClusterSpec spec =
        ephemeralByDefault(
            cluster("fault-place")
                .zookeeper(1)
                .kafka(kafka ->
                    kafka
                        .brokers(1)
                        .placement(placement -> placement.nodeSelector("no-such", "label")))
                .build());

    real.registerNamespace(spec.name());
    TimedOut.assertError(
        target(),
        spec,
        FailureCode.NODES_NOT_READY,
        error ->
            error
                .hasMessageContaining("fault-place-broker-0")
                .hasMessageContaining("Unschedulable")
                .hasMessageNotContaining("fault-place-zookeeper-0:"));
    assertProgressContains("Unschedulable");
  }

  @Test
  @Repeat
  void reportsMissingZooKeeperQuorum() {
    // Without this field, servers that aren't ready can't find each other, and so never become
    // ready.
    KubernetesTarget target =
        target()
            .patched(
                Patches.none()
                    .patch(
                        Service.class,
                        "fault-quorum-zookeeper",
                        service -> {
                          service.getSpec().setPublishNotReadyAddresses(false);
                          return service;
                        }));
    real.registerNamespace("fault-quorum");

    TimedOut.assertError(
        target,
        ephemeralByDefault(cluster("fault-quorum").zookeeper(3).kafka(1).build()),
        FailureCode.NODES_NOT_READY,
        error ->
            error
                .hasMessageContaining(
                    "fault-quorum-zookeeper-0: the pod runs, but is not ready yet")
                .hasMessageContaining(
                    "no quorum, and responds 'This ZooKeeper instance is not currently"));
  }

  @Test
  @Repeat
  void explainsWrongClusterDomain() {
    ClusterSpec spec = ephemeralByDefault(cluster("fault-domain").zookeeper(3).kafka(1).build());
    real.registerNamespace(spec.name());

    TimedOut.assertError(
        target().clusterDomain("corp.example"),
        spec,
        FailureCode.NODES_NOT_READY,
        error -> {
          error
              .hasMessageContaining("fault-domain-zookeeper.fault-domain.svc.corp.example")
              .hasMessageContaining("set KubernetesTarget.clusterDomain(...)");
          assertProgressContains("clusterDomain(...)");
        });
  }

  @Test
  void refusesNodePortOutsideRangeBeforeAnyChange() {
    ClusterSpec spec =
        ephemeralByDefault(
            cluster("fault-port")
                .zookeeper(1)
                .kafka(2)
                .expose(nodePortPerBroker().from(29_000).host("192.0.2.1"))
                .build());
    real.registerNamespace(spec.name());

    assertThatThrownBy(() -> target().deploy(spec))
        .isInstanceOf(ApplyException.class)
        .satisfies(hasCode(FailureCode.API_SERVER_REFUSED))
        .hasMessageContainingAll("fault-port-broker-1-external", "nodePort 29001", "30000-32767");
    assertThat(real.client().namespaces().withName("fault-port").get()).isNull();
    assertThatThrownBy(() -> target().nodePorts(30_000, 32_767).deploy(spec))
        .isInstanceOf(InvalidPlanException.class)
        .hasMessageContaining("PLAN-021");
  }

  @Test
  @Repeat
  void explainsMissingZooKeeperVolumes() {
    real.registerNamespace("fault-mixed");
    ClusterSpec spec =
        cluster("fault-mixed")
            .zookeeper(zookeeper -> zookeeper.servers(1).storage(persistent("1Gi")))
            .kafka(kafka -> kafka.brokers(1).storage(persistent("1Gi")))
            .build();
    target().deploy(spec).delete();
    real.client()
        .persistentVolumeClaims()
        .inNamespace("fault-mixed")
        .withLabels(Map.of("app.kubernetes.io/component", NodeRole.ZOOKEEPER.word()))
        .delete();
    int written = real.writes();

    assertThatThrownBy(() -> target().deploy(spec))
        .isInstanceOf(ApplyException.class)
        .satisfies(hasCode(FailureCode.DATA_AT_RISK))
        .hasMessageContainingAll("1 broker were kept", "no volume of ZooKeeper");
    assertThat(real.writes()).isEqualTo(written);

    ClusterSpec withoutMemory =
        ephemeralByDefault(
            cluster("fault-mixed")
                .zookeeper(1)
                .kafka(kafka -> kafka.brokers(1).storage(persistent("1Gi")))
                .build());
    assertThatThrownBy(() -> target().deploy(withoutMemory))
        .isInstanceOf(ApplyException.class)
        .satisfies(hasCode(FailureCode.DATA_AT_RISK));
  }
}
