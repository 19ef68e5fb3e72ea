package dev.slipway.it.kubernetes;

import static dev.slipway.core.internal.layout.NodeStorage.ephemeralByDefault;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.PortPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LimitRangeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests first deployments on Kubernetes clusters with other storage, policies and networks. */
@Tag("cluster")
@Repeat
class EnvironmentsClusterTest {

  /** A policy that sets resources like GKE Autopilot, and extends lists like Kyverno's samples. */
  private static final String POLICY =
      """
      apiVersion: admissionregistration.k8s.io/v1
      kind: MutatingAdmissionPolicy
      metadata: {name: mutated}
      spec:
        matchConstraints:
          namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: mutated}}
          resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [statefulsets]}]
        reinvocationPolicy: Never
        mutations:
          - patchType: JSONPatch
            jsonPatch:
              expression: >-
                [JSONPatch{op: "add", path: "/spec/template/spec/containers/0/resources/requests/cpu", value: "250m"},
                 JSONPatch{op: "add", path: "/spec/template/spec/containers/0/imagePullPolicy", value: "Never"}]
          - patchType: ApplyConfiguration
            applyConfiguration:
              expression: >-
                Object{spec: Object.spec{template: Object.spec.template{spec: Object.spec.template.spec{
                containers: [Object.spec.template.spec.containers{name: "broker",
                env: [Object.spec.template.spec.containers.env{name: "TEAM", value: "platform"}]}]}}}}
      ---
      apiVersion: admissionregistration.k8s.io/v1
      kind: MutatingAdmissionPolicyBinding
      metadata: {name: mutated}
      spec: {policyName: mutated}
      """;

  @RegisterExtension final RealCluster real = RealCluster.connect();

  private static ClusterSpec stored(StorageSpec storage) {
    return cluster("classless")
        .kraft()
        .kafka(kafka -> kafka.brokers(1).storage(storage))
        .inExistingNamespace("classless")
        .build();
  }

  @Test
  void refusesMissingClassAndReplacesUnboundClaims() throws Exception {
    real.createNamespace("classless");
    ClusterSpec mistyped = stored(persistent("1Gi", "stnadard"));

    assertThat(real.target().diff(mistyped).changes())
        .filteredOn(change -> change.action() == Action.REFUSE)
        .hasSize(1);
    assertThatThrownBy(() -> real.target().deploy(mistyped))
        .satisfies(hasCode(FailureCode.NODES_NOT_READY))
        .hasMessageContaining("the StorageClass 'stnadard' does not exist; existing classes: ")
        .hasMessageContaining("standard");
    assertThat(real.client().services().inNamespace("classless").list().getItems()).isEmpty();

    // This account may not list StorageClasses.
    try (KubernetesClient limited =
        real.clientWithToken(
            DocumentedRole.token(real.client(), "classless", DocumentedRole.role()))) {
      KubernetesTarget target = RealCluster.target(limited);
      assertThatThrownBy(() -> target.deploy(mistyped))
          .hasMessageContaining("data-classless-broker-0 gets no volume")
          .hasMessageContaining("kubectl get storageclass");

      ClusterSpec corrected = stored(persistent("1Gi"));
      assertThat(target.diff(corrected).changes())
          .noneMatch(change -> change.action() == Action.REFUSE)
          .filteredOn(change -> change.action() == Action.REMOVE)
          .hasSize(3);
      try (KubernetesDeployment kafka = target.deploy(corrected)) {
        kafka.verify(Until.LIMIT).orThrow();
      }
      assertThat(target.diff(corrected).changes()).isEmpty();
      assertThatThrownBy(() -> target.deploy(mistyped))
          .satisfies(hasCode(FailureCode.UNSUPPORTED_CHANGE));
    }
  }

  @Test
  void tellsAdmissionPoliciesFromChangesByHand() throws Exception {
    real.createNamespace("mutated");
    ClusterSpec spec =
        ephemeralByDefault(
            cluster("mutated")
                .kraft()
                .kafka(kafka -> kafka.brokers(1).resources(size -> size.cpu("100m").memory("1Gi")))
                .inExistingNamespace("mutated")
                .build());
    List<HasMetadata> policy =
        real.client()
            .load(new ByteArrayInputStream(POLICY.getBytes(StandardCharsets.UTF_8)))
            .create();
    try {
      StatefulSet planned =
          real.target().manifests(spec).objects(StatefulSet.class).findFirst().orElseThrow();
      Resource<StatefulSet> set = real.client().resource(planned);
      Until.met(() -> set.dryRun().create().toString().contains("TEAM"));
      real.target().deploy(spec).close();

      assertThat(real.target().diff(spec).changes()).isEmpty();
      Changes larger =
          real.target()
              .diff(
                  cluster(spec)
                      .kafka(kafka -> kafka.resources(size -> size.cpu("100m").memory("2Gi")))
                      .build());
      assertThat(larger + larger.explain())
          .contains("2Gi")
          .doesNotContain("250m")
          .doesNotContain("Never");

      String mount =
          "[{\"op\":\"replace\",\"path\":\"/spec/template/spec/containers/0/volumeMounts/0/mountPath\",\"value\":\"%s\"}]";
      set.patch(PatchContext.of(PatchType.JSON), mount.formatted("/elsewhere"));
      assertThat(real.target().diff(spec).explain())
          .containsPattern("volumeMounts.* was changed outside Slipway");
      set.patch(
          PatchContext.of(PatchType.JSON),
          mount.formatted(
              planned
                  .getSpec()
                  .getTemplate()
                  .getSpec()
                  .getContainers()
                  .get(0)
                  .getVolumeMounts()
                  .get(0)
                  .getMountPath()));

      PatchContext merge = PatchContext.of(PatchType.STRATEGIC_MERGE);
      String broker =
          "{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"broker\",%s}]}}}}";
      set.patch(merge, broker.formatted("\"resources\":{\"limits\":{\"memory\":\"3Gi\"}}"));
      assertThat(real.target().diff(spec).explain())
          .contains("limits.memory was changed outside Slipway");
      set.patch(merge, broker.formatted("\"env\":[{\"name\":\"DEBUG\",\"value\":\"1\"}]"));
      assertThat(real.target().diff(spec).explain()).contains("env was changed outside Slipway");
    } finally {
      real.client().resourceList(policy).delete();
    }
  }

  @Test
  void fitsLimitRangeOpensOnlyPlannedPortsAndNamesUnreachableNodePort() {
    real.createNamespace("laptop");
    real.client()
        .resource(
            new LimitRangeBuilder()
                .withNewMetadata()
                .withNamespace("laptop")
                .withName("small")
                .endMetadata()
                .withNewSpec()
                .addNewLimit()
                .withType("Container")
                .addToDefault("memory", new Quantity("512Mi"))
                .endLimit()
                .endSpec()
                .build())
        .create();
    ClusterSpec spec =
        ephemeralByDefault(
            cluster("laptop")
                .zookeeper(1)
                .kafka(1)
                .expose(nodePortPerBroker().host("127.0.0.1"))
                .inExistingNamespace("laptop")
                .build());

    try (KubernetesDeployment kafka = real.target().deploy(spec)) {
      assertThat(kafka.verify(Until.LIMIT).failures())
          .singleElement()
          .satisfies(failure -> {
            assertThat(failure.probe()).isEqualTo("reachability");
            assertThat(failure.cause()).contains("forwarded port", "portForward()");
          });

      assertThat(shell("laptop-zookeeper-0").run("cat /proc/1/cmdline")).contains("-Xmx256m");
      assertThat(
              shell("laptop-broker-0").run("java $KAFKA_HEAP_OPTS -XX:+PrintFlagsFinal -version"))
          .containsPattern("\\sMaxHeapSize += " + (256 << 20));
      for (WorkloadPlan nodes : kafka.plan().workloads()) {
        assertThat(
                shell(nodes.nodes().get(0).name())
                    .run("cat /proc/net/tcp /proc/net/tcp6")
                    .lines()
                    .map(line -> line.strip().split(" +"))
                    .filter(fields -> fields[3].equals("0A"))
                    .map(fields -> Integer.parseInt(fields[1].replaceFirst(".*:", ""), 16)))
            .isNotEmpty()
            .isSubsetOf(nodes.ports().stream().map(PortPlan::number).toList());
      }
    }
  }

  private PodShell shell(String pod) {
    return new PodShell(real.client(), "laptop", pod);
  }
}
