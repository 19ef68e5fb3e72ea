package dev.slipway.kubernetes.internal.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.kubernetes.internal.call.session.LeaseRenewals;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the decisions about a Lease, whose requests {@link ClusterLeaseTest} covers. */
class LeaseRulesTest {
  private static Lease lease(String holder, int ageSeconds, Map<String, String> annotations) {
    return new LeaseBuilder()
        .withNewMetadata()
        .withAnnotations(annotations)
        .endMetadata()
        .withNewSpec()
        .withHolderIdentity(holder)
        .withLeaseDurationSeconds(3600)
        .withRenewTime(LeaseFields.now().minusSeconds(ageSeconds))
        .endSpec()
        .build();
  }

  @ParameterizedTest
  @CsvSource({"9, -3600, true", "10, -3600, false", "0, 10, false"})
  void admitsRequestsOnlyIfBothClocksAgree(int elapsed, int age, boolean expected) {
    assertThat(LeaseFields.admitsRequests(Duration.ofSeconds(elapsed), lease("ann", age, Map.of())))
        .isEqualTo(expected);
    assertThat(LeaseFields.admitsRequests(Duration.ZERO, null)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "one, two, true",
    "one, one, false",
    "an update, two, false",
    "one, scheduled maintenance, false"
  })
  void findsContradictingChange(String own, String other, boolean expected) {
    assertThat(LeaseFields.contradicts(own, lease("ann", 0, Map.of(LeaseFields.PURPOSE, other))))
        .isEqualTo(expected);
  }

  @Test
  void readsFields() {
    assertThat(List.of(-4, 15, -3600))
        .map(age -> LeaseFields.isRecent(lease("ann", age, Map.of())))
        .containsExactly(true, false, false);
    assertThat(LeaseFields.split("a; b")).containsExactly("a", "b");
    assertThat(LeaseFields.split(LeaseFields.annotation(null, LeaseFields.STEPS))).isEmpty();
    assertThat(LeaseFields.holder(lease("ann", 0, Map.of()))).isEqualTo("ann");
  }

  @Test
  void passesLeaseOnInOrderOfArrival() {
    Lease open = lease("ann", 0, Map.of(LeaseQueue.WAITING, ""));
    Lease queued = LeaseQueue.with("bob", LeaseQueue.with("eve", LeaseQueue.with("bob", open)));
    Lease reserved = LeaseQueue.reservedForFirst(queued, "restart");

    assertThat(List.of(open, queued, lease("older", 0, Map.of())))
        .map(lease -> LeaseQueue.isOpenTo("bob", lease))
        .containsExactly(true, false, false);
    assertThat(LeaseQueue.of(queued)).containsExactly("bob", "eve");
    assertThat(LeaseQueue.of(LeaseQueue.without("eve", queued))).containsExactly("bob");
    assertThat(reserved.getSpec().getHolderIdentity()).isEqualTo("bob");
    assertThat(LeaseQueue.of(reserved)).containsExactly("eve");
    assertThat(List.of(reserved, queued)).map(LeaseQueue::isReserved).containsExactly(true, false);
  }

  @ParameterizedTest
  @CsvSource({"7200, 7200, true", "7200, 0, false", "0, 7200, false"})
  void expiresEarlyOnlyIfBothClocksAgree(int byHolder, int byServer, boolean isExpired) {
    Instant now = Instant.parse("2027-01-01T00:00:00Z");
    Lease lease = lease("ann", byHolder, Map.of());
    LeaseRenewals renewals = new LeaseRenewals();
    renewals.setServerTime(now);
    assertThat(renewals.untilExpiry(lease)).isGreaterThan(Duration.ofMinutes(30));

    assertThat(
            renewals
                .untilExpiry(
                    lease
                        .edit()
                        .editMetadata()
                        .addNewManagedField()
                        .withTime(now.minusSeconds(byServer).toString())
                        .endManagedField()
                        .endMetadata()
                        .build())
                .isZero())
        .isEqualTo(isExpired);
  }

  @Test
  void countsOnlyRenewalsOfSameHolder() {
    LeaseRenewals renewals = new LeaseRenewals();
    Lease first = lease("ann", 60, Map.of());

    assertThat(List.of(first, first, lease("ann", 0, Map.of()), lease("bob", 0, Map.of())))
        .map(renewals::isRenewed)
        .containsExactly(false, false, true, false);
  }

  @Test
  void givesLeaseWithoutTimesTheUsualDuration() {
    Lease bare =
        new LeaseBuilder()
            .withNewMetadata()
            .addNewManagedField()
            .withTime("2020-01-01T00:00:00Z")
            .endManagedField()
            .endMetadata()
            .withNewSpec()
            .withHolderIdentity("ann")
            .endSpec()
            .build();
    LeaseRenewals renewals = new LeaseRenewals();

    assertThat(renewals.untilExpiry(bare)).isLessThanOrEqualTo(ClusterLease.LENGTH);
    assertThat(
            renewals.isRenewed(
                bare.edit().editSpec().withRenewTime(LeaseFields.now()).endSpec().build()))
        .isTrue();
  }
}
