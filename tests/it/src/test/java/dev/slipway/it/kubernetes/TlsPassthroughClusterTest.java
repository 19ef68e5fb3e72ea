package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.tlsPassthrough;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.probe.ProbeResult;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.dsl.MeshlessSentence;
import dev.slipway.exposure.TlsPassthrough;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests one port for all brokers with a real proxy. The hosts file of the tests has the names. */
@Tag("cluster")
@Tag("hosts-file")
class TlsPassthroughClusterTest {
  private static final String NAME = "routed";
  private static final String GATEWAYS = "routed-gateways";
  private static final String TOPIC = "orders";
  private static final TlsPassthrough.Hosts HOSTS =
      tlsPassthrough("kafka.routed.test", "broker-{id}.routed.test");

  @RegisterExtension final RealCluster real = RealCluster.connect();

  private static MeshlessSentence secured(String name, int brokers, ExposureSpec exposure) {
    return cluster(name)
        .kraft(1)
        .kafka(kafka -> kafka.brokers(brokers).topic(TOPIC, topic -> topic.partitions(3)))
        .expose(exposure)
        .secured();
  }

  @Test
  void servesAllBrokersThroughOnePortOfAGateway() throws Exception {
    real.registerNamespace(NAME);
    real.createNamespace(GATEWAYS);
    try (Traefik gateway = Traefik.forGateways(real.client(), NAME)) {
      TlsPassthrough exposure = HOSTS.viaGateway(GATEWAYS, "public").port(gateway.port());
      Traffic traffic;
      try (KubernetesDeployment three =
          deployWhileTheGatewayRefuses(secured(NAME, 3, exposure).build(), gateway)) {
        three.verify(Until.LIMIT).orThrow();
        assertThat(three.clientSettings())
            .containsEntry("bootstrap.servers", "kafka.routed.test:" + gateway.port())
            .doesNotContainKey("ssl.endpoint.identification.algorithm");
        assertThat(real.target().checkExposures().ways())
            .anySatisfy(way -> {
              assertThat(way.exposure()).contains("viaGateway");
              assertThat(way.reason()).contains("passes TLS through");
            });
        traffic = Traffic.start(three.clientSettings(), TOPIC);
      }
      traffic.awaitAcknowledged(10);

      ClusterSpec spec = secured(NAME, 4, exposure).build();
      try (KubernetesDeployment four = real.target().deploy(spec)) {
        assertThat(four.verify(Until.LIMIT).orThrow().results())
            .extracting(ProbeResult::seen)
            .contains(
                "broker 3 at broker-3.routed.test:" + gateway.port(),
                "4 brokers from kafka.routed.test:" + gateway.port());
        traffic.awaitAcknowledged(10);
        assertThat(traffic.lost(3)).isEmpty();
        assertThat(real.target().diff(spec).changes()).isEmpty();

        route(0, 1);
        assertFailure(four, "who answers", "broker 1 at broker-0.routed.test");
      }

      try (KubernetesDeployment restricted =
          real.target().forceConflicts().deploy(cluster(spec).networkPolicies().build())) {
        PolicyEnforcement.assertVerified(restricted, real, 2);
      }
    }
  }

  /** Lets the Gateway allow the routes only after the deployment has reported that it doesn't. */
  private KubernetesDeployment deployWhileTheGatewayRefuses(ClusterSpec spec, Traefik gateway)
      throws Exception {
    applyGateway(gateway, "Same");
    CompletableFuture<Boolean> refused = new CompletableFuture<>();
    CompletableFuture<KubernetesDeployment> deploying =
        CompletableFuture.supplyAsync(
            () ->
                real.target()
                    .progress(progress -> {
                      if (progress.message().contains("NotAllowedByListeners")) {
                        refused.complete(true);
                      }
                    })
                    .deploy(spec),
            task -> new Thread(task).start());
    CompletableFuture.anyOf(refused, deploying).get(15, TimeUnit.MINUTES);
    assertThat(deploying).isNotDone();
    applyGateway(gateway, "All");
    return deploying.get(15, TimeUnit.MINUTES);
  }

  private void applyGateway(Traefik gateway, String namespacesOfRoutes) {
    Traefik.apply(
        real.client(),
"""
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: public, namespace: %s}
spec:
  gatewayClassName: %s
  listeners:
    - name: kafka
      port: %s
      protocol: TLS
      tls: {mode: Passthrough}
      allowedRoutes: {namespaces: {from: %s}}
"""
            .formatted(GATEWAYS, NAME, gateway.port(), namespacesOfRoutes));
  }

  private void route(int from, int to) {
    real.client()
        .genericKubernetesResources("gateway.networking.k8s.io/v1", "TLSRoute")
        .inNamespace(NAME)
        .withName(NAME + "-broker-" + from + "-external")
        .patch(
            PatchContext.of(PatchType.JSON),
            "[{\"op\": \"replace\", \"path\": \"/spec/rules/0/backendRefs/0/name\", \"value\": \"%s-broker-%s-external\"}]"
                .formatted(NAME, to));
  }

  private static void assertFailure(KubernetesDeployment kafka, String probe, String seen) {
    Until.expected(
        Duration.ofSeconds(6),
        kafka::verify,
        report ->
            assertThat(report.failures())
                .anySatisfy(failure -> {
                  assertThat(failure.probe()).isEqualTo(probe);
                  assertThat(failure.seen()).contains(seen);
                }));
  }

  @Test
  @Repeat
  void waitsForAnIngressControllerAndRemovesItsIngresses() throws Exception {
    String name = real.createNamespace("ingressed");
    MeshlessSentence plain = cluster(name).kraft(1).kafka(2).secured().inExistingNamespace(name);
    try (Traefik controller = Traefik.forIngresses(real.client(), name)) {
      TimedOut.assertError(
          real.target(),
          plain.expose(HOSTS.viaIngress("missing").port(controller.port())).build(),
          FailureCode.ADDRESS_UNAVAILABLE,
          error ->
              error.hasMessageContainingAll(
                  "Ingress ingressed/", "(and 2 more)", "a controller of IngressClass missing"));

      KubernetesTarget target =
          real.target()
              .progress(progress -> {
                if (progress.phase().equals("routes")) {
                  publishAddresses(name);
                }
              });
      try (KubernetesDeployment kafka =
          target.deploy(plain.expose(HOSTS.viaIngress(name).port(controller.port())).build())) {
        kafka.verify(Until.LIMIT).orThrow();
      }
    }
    real.target().deploy(plain.build()).close();

    assertThat(real.client().network().v1().ingresses().inNamespace(name).list().getItems())
        .isEmpty();
  }

  /** Traefik 3.7.1 serves Ingresses with passthrough, but leaves their status empty. */
  private void publishAddresses(String namespace) {
    real.client()
        .network()
        .v1()
        .ingresses()
        .inNamespace(namespace)
        .resources()
        .forEach(ingress ->
            ingress
                .subresource("status")
                .patch(
                    PatchContext.of(PatchType.JSON_MERGE),
                    "{\"status\": {\"loadBalancer\": {\"ingress\": [{\"ip\": \"127.0.0.1\"}]}}}"));
  }

  @Test
  void refusesRoutesOfAnUnknownKindBeforeAnyChange() {
    ClusterSpec spec = secured("unrouted", 1, HOSTS.viaOpenShiftRouter()).build();

    assertThatThrownBy(() -> real.target().deploy(spec))
        .isInstanceOf(ApplyException.class)
        .satisfies(hasCode(FailureCode.NOT_FOUND))
        .hasMessageContainingAll(
            "listener external", "route.openshift.io/v1 Route", "checkExposures()");
    assertThat(real.client().namespaces().withName("unrouted").get()).isNull();
  }
}
