package dev.slipway.kubernetes.internal.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.NetworkPolicySpec;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.internal.change.ChangeRisk;
import java.util.List;
import org.junit.jupiter.api.Test;

class NetworkPolicyRisksTest {
  private static final NetworkPolicySpec OPEN = NetworkPolicySpec.builder().build();
  private static final NetworkPolicySpec SHOP =
      OPEN.toBuilder().client(peer -> peer.namespace("shop")).build();
  private static final NetworkPolicySpec CART =
      OPEN.toBuilder().client(peer -> peer.namespace("shop").podLabel("app", "cart")).build();

  @Test
  void namesClientsThatNarrowerPolicyShutsOut() {
    assertThat(risks(OPEN, SHOP))
        .singleElement()
        .hasToString(
            "interrupts clients: NetworkPolicies admit only these pods to listener client: pods in namespace shop");
    assertThat(risks(SHOP, CART))
        .singleElement()
        .hasToString(
            "interrupts clients: NetworkPolicies no longer admit all of these pods to listener client: pods in namespace shop");
  }

  @Test
  void interruptsNoClientWithWiderPolicy() {
    assertThat(risks(CART, SHOP)).isEmpty();
    assertThat(risks(SHOP, SHOP.toBuilder().client(peer -> peer.namespace("billing")).build()))
        .isEmpty();
    assertThat(risks(SHOP, OPEN))
        .extracting(ChangeRisk::kind)
        .containsExactly(Risk.Kind.WEAKENS_SECURITY);
  }

  private static List<ChangeRisk> risks(NetworkPolicySpec before, NetworkPolicySpec after) {
    return NetworkPolicyRisks.of(before, after, List.of());
  }
}
