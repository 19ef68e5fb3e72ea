package dev.slipway.kubernetes.internal.step.apply;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.claim;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.find;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.recorded;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.render;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.running;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.with;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.without;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.zookeeper;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.state.StateField;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.TypedLocalObjectReference;
import io.fabric8.kubernetes.api.model.TypedObjectReference;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class UnboundClaimsTest {

  private static final StorageSpec MISTYPED = StorageSpec.persistent("2Gi", "fsat");
  private static final StorageSpec CORRECTED = StorageSpec.persistent("2Gi", "fast");

  private static ClusterSpec spec(StorageSpec storage) {
    return with(zookeeper(1, 2), kafka -> kafka.storage(storage));
  }

  /** Returns a cluster in which only the ZooKeeper server has a volume. */
  private static List<HasMetadata> pending() {
    List<HasMetadata> objects = running(spec(MISTYPED));
    for (String node : List.of("orders-broker-0", "orders-broker-1")) {
      claim(node, objects).getStatus().setPhase("Pending");
      Pod pod = find(Pod.class, node, objects);
      pod.setSpec(pod.getSpec().edit().build());
    }
    return objects;
  }

  private static List<String> replaced(StorageSpec next, List<HasMetadata> objects) {
    return UnboundClaims.replaced(
            render(spec(next)).objects(StatefulSet.class),
            ExistingObjects.of(objects),
            set -> false)
        .stream()
        .map(object -> object.getMetadata().getName())
        .toList();
  }

  @Test
  void replacesStatefulSetForOtherClassOrSize() {
    for (StorageSpec next :
        List.of(
            CORRECTED,
            StorageSpec.persistent("2Gi"),
            StorageSpec.persistent("1Gi", "fsat"),
            StorageSpec.persistent("3Gi", "fsat"))) {
      assertThat(replaced(next, pending()))
          .containsExactly(
              "orders-broker",
              "orders-broker-0",
              "orders-broker-1",
              "data-orders-broker-0",
              "data-orders-broker-1");
    }
    assertThat(replaced(MISTYPED, pending())).isEmpty();
  }

  @Test
  void keepsStatefulSetWithClaimThatMayHaveData() {
    List<Consumer<PersistentVolumeClaim>> withData =
        List.of(
            claim -> claim.getStatus().setPhase("Bound"),
            claim -> claim.getStatus().setPhase("Lost"),
            claim -> claim.setStatus(null),
            claim -> claim.getSpec().setVolumeName("restored"),
            claim -> claim.getSpec().setSelector(new LabelSelector()),
            claim -> claim.getSpec().setDataSource(new TypedLocalObjectReference()),
            claim -> claim.getSpec().setDataSourceRef(new TypedObjectReference()));
    for (Consumer<PersistentVolumeClaim> change : withData) {
      List<HasMetadata> objects = pending();
      change.accept(claim("orders-broker-1", objects));
      assertThat(replaced(CORRECTED, objects)).isEmpty();
    }
  }

  @Test
  void keepsStatefulSetWithPodThatMayUseVolume() {
    List<HasMetadata> scheduled = pending();
    find(Pod.class, "orders-broker-1", scheduled).getSpec().setNodeName("node1");

    assertThat(replaced(CORRECTED, scheduled)).isEmpty();
    assertThat(replaced(CORRECTED, without("PersistentVolumeClaim .*broker-1", pending())))
        .isEmpty();
    assertThat(replaced(CORRECTED, without("(Pod|PersistentVolumeClaim) .*broker-.", pending())))
        .isEmpty();
  }

  @Test
  void removesVolumesOnlyFromClusterWithoutAny() {
    List<HasMetadata> objects = pending();
    assertThat(replaced(StorageSpec.ephemeral(), objects)).isEmpty();

    claim("orders-zookeeper-0", objects).getStatus().setPhase("Pending");
    assertThat(replaced(StorageSpec.ephemeral(), objects)).hasSize(5);
  }

  @Test
  void replacesSingleClaimsAfterDeletionOfCluster() {
    List<HasMetadata> kept = without("(Pod|StatefulSet) .*", pending());
    claim("orders-broker-0", kept).getStatus().setPhase("Bound");

    assertThat(replaced(CORRECTED, kept)).containsExactly("data-orders-broker-1");
    assertThat(replaced(MISTYPED, kept)).isEmpty();
  }

  @Test
  void replacesUnboundClaimOfMoveBesideRunningNodes() {
    List<HasMetadata> objects = running(spec(StorageSpec.persistent("1Gi", "broken")));
    objects.stream()
        .filter(Pod.class::isInstance)
        .map(Pod.class::cast)
        .filter(pod -> !pod.getMetadata().getName().endsWith("broker-1"))
        .forEach(pod -> pod.setSpec(pod.getSpec().edit().withNodeName("node1").build()));
    claim("orders-broker-1", objects).getStatus().setPhase("Pending");
    StorageSpec former = StorageSpec.persistent("1Gi", "standard");

    assertThat(replaced(former, objects)).isEmpty();
    assertThat(
            UnboundClaims.replaced(
                render(spec(former)).objects(StatefulSet.class),
                ExistingObjects.of(objects),
                set -> true))
        .extracting(object -> object.getMetadata().getName())
        .containsExactly("orders-broker", "orders-broker-1", "data-orders-broker-1");
  }

  @Test
  void replacesStatefulSetWithoutClaimsOnlyToRemoveVolumesOfFirstDeployment() {
    Function<String, List<HasMetadata>> refused =
        marker ->
            recorded(
                StateField.UNFINISHED,
                marker,
                without("(Pod|PersistentVolumeClaim) .*", running(spec(MISTYPED))));

    assertThat(replaced(StorageSpec.ephemeral(), refused.apply("true")))
        .containsExactly("orders-broker");
    assertThat(replaced(StorageSpec.ephemeral(), refused.apply("later"))).isEmpty();
    assertThat(replaced(CORRECTED, refused.apply("true"))).isEmpty();
    assertThat(
            UnboundClaims.replaced(
                render(spec(StorageSpec.ephemeral())).objects(StatefulSet.class),
                ExistingObjects.of(refused.apply("true")),
                set -> true))
        .isEmpty();
  }
}
