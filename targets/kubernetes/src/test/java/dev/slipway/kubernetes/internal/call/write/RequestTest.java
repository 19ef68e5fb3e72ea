package dev.slipway.kubernetes.internal.call.write;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.plan;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.zookeeper;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.NamespacesSpec;
import dev.slipway.core.plan.ClusterPlan;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class RequestTest {
  private static final Request NEW = Request.of("orders", "prod", "stop");
  private static final Effect DELETION = new Effect.Deletion(configMap("prod"));

  private static HasMetadata configMap(String namespace) {
    return new ConfigMapBuilder()
        .withNewMetadata()
        .withNamespace(namespace)
        .withName("one")
        .endMetadata()
        .build();
  }

  private static ClusterPlan planIn(String ofZooKeeper, String ofBrokers) {
    return plan(
        zookeeper(1, 1).toBuilder().namespaces(NamespacesSpec.of(ofZooKeeper, ofBrokers)).build());
  }

  @Test
  void beginsWithoutConsentInNamespaceOfBrokers() {
    assertThat(List.of(NEW.cluster(), NEW.namespace(), NEW.purpose()))
        .containsExactly("orders", "prod", "stop");
    assertThat(NEW.steps()).isEmpty();
    assertThat(NEW.scope()).isEqualTo(UpdateScope.ALL);
    assertThat(NEW.handChanges()).isEmpty();
    assertThat(NEW.consent().covers(DELETION)).isFalse();
    assertThat(List.of(configMap("prod"), configMap("other")))
        .map(NEW.namespaces()::permitsChange)
        .containsExactly(true, false);
  }

  @Test
  void keepsOtherPartsInEachCopy() {
    UpdateScope scope =
        new UpdateScope(Optional.of(Set.of("audit")), Optional.empty(), Optional.empty());
    Acceptance all = effect -> true;
    ClusterPlan plan = planIn("zookeeper", "prod");
    List<UnaryOperator<Request>> changes =
        new ArrayList<>(
            List.of(
                request -> request.withPurpose("start"),
                request -> request.withSteps(List.of("one")),
                request -> request.including(plan),
                request -> request.limitedTo(scope),
                request -> request.accepting(all),
                request -> request.with(HandChanges.UNREQUESTED)));

    for (int turn = 0; turn < changes.size(); turn++) {
      Collections.rotate(changes, 1);
      Request request = NEW;
      for (UnaryOperator<Request> change : changes) {
        request = change.apply(request);
      }
      assertThat(request)
          .isEqualTo(
              new Request(
                  "start",
                  List.of("one"),
                  NEW.namespaces().with(plan.spec(), List.of()),
                  scope,
                  all,
                  Optional.of(HandChanges.UNREQUESTED)));
    }
  }

  @Test
  void replacesEarlierConsent() {
    assertThat(
            NEW.accepting(effect -> true)
                .accepting(Acceptance.nothing())
                .consent()
                .covers(DELETION))
        .isFalse();
  }

  @Test
  void includesOnlyPlanOfItsCluster() {
    assertThat(List.of(planIn("zookeeper", "prod"), planIn("zookeeper", "other")))
        .map(plan -> NEW.including(plan).namespaces().permitsChange(configMap("zookeeper")))
        .containsExactly(true, false);
  }
}
