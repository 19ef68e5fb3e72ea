package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.loadBalancerPerBroker;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.probe.ProbeResult;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.exposure.AddressSharing;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests DNS names of load balancers. The hosts file of the tests has those in named.test. */
@Tag("cluster")
@Tag("hosts-file")
@Repeat
class NamedLoadBalancersClusterTest {
  private static final String NAME = "named";

  @RegisterExtension final RealCluster real = RealCluster.connect();

  @Test
  void advertisesNamesAndReportsThoseThatDoNotResolve() {
    real.registerNamespace(NAME);
    ClusterSpec spec =
        cluster(NAME)
            .kraft(1)
            .kafka(2)
            .expose(
                loadBalancerPerBroker()
                    .openToAll()
                    .sharing(AddressSharing.METALLB)
                    .addresses("10.99.1.120")
                    .hostTemplate("broker-{id}.named.test")
                    .bootstrap("kafka.named.test"))
            .expose(
                "later",
                loadBalancerPerBroker()
                    .openToAll()
                    .port(9_200)
                    .hostTemplate("broker-{id}.later.test"))
            .secured()
            .build();
    List<String> progress = new CopyOnWriteArrayList<>();

    try (KubernetesDeployment kafka =
        real.target().progress(step -> progress.add(step.message())).deploy(spec)) {
      assertThat(kafka.bootstrapServers()).isEqualTo("kafka.named.test:9093");
      assertThat(progress)
          .filteredOn(message -> message.contains("don't resolve"))
          .singleElement()
          .asString()
          .contains("listener later", "broker-0.later.test", "broker-1.later.test");
      Until.expected(
          Duration.ofSeconds(20),
          kafka::verify,
          report -> {
            assertThat(report.results())
                .filteredOn(result -> result.subject().startsWith("EXTERNAL"))
                .allMatch(ProbeResult::passed)
                .extracting(ProbeResult::probe)
                .contains("bootstrap", "who answers", "round trip");
            assertThat(report.failures())
                .filteredOn(failure -> failure.probe().equals("who answers"))
                .hasSize(2)
                .allSatisfy(failure ->
                    assertThat(failure.cause()).contains("doesn't resolve from here yet"));
          });
    }
    assertThat(real.target().diff(spec).changes()).isEmpty();
  }

  @Test
  void requestsACertificateForNamesOnly() throws Exception {
    String name = real.registerNamespace("named-issuer");
    real.client()
        .resource(
            Files.readString(
                Path.of("src/test/resources/cert-manager/cert-manager.io_certificates.yaml")))
        .serverSideApply();
    Until.met(() -> real.client().getApiResources("cert-manager.io/v1") != null);
    ClusterSpec spec =
        cluster(name)
            .kraft(1)
            .kafka(2)
            .expose(
                loadBalancerPerBroker()
                    .openToAll()
                    .hostTemplate("broker-{id}.example.com")
                    .bootstrap("kafka.example.com"))
            .secured(security ->
                security.listener("external", listener -> listener.clusterIssuer("public")))
            .build();

    TimedOut.assertError(
        real.target(),
        spec,
        FailureCode.CREDENTIALS_UNAVAILABLE,
        error -> error.hasMessageContaining("cert-manager hasn't processed the Certificate"));

    GenericKubernetesResource request =
        real.client()
            .genericKubernetesResources("cert-manager.io/v1", "Certificate")
            .inNamespace(name)
            .list()
            .getItems()
            .get(0);
    assertThat(request.<List<String>>get("spec", "dnsNames"))
        .containsExactly("broker-0.example.com", "broker-1.example.com", "kafka.example.com");
    assertThat(request.<Map<String, Object>>get("spec")).doesNotContainKey("ipAddresses");
  }
}
