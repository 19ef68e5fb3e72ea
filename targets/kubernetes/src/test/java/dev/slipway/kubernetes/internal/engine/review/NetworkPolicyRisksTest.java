package dev.slipway.kubernetes.internal.engine.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.model.NetworkPolicySpec;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import java.util.List;
import java.util.Set;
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

  @Test
  void ignoresPeersOfAddedAndRemovedListeners() {
    NetworkPolicySpec external =
        OPEN.toBuilder().client(peer -> peer.listener("external").namespace("shop")).build();

    assertThat(risks(OPEN, external)).isEmpty();
    assertThat(risks(external, OPEN)).isEmpty();
  }

  @Test
  void comparesScrapersWithThoseOfMonitoring() {
    NetworkPolicySpec named =
        OPEN.toBuilder()
            .scraper(peer -> peer.namespace("metrics").podLabel("app", "agent"))
            .build();
    MonitoringSpec byAccount =
        MonitoringSpec.builder().scraper(new ServiceAccount("agent", "metrics")).build();
    MonitoringSpec byAll = MonitoringSpec.builder().scrapedFromOutside(true).build();

    assertThat(risks(OPEN, named)).isEmpty();
    assertThat(risks(named, OPEN, byAccount)).isEmpty();
    assertThat(risks(OPEN, named, byAccount))
        .extracting(ChangeRisk::code)
        .containsExactly(RiskCode.DENIED_PODS);
    assertThat(risks(OPEN, named, byAll))
        .extracting(ChangeRisk::code)
        .containsExactly(RiskCode.RESTRICTED_PORT);
    assertThat(risks(named, OPEN, byAll))
        .extracting(ChangeRisk::code)
        .containsExactly(RiskCode.WIDER_ACCESS);
  }

  private static List<ChangeRisk> risks(NetworkPolicySpec before, NetworkPolicySpec after) {
    return risks(before, after, MonitoringSpec.builder().build());
  }

  private static List<ChangeRisk> risks(
      NetworkPolicySpec before, NetworkPolicySpec after, MonitoringSpec monitoring) {
    ClusterSpec plain =
        ClusterSpec.builder()
            .quorum(new CombinedKraft())
            .kafka(kafka -> kafka.brokers(1))
            .monitoring(monitoring)
            .build();
    return NetworkPolicyRisks.of(
        plain.toBuilder().networkPolicies(before).build(),
        plain.toBuilder().networkPolicies(after).build(),
        Set.of("client"),
        List.of());
  }

  @Test
  void comparesNamespacesAndTheirLabels() {
    NetworkPolicySpec labelled =
        OPEN.toBuilder().client(peer -> peer.namespaceLabel("team", "shop")).build();
    NetworkPolicySpec both =
        OPEN.toBuilder()
            .client(peer ->
                peer.namespace("shop").namespaceLabel("team", "shop").podLabel("app", "cart"))
            .build();
    NetworkPolicySpec billing = OPEN.toBuilder().client(peer -> peer.namespace("billing")).build();

    assertThat(risks(both, labelled)).isEmpty();
    assertThat(risks(SHOP, labelled)).hasSize(1);
    assertThat(risks(both, billing))
        .singleElement()
        .asString()
        .endsWith("pods with {app=cart} in namespace shop in namespaces with {team=shop}");
  }
}
