package dev.slipway.kubernetes.internal.step.preflight;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.claim;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.combined;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.difference;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.kraft;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.refusal;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.running;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.with;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.without;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.zookeeper;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.kubernetes.internal.call.observe.StorageClasses;
import dev.slipway.kubernetes.internal.step.apply.VolumeMoves;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UnsupportedChangesTest {
  private static String check(ClusterSpec deployed, ClusterSpec next) {
    return check(running(deployed), next);
  }

  private static String check(List<HasMetadata> existing, ClusterSpec next) {
    return check(existing, next, Optional.empty());
  }

  private static String check(
      List<HasMetadata> existing, ClusterSpec next, Optional<String> defaultClass) {
    return refusal(
        () -> UnsupportedChanges.check(difference(next, existing), next, () -> defaultClass));
  }

  private static ClusterSpec old(ClusterSpec spec) {
    return with(spec, kafka -> kafka.version("3.8.1"));
  }

  private static ClusterSpec stored(StorageSpec storage) {
    return with(zookeeper(1, 1), kafka -> kafka.storage(storage));
  }

  @Test
  void resizesOnlyQuorumThatCanChange() {
    assertThat(
            List.of(
                check(zookeeper(3, 1), zookeeper(5, 2)),
                check(zookeeper(5, 2), zookeeper(3, 1)),
                check(kraft(1, 1), kraft(3, 1)),
                check(combined(1), combined(3)),
                check(old(kraft(1, 1)), old(kraft(1, 2))),
                check(old(combined(3)), old(combined(3))),
                check(zookeeper(1, 1), zookeeper(1, 2))))
        .containsOnly("");
    assertThat(check(zookeeper(1, 1), zookeeper(3, 1)))
        .startsWith("UNSUPPORTED_CHANGE")
        .contains("fewer than", "keep the deployed number, 1");
    assertThat(check(zookeeper(3, 1), zookeeper(1, 1))).contains("keep the deployed number, 3");
    assertThat(check(old(kraft(1, 1)), old(kraft(3, 1))))
        .contains("orders-controller", "Kafka 3.9");
    assertThat(check(old(combined(1)), old(combined(3)))).contains("orders-broker", "Kafka 3.9");
  }

  @Test
  void refusesToAddOrRemoveVolume() {
    ClusterSpec small = stored(StorageSpec.persistent("1Gi"));
    ClusterSpec large = stored(StorageSpec.persistent("2Gi"));
    ClusterSpec none = stored(new StorageSpec.Ephemeral());

    assertThat(
            List.of(
                check(small, large),
                check(large, small),
                check(small, stored(StorageSpec.persistent("1Gi", "fast")))))
        .containsOnly("");
    assertThat(check(small, none))
        .contains("from volume 'data' (1Gi) to ephemeral storage", "keep the deployed storage");
    assertThat(check(none, small)).contains("from ephemeral storage");
  }

  @Test
  void refusesOtherStorageWithoutMove() {
    List<HasMetadata> existing = running(with(zookeeper(1, 2), kafka -> kafka.storage("1Gi")));
    claim("orders-broker-0", existing).getSpec().setStorageClassName("standard");
    ClusterSpec named = stored(StorageSpec.persistent("1Gi", "standard"));

    assertThat(withoutMoves(existing, named)).isEmpty();
    assertThat(withoutMoves(existing, with(named, kafka -> kafka.brokers(2))))
        .contains("The existing claims have no class and the class standard.");
    assertThat(withoutMoves(existing, stored(StorageSpec.persistent("512Mi", "standard"))))
        .contains("keep the size 1Gi")
        .doesNotContain("existing claims");
    assertThat(check(without("PersistentVolumeClaim .*", existing), named))
        .contains("keep the deployed storage")
        .doesNotContain("existing claims");
  }

  /** Checks a change as in a takeover, in which no node moves. */
  private static String withoutMoves(List<HasMetadata> existing, ClusterSpec next) {
    Difference all = difference(next, existing);
    return refusal(() ->
        UnsupportedChanges.check(
            new Difference(
                all.rendered(),
                all.observed(),
                all.objects(),
                all.scaling(),
                all.leftovers(),
                all.restarts(),
                all.metadata(),
                false,
                Set.of(),
                VolumeMoves.NONE,
                Optional.empty()),
            next,
            Optional::empty));
  }

  @Test
  void acceptsOmittedClassOnlyIfItIsKnownAsDefault() {
    List<HasMetadata> existing = running(stored(StorageSpec.persistent("1Gi", "standard")));
    ClusterSpec unnamed = stored(StorageSpec.persistent("1Gi"));

    assertThat(check(existing, unnamed, Optional.of("standard"))).isEmpty();
    assertThat(check(existing, unnamed, Optional.of("fast"))).startsWith("UNSUPPORTED_CHANGE");
    assertThat(check(existing, unnamed, Optional.empty()))
        .startsWith("UNSUPPORTED_CHANGE")
        .contains("name the StorageClass");
  }

  @Test
  void knowsDefaultClassOnlyIfThereIsOne() {
    StorageClass first = storageClass("first", "storageclass.kubernetes.io", "true");
    StorageClass beta = storageClass("beta", "storageclass.beta.kubernetes.io", "true");
    StorageClass other = storageClass("other", "storageclass.kubernetes.io", "false");

    assertThat(new StorageClasses(List.of(other, first)).defaultName()).contains("first");
    assertThat(new StorageClasses(List.of(first, beta)).defaultName()).isEmpty();
    assertThat(new StorageClasses(List.of(other)).defaultName()).isEmpty();
  }

  private static StorageClass storageClass(String name, String prefix, String isDefault) {
    return new StorageClassBuilder()
        .withNewMetadata()
        .withName(name)
        .addToAnnotations(prefix + "/is-default-class", isDefault)
        .endMetadata()
        .build();
  }

  @Test
  void lowersSizeThatVolumesNeverGot() {
    List<HasMetadata> existing = running(stored(StorageSpec.persistent("9Gi")));
    claim("orders-broker-0", existing)
        .getStatus()
        .setCapacity(Map.of("storage", new Quantity("1Gi")));

    assertThat(check(existing, stored(StorageSpec.persistent("2Gi")))).isEmpty();
  }

  @Test
  void refusesOtherServiceOrSelector() {
    assertThat(
            check(
                zookeeper(1, 1),
                with(
                    zookeeper(1, 1),
                    kafka -> kafka.layout(layout -> layout.headlessService("other")))))
        .contains("serviceName");
    assertThat(
            check(
                zookeeper(1, 1),
                with(
                    zookeeper(1, 1),
                    kafka -> kafka.layout(layout -> layout.selectorLabel("a", "b")))))
        .contains("selector");
  }

  @Test
  void refusesChangeDuringTakeoverAndExportOfMigration() {
    ClusterSpec migrating =
        zookeeper(1, 1).toBuilder()
            .migration(
                new MigrationSpec(
                    KraftSpec.builder().controllers(1).build(), MigrationSpec.Phase.CONTROLLERS))
            .build();

    assertThat(refusal(() -> UnsupportedChanges.requireNoTakeover("orders", Optional.empty())))
        .isEmpty();
    assertThat(
            refusal(
                () -> UnsupportedChanges.requireNoTakeover("orders", Optional.of(new ConfigMap()))))
        .startsWith("UNSUPPORTED_CHANGE");
    assertThat(refusal(() -> UnsupportedChanges.requireExportable(zookeeper(1, 1)))).isEmpty();
    assertThat(refusal(() -> UnsupportedChanges.requireExportable(migrating)))
        .startsWith("UNSUPPORTED_CHANGE");
  }
}
