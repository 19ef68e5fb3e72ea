package dev.slipway.kubernetes.internal.call.credential;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.security.Credentials;
import dev.slipway.core.internal.trust.CertificateAuthority;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.planning.Planner;
import dev.slipway.testing.ApiServerExtension;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apiguardian.api.API;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests which CAs a listener takes from a Secret with the keys that cert-manager writes. */
@Tag("api-server")
class GivenCasApiServerTest {
  @RegisterExtension static final ApiServerExtension API = new ApiServerExtension();

  private final CertificateAuthority root = CertificateAuthority.Factory.load().create("root");
  private final CertificateAuthority team = CertificateAuthority.Factory.load().create("team");

  @Test
  void trustsRootByDefault() {
    assertThat(trusted(team.certificate(), false))
        .contains(root.certificate())
        .doesNotContain(team.certificate());
  }

  @Test
  void trustsOnlyIssuingCaIfSpecified() {
    assertThat(trusted(team.certificate() + root.certificate(), true))
        .contains(team.certificate())
        .doesNotContain(root.certificate());
  }

  @Test
  void refusesCertificateThatIsNoCa() {
    assertThatThrownBy(() -> trusted(team.issue("billing", List.of()), true))
        .hasMessageContaining("CN=billing (expected: a CA)");
  }

  private String trusted(String chain, boolean issuingCaOnly) {
    String name = "ca-" + UUID.randomUUID();
    API.client()
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName(name)
                .endMetadata()
                .withStringData(Map.of("ca.crt", root.certificate(), "tls.crt", chain))
                .build())
        .create();
    ClusterSpec spec =
        cluster()
            .zookeeper(1)
            .kafka(1)
            .listener("corp", 9094)
            .secured(security ->
                security.listener("corp", corp -> corp.clientCa(name).issuingCaOnly(issuingCaOnly)))
            .build();
    SecurityPlan plan =
        SecurityPlan.of(Planner.plan(spec, KubernetesFacts.builder().build())).orElseThrow();

    return String.join(
        "",
        new GivenCas(API.client(), plan, "default")
            .files(Credentials.NONE, Credentials.NONE)
            .values());
  }
}
