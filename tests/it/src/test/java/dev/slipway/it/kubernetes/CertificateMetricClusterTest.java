package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that the brokers of a secured cluster report the first certificate that is due. */
@Tag("cluster")
class CertificateMetricClusterTest {
  @RegisterExtension final RealCluster real = RealCluster.connect();

  @Test
  @Repeat
  void reportsRenewalWithoutRestart() throws Exception {
    ClusterSpec spec =
        cluster(real.registerNamespace("due-metric"))
            .kraft()
            .kafka(1)
            .monitoring(monitoring -> {})
            .secured(security -> security.user("billing", user -> user.produce("payments")))
            .build();

    try (KubernetesDeployment kafka = real.target().deploy(spec)) {
      String address =
          real.client()
              .pods()
              .inNamespace(spec.name())
              .withName(kafka.broker(0).name())
              .require()
              .getStatus()
              .getPodIP();
      URI metrics =
          URI.create(
              "http://"
                  + address
                  + ":"
                  + kafka.plan().monitoring().orElseThrow().targets().get(0).endpoint().port()
                  + "/metrics");
      Instant first = due(metrics);
      assertThat(Duration.between(Instant.now(), first).toDays()).isBetween(242L, 244L);
      assertThat(real.target().diff(spec).changes()).isEmpty();

      kafka.renewCertificates();

      Until.met(() -> due(metrics).isAfter(first));
    }
  }

  private static Instant due(URI metrics) throws Exception {
    String line =
        HttpClient.newHttpClient()
            .send(HttpRequest.newBuilder(metrics).build(), HttpResponse.BodyHandlers.ofLines())
            .body()
            .filter(metric -> metric.startsWith("slipway_certificate_renewal_timestamp_seconds"))
            .findFirst()
            .orElseThrow();
    return Instant.ofEpochSecond((long) Double.parseDouble(line.substring(line.lastIndexOf(' '))));
  }
}
