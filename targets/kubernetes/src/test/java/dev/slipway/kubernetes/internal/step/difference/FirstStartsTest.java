package dev.slipway.kubernetes.internal.step.difference;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.render.image.DataValidation;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FirstStartsTest {
  private static final String STATEFUL_SET = "orders-zookeeper";

  private final List<HasMetadata> existing = new ArrayList<>();

  @Test
  void exemptsAllServersOfNewCluster() {
    assertThat(exempt()).isEmpty();

    // The first deployment was interrupted.
    pod(STATEFUL_SET + "-0", "False");
    assertThat(exempt()).isEmpty();
  }

  /**
   * Tests a cluster that an earlier version of Slipway has deployed without a record of the first
   * start.
   */
  @Test
  void exemptsNoServerOnceOneIsReady() {
    pod(STATEFUL_SET + "-0", "False");
    pod(STATEFUL_SET + "-2", "True");

    assertThat(exempt()).contains(Set.of());
  }

  @Test
  void readsRecordedExemptions() {
    existing.add(
        new ConfigMapBuilder()
            .withNewMetadata()
            .withNamespace("orders")
            .withName(STATEFUL_SET)
            .endMetadata()
            .addToData(DataValidation.EXEMPT, "")
            .build());
    assertThat(exempt()).contains(Set.of());

    existing.clear();
    existing.add(
        new SecretBuilder()
            .withNewMetadata()
            .withNamespace("orders")
            .withName(STATEFUL_SET)
            .endMetadata()
            .addToData(DataValidation.EXEMPT, "b3JkZXJzLXpvb2tlZXBlci0w")
            .build());
    assertThat(exempt()).contains(Set.of(STATEFUL_SET + "-0"));
  }

  /** Tests servers with volumes of a deleted cluster. The volume of the third server is missing. */
  @Test
  void exemptsServersWithRetainedVolumes() {
    claim(STATEFUL_SET + "-0");
    assertThat(exempt()).isEmpty();

    claim(STATEFUL_SET + "-1");
    assertThat(exempt()).contains(Set.of(STATEFUL_SET + "-0", STATEFUL_SET + "-1"));
  }

  private void pod(String name, String ready) {
    existing.add(
        new PodBuilder()
            .withNewMetadata()
            .withNamespace("orders")
            .withName(name)
            .endMetadata()
            .withNewStatus()
            .addNewCondition()
            .withType("Ready")
            .withStatus(ready)
            .endCondition()
            .endStatus()
            .build());
  }

  private void claim(String node) {
    existing.add(
        new PersistentVolumeClaimBuilder()
            .withNewMetadata()
            .withNamespace("orders")
            .withName("data-" + node)
            .endMetadata()
            .build());
  }

  private Optional<Set<String>> exempt() {
    ClusterSpec spec =
        ClusterSpec.builder()
            .name("orders")
            .zookeeper(zookeeper -> zookeeper.servers(3))
            .kafka(kafka -> kafka.brokers(3))
            .build();
    WorkloadPlan servers =
        Planner.plan(spec, KubernetesFacts.builder().build())
            .workload(NodeRole.ZOOKEEPER)
            .orElseThrow();
    return FirstStarts.exempt(servers, ExistingObjects.of(existing));
  }

  @Test
  void readsOnlyObjectsOfTheseServers() {
    ObjectMeta other =
        new ObjectMetaBuilder().withNamespace("orders").withName("orders-broker").build();
    pod("orders-broker-0", "True");
    existing.add(
        new ConfigMapBuilder().withMetadata(other).addToData(DataValidation.EXEMPT, "").build());
    existing.add(new StatefulSetBuilder().withMetadata(other).build());
    claim(STATEFUL_SET + "-0");
    claim(STATEFUL_SET + "-1");
    assertThat(exempt().orElseThrow()).hasSize(2);

    existing.add(
        new StatefulSetBuilder().withMetadata(other.edit().withName(STATEFUL_SET).build()).build());
    assertThat(exempt()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"'', true", "orders-zookeeper-0, false"})
  void endsWithEmptyFile(String pods, boolean expected) {
    existing.add(
        new ConfigMapBuilder()
            .withNewMetadata()
            .withNamespace("orders")
            .withName(STATEFUL_SET)
            .endMetadata()
            .addToData(DataValidation.EXEMPT, pods)
            .build());

    assertThat(
            FirstStarts.areOver(
                TestClusters.plan(TestClusters.zookeeper(3, 1)).workloads().get(0),
                ExistingObjects.of(existing)))
        .isEqualTo(expected);
  }

  @Test
  void exemptsAllWhileFirstPodStartsOnKeptVolumes() {
    claim(STATEFUL_SET + "-0");
    claim(STATEFUL_SET + "-1");
    pod(STATEFUL_SET + "-0", "False");
    existing.add(
        new ConfigMapBuilder()
            .withNewMetadata()
            .withNamespace("other")
            .withName(STATEFUL_SET)
            .endMetadata()
            .addToData(DataValidation.EXEMPT, "")
            .build());

    assertThat(exempt()).isEmpty();
  }
}
