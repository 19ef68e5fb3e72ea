package dev.slipway.it.plan;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.given;
import static dev.slipway.exposure.Exposures.hostPort;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.planning.Planner;
import dev.slipway.kubernetes.internal.step.preflight.OldListenerCheck;
import org.junit.jupiter.api.Test;

class OldListenersTest {
  private static ClusterSpec exposed(String name, int port, ExposureSpec exposure) {
    return cluster("shop")
        .kraft()
        .kafka(1)
        .listener(listener -> listener.name(name).port(port).exposure(exposure))
        .build();
  }

  private static void check(ClusterSpec deployed, ClusterSpec next) {
    KubernetesFacts facts = KubernetesFacts.builder().clusterId("MkU3OEVBNTcwNTJENDM2Qg").build();
    OldListenerCheck.run(Planner.adopt(deployed, facts), Planner.adopt(next, facts));
  }

  private static ClusterSpec secured(String host, int brokers) {
    return cluster(exposed("public", 9200, given(host).from(19_092)))
        .kafka(kafka -> kafka.brokers(brokers))
        .secured()
        .build();
  }

  @Test
  void refusesAddressThatEndsWithRestart() {
    ClusterSpec deployed = exposed("public", 9200, hostPort());

    assertThatThrownBy(() -> check(deployed, exposed("other", 9200, hostPort())))
        .hasMessageContaining("without port 9200");
    assertThatThrownBy(() -> check(deployed, exposed("public", 9201, hostPort())))
        .hasMessageContaining("without port 9200");
    assertThatThrownBy(() -> check(deployed, exposed("public", 9200, nodePortPerBroker())))
        .hasMessageContaining("without the host port");
    assertThatThrownBy(() -> check(secured("a.example.com", 1), secured("b.example.com", 1)))
        .hasMessageContaining("a certificate for the new hosts");
  }

  @Test
  void acceptsAddressThatStillWorks() {
    assertThatCode(
            () -> {
              check(exposed("public", 9200, hostPort()), exposed("public", 9200, hostPort()));
              check(
                  exposed("public", 9200, given("a.example.com").from(19_092)),
                  exposed("public", 9200, given("b.example.com").from(19_092)));
              check(secured("a.example.com", 3), secured("a.example.com", 1));
            })
        .doesNotThrowAnyException();
  }
}
