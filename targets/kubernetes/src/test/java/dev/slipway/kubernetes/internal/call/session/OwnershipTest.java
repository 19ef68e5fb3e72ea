package dev.slipway.kubernetes.internal.call.session;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.claim;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.find;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.kraft;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.refusal;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.running;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.zookeeper;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.core.plan.CompanionPlan;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.manifest.Labels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntryBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnershipTest {
  private final List<HasMetadata> objects = running(zookeeper(1, 2));
  private final Pod pod = find(Pod.class, "orders-broker-0", objects);

  private Pod labelled(Map<String, String> labels) {
    return pod.edit().editMetadata().withLabels(labels).endMetadata().build();
  }

  @Test
  void findsOwnerByLabels() {
    Pod alias = labelled(Ownership.aliases("orders", "home"));

    assertThat(refusal(() -> Ownership.requireOwn("orders", pod))).isEmpty();
    assertThat(refusal(() -> Ownership.requireOwn("other", pod)))
        .startsWith("NOT_OWNED")
        .contains("Pod orders/orders-broker-0 belongs");
    assertThat(List.of(pod, alias)).map(Ownership::isAlias).containsExactly(false, true);
    assertThat(List.of(labelled(Ownership.selector("orders")), alias))
        .map(other -> Ownership.sameOwner(pod, other))
        .containsExactly(true, false);
    assertThat(Ownership.routedListener(labelled(Map.of(InternalLabels.ROUTE_OF, "public"))))
        .contains("public");
  }

  @Test
  void findsWorkloadsOfMonitoring() {
    Map<String, String> labels = Map.of(Labels.COMPONENT, CompanionPlan.Role.LAG_EXPORTER.word());
    StatefulSet brokers = find(StatefulSet.class, "orders-broker", objects);

    assertThat(
            List.<HasMetadata>of(
                brokers.edit().editMetadata().withLabels(labels).endMetadata().build(),
                brokers,
                labelled(labels)))
        .map(Ownership::isMonitoring)
        .containsExactly(true, false, false);
  }

  @ParameterizedTest
  @CsvSource({
    "kubectl-expose, false, true",
    "velero, true, true",
    "velero, false, false",
    "velero slipway, true, false",
    "'', true, false"
  })
  void findsCopiesByFieldManagers(String managers, boolean isApplied, boolean isCopy) {
    pod.getMetadata()
        .setManagedFields(
            Stream.of(managers.split(" ", -1))
                .filter(name -> !name.isEmpty())
                .map(name -> new ManagedFieldsEntryBuilder().withManager(name).build())
                .toList());
    pod.getMetadata().setAnnotations(isApplied ? Map.of(Ownership.APPLIED, "any") : Map.of());

    assertThat(Ownership.isCopy(pod)).isEqualTo(isCopy);
  }

  @ParameterizedTest
  @CsvSource({
    "data-orders-broker-7, false, true",
    "data-orders-broker-7, true, true",
    "backup-1, true, false",
    "other-1, false, true",
    "backup, false, false"
  })
  void tellsClaimsOfNodesFromClones(String name, boolean isCloned, boolean expected) {
    PersistentVolumeClaim claim =
        claim("orders-broker-0", objects)
            .edit()
            .editMetadata()
            .withName(name)
            .endMetadata()
            .build();

    assertThat(
            ClusterClaims.isOfNodes(
                zookeeper(1, 2),
                isCloned
                    ? claim
                        .edit()
                        .editSpec()
                        .withNewDataSource(null, "PersistentVolumeClaim", "old")
                        .endSpec()
                        .build()
                    : claim))
        .isEqualTo(expected);
  }

  @Test
  void findsClaimsOfControllersOnlyInMigration() {
    ClusterSpec migrating =
        zookeeper(1, 2).toBuilder()
            .migration(
                new MigrationSpec(
                    KraftSpec.builder().controllers(1).build(),
                    MigrationSpec.Phase.CONTROLLER_REMOVAL))
            .build();
    HasMetadata controller = claim("orders-controller-0", running(kraft(1, 1)));

    assertThat(List.of(controller, claim("orders-broker-0", objects), pod))
        .map(object -> ClusterClaims.isOfControllers(migrating, object))
        .containsExactly(true, false, false);
    assertThat(ClusterClaims.isOfControllers(kraft(1, 1), controller)).isFalse();
  }
}
