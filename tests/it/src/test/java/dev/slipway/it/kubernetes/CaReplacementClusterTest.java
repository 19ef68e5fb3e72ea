package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.exposure.Exposures.loadBalancerPerBroker;
import static dev.slipway.exposure.Exposures.portForward;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.protocol.BrokerQuestion;
import dev.slipway.core.internal.security.Credentials;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.it.embedded.SecuredClusters;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.testing.KafkaPermissions;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests the replacement of the CA, in a cluster with ZooKeeper, forwarded ports and a load balancer
 * whose address comes late.
 */
@Tag("cluster")
@Order(2)
@Repeat
class CaReplacementClusterTest {
  private static final String PENDING = "fixture.local/load-balancer";

  @RegisterExtension final RealCluster real = RealCluster.connect();

  @Test
  void servesClientsOfFormerCaUntilItIsRemoved() throws Exception {
    String name = real.registerNamespace("new-ca");
    KubernetesTarget target = real.target();
    ClusterSpec spec =
        cluster(name)
            .zookeeper(servers -> servers.servers(1).storage(persistent("1Gi")))
            .kafka(kafka -> kafka.brokers(1).storage(persistent("1Gi")).topic("payments"))
            .expose(loadBalancerPerBroker().annotation(PENDING, "none"))
            .expose("local", portForward())
            .secured(security -> security.user("billing", user -> user.produce("payments")))
            .build();
    CompletableFuture<KubernetesDeployment> deployed =
        CompletableFuture.supplyAsync(() -> target.deploy(spec));
    Until.met(() ->
        deployed.isDone()
            || real.client().pods().inNamespace(name).withName(name + "-broker-0").isReady());
    assertThat(deployed).isNotDone();
    real.client()
        .services()
        .inNamespace(name)
        .withName(name + "-broker-0-external-lb")
        .editStatus(service ->
            service
                .edit()
                .editStatus()
                .withNewLoadBalancer()
                .addNewIngress()
                .withIp("10.99.1.170")
                .endIngress()
                .endLoadBalancer()
                .endStatus()
                .build());

    try (KubernetesDeployment kafka = deployed.join()) {
      Map<String, Object> former = kafka.clientSettings("billing");
      assertThatThrownBy(() -> target.deploy(generations(spec, 2, 1)))
          .isInstanceOf(ApplyException.class)
          .satisfies(hasCode(FailureCode.UNSUPPORTED_CHANGE))
          .hasMessageContaining("trustedCaGeneration");

      target.deploy(generations(spec, 1, 2)).close();
      target.deploy(generations(spec, 2, 1)).close();
      KafkaPermissions.assertWritesOnly("payments", former);
      Map<String, Object> renewed = kafka.clientSettings("billing");

      try (KubernetesDeployment replaced = target.deploy(generations(spec, 2, 0))) {
        replaced.verify(Until.LIMIT).orThrow();
      }
      KafkaPermissions.assertWritesOnly("payments", renewed);
      SecuredClusters.assertRefused(former, SslAuthenticationException.class);

      Map<String, Object> forwarded = kafka.clientSettingsAs("billing", "local");
      KafkaPermissions.assertWritesOnly("payments", forwarded);
      ListenerSecurity anonymous =
          new Credentials(
                  Map.of("ca.crt", String.valueOf(forwarded.get("ssl.truststore.certificates"))))
              .as("billing", kafka.plan().listener("local"));
      assertThatThrownBy(() ->
              BrokerQuestion.advertised(
                  Endpoint.parse(kafka.bootstrapServers("local")), anonymous, Until.LIMIT))
          .isInstanceOf(IOException.class);

      real.client().secrets().inNamespace(name).withName(name + "-ca").delete();
      assertThatThrownBy(() -> target.deploy(generations(spec, 2, 0)))
          .hasMessageContaining("new-ca-ca is missing or outdated");
      assertThatThrownBy(kafka::renewCertificates)
          .hasMessageContaining("new-ca-ca is missing or outdated");
    }
  }

  private static ClusterSpec generations(ClusterSpec spec, int issuing, int trusted) {
    return cluster(spec)
        .secured(security -> security.caGeneration(issuing).trustedCaGeneration(trusted))
        .build();
  }
}
