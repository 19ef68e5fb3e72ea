package dev.slipway.kubernetes.internal.call.write;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.problem.NotReadyException.NodeFailure;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TerminatingClaimTest {

  private final PersistentVolumeClaim claim =
      new PersistentVolumeClaimBuilder()
          .withNewMetadata()
          .withNamespace("shop")
          .withName("data-a-0")
          .withUid("1234")
          .withDeletionTimestamp("2027-01-01T00:00:00Z")
          .addToLabels("team", "a")
          .addToAnnotations("note", "it's \"a\"\n~")
          .addToAnnotations("pv.kubernetes.io/bind-completed", "yes")
          .endMetadata()
          .withNewSpec()
          .withVolumeName("pv-1")
          .withNewResources()
          .addToRequests("storage", new Quantity("1Gi"))
          .endResources()
          .endSpec()
          .withNewStatus()
          .withPhase("Bound")
          .addToCapacity("storage", new Quantity("1Gi"))
          .endStatus()
          .build();

  private final Pod pod =
      new PodBuilder()
          .withNewMetadata()
          .withNamespace("shop")
          .withName("a-0")
          .endMetadata()
          .withNewSpec()
          .withNodeName("node1")
          .addNewVolume()
          .withName("config")
          .endVolume()
          .addNewVolume()
          .withNewPersistentVolumeClaim("data-a-0", false)
          .endVolume()
          .endSpec()
          .build();

  private List<TerminatingClaim> found() {
    return TerminatingClaim.of(List.of(claim), List.of(pod));
  }

  @ParameterizedTest
  @CsvSource({"Bound, pv-1, 1", "Bound, , 1", "Pending, pv-1, 1", "Pending, , 0", "Lost, pv-1, 0"})
  void findsOnlyClaimsWithVolumes(String phase, @Nullable String volume, int count) {
    claim.getStatus().setPhase(phase);
    claim.getSpec().setVolumeName(volume);

    assertThat(found()).hasSize(count);
  }

  @Test
  void ignoresClaimThatStays() {
    claim.getMetadata().setDeletionTimestamp(null);

    assertThat(found()).isEmpty();
  }

  @Test
  void ignoresPodsThatDoNotKeepClaim() {
    assertThat(
            TerminatingClaim.of(
                List.of(claim),
                List.of(
                    pod.edit().editSpec().withNodeName(null).endSpec().build(),
                    pod.edit().editSpec().withVolumes(List.of()).endSpec().build(),
                    pod.edit().editMetadata().withNamespace("other").endMetadata().build())))
        .isEmpty();
  }

  @Test
  void refusesWithCommandsThatReserveVolumeBeforePodEnds() {
    assertThat(refusal(() -> TerminatingClaim.requireNone("a", List.of()))).isEmpty();
    assertThat(refusal(() -> TerminatingClaim.requireNone("a", found())))
        .startsWith("DATA_AT_RISK")
        .containsSubsequence(
            "nothing was changed",
            "a-0: its claim data-a-0 is being deleted",
            "kubectl patch pv pv-1 -p '{\"spec\":{\"persistentVolumeReclaimPolicy\":\"Retain\"}}'\n",
            "{\"op\":\"test\",\"path\":\"/spec/claimRef/uid\",\"value\":\"1234\"}",
            "{\"op\":\"replace\",\"path\":\"/spec/claimRef/uid\",\"value\":\"\"}]' &&\n",
            "kubectl delete -n shop pod a-0 &&\n",
            "\"labels\":{\"team\":\"a\"}",
            "\"annotations\":{\"note\":\"it\\u0027s \\u0022a\\u0022\\u000a~\"}",
            "kubectl wait -n shop pod/a-0",
            "may be lost")
        .doesNotContain("capacity", "expansion");
  }

  @Test
  void letsVolumeWithUnfinishedExpansionFitNewClaim() {
    claim.getSpec().getResources().setRequests(Map.of("storage", new Quantity("2Gi")));

    assertThat(found().get(0).reason())
        .contains("\"/spec/capacity/storage\",\"value\":\"2Gi\"", "expansion is unfinished");
  }

  @Test
  void reportsOneFailureForEachPod() {
    NodeFailure other = new NodeFailure("a-1", "it is pending", "log", List.of());
    NodeFailure own = new NodeFailure("a-0", "it has crashed", "log", List.of("line"));
    String reason = found().get(0).reason();

    assertThat(TerminatingClaim.addTo(List.of(other), found(), Set.of()))
        .containsExactly(
            other, new NodeFailure("a-0", reason, "kubectl logs -n shop a-0", List.of()));
    assertThat(TerminatingClaim.addTo(List.of(own), found(), Set.of()))
        .containsExactly(
            new NodeFailure("a-0", "it has crashed; " + reason, "log", List.of("line")));
  }
}
