package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.pem.Pem;
import dev.slipway.core.internal.user.ProviderTokens;
import dev.slipway.core.internal.user.RemovedCertificate;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.OAuthSpec;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.internal.call.state.StateCodec;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.render.image.ContainerLayout;
import dev.slipway.kubernetes.internal.render.image.SecretData;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the names of removed users, and the separation of the issuers of a running cluster. */
@Tag("api-server")
class IdentitiesSimulationTest {
  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private static final String COMPANY = "https://login.example.com";
  private static final String PARTNER = "https://login.example.org";

  private final KubernetesClient client = API.client();
  private final Simulation simulation = Simulation.start(client);
  private final String namespace = simulation.namespace;
  private final KubernetesTarget target = new Caller(simulation).target;
  private final ClusterSpec secured =
      cluster(Layout.COMBINED.spec(namespace))
          .secured(security ->
              security
                  .user("ann", user -> user.write("orders"))
                  .user("bob", user -> user.write("orders")))
          .build();

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @AfterEach
  void checkInvariants() {
    simulation.close();
  }

  @Test
  @Repeat
  void ratesNameOfRemovedUserUntilCaIsReplaced() {
    target.deploy(secured).close();
    Instant expiry =
        Pem.certificates(secret("shop-user-ann").getOrDefault("user.crt", ""))
            .get(0)
            .getNotAfter()
            .toInstant();

    target.deploy(secured.withoutUser("ann")).close();
    update(spec -> spec.withoutUser("bob"));

    assertThat(recorded()).hasSize(2).contains(new RemovedCertificate("ann", 1, expiry));
    assertThat(target.diff(secured).summary().risks())
        .singleElement()
        .satisfies(risk -> assertThat(risk.kind()).isEqualTo(Risk.Kind.WEAKENS_SECURITY))
        .asString()
        .contains("removed user", "security.users[ann]", "security.users[bob]");
    assertThat(update(spec -> spec.editUser("eve", user -> user.write("audit"))).summary().risks())
        .isEmpty();
    assertThat(update(spec -> spec.editUser("ann", user -> user.write("audit"))).summary().risks())
        .extracting(Risk::kind)
        .containsExactly(Risk.Kind.WEAKENS_SECURITY);

    ClusterSpec withoutBob = secured.withoutUser("bob");
    target.deploy(withCas(withoutBob, 1, 2)).close();
    target.deploy(withCas(withoutBob, 2, 1)).close();
    assertThat(target.diff(withCas(secured, 2, 1)).summary().risks()).hasSize(1);
    target.deploy(withCas(withoutBob, 2, 0)).close();
    assertThat(target.diff(withCas(secured, 2, 0)).summary().risks()).isEmpty();
    target.deploy(withCas(secured, 2, 0)).close();
    assertThat(recorded()).isEmpty();
  }

  @Test
  void keepsIssuerOfServiceAccountsForCallerThatCantReadIt() {
    ClusterSpec spec =
        cluster(secured)
            .kafka(kafka -> kafka.version("4.3.1"))
            .secured(security ->
                security
                    .signingKeys(COMPANY + "/keys")
                    .user(
                        "checkout",
                        user ->
                            user.serviceAccount(new ServiceAccount("checkout", "shop"))
                                .write("orders")))
            .build();
    Caller limited = new Caller(simulation).failing("GET", "openid-configuration", 403);

    assertThatThrownBy(() -> limited.target.deploy(spec))
        .hasMessageContaining("system:service-account-issuer-discovery");
    assertThat(limited.writes).isEmpty();

    target.deploy(spec).close();
    assertThat(limited.target.diff(spec).changes()).isEmpty();
    assertThat(simulation.kafka.brokers())
        .allSatisfy(
            broker -> assertThat(broker.file).containsKey("sasl.oauthbearer.expected.issuer"));
  }

  @Test
  @Repeat
  void separatesIssuersOfRunningClusterWhenUsersNameThem() {
    ClusterSpec spec =
        cluster(Layout.COMBINED.spec(namespace))
            .listener("staff", 9094)
            .listener("b2b", 9095)
            .secured(security ->
                security
                    .listener("staff", listener -> listener.oauth(provider(COMPANY)))
                    .listener("b2b", listener -> listener.oauth(provider(PARTNER)))
                    .user("ann", user -> user.authentication(Authentication.OAUTH).write("orders"))
                    .user("bob", user -> user.authentication(Authentication.OAUTH).write("audit")))
            .build();
    target.deploy(spec).close();
    assertThat(secret("shop-user-bob"))
        .containsKey("staff.properties")
        .doesNotContainKey("b2b.properties");
    sharePrincipals();
    target.deploy(spec).close();

    Changes unchanged = target.diff(spec);
    assertThat(unchanged.changes()).isEmpty();
    assertThat(unchanged.warnings())
        .extracting(Problem::code)
        .contains(ProblemCode.ISSUERS_SHARE_USERS);
    assertThat(secret("shop-user-bob")).containsKeys("staff.properties", "b2b.properties");
    UnaryOperator<ClusterSpec> nameBob = all -> all.editUser("bob", user -> user.issuer(PARTNER));
    assertThatThrownBy(() -> update(nameBob, Risk.Kind.values()))
        .hasMessageContaining("add issuer(...) to this user too");

    update(
        all -> nameBob.apply(all).editUser("ann", user -> user.issuer(COMPANY)),
        Risk.Kind.INTERRUPTS_CLIENTS);

    assertThat(principals())
        .contains("User:oidc:ann", "User:oidc@" + PARTNER + "#bob")
        .doesNotContain("User:oidc:bob");
    assertThat(secret("shop-broker").get("shop-broker-0" + ContainerLayout.BROKER_FILE))
        .contains(ProviderTokens.QUALIFYING_HANDLER);
    assertThat(secret("shop-user-bob"))
        .containsKey("b2b.properties")
        .doesNotContainKey("staff.properties");
  }

  /** Gives the files of the brokers the settings that release {@code 84e02193} has written. */
  private void sharePrincipals() {
    Secret files = client.secrets().inNamespace(namespace).withName("shop-broker").require();
    List<ManagedFieldsEntry> managers = files.getMetadata().getManagedFields();
    SecretData.texts(files)
        .forEach((name, text) -> {
          if (name.endsWith(ContainerLayout.BROKER_FILE)) {
            String former = text.replace(ProviderTokens.QUALIFYING_HANDLER, ProviderTokens.HANDLER);
            files
                .getData()
                .put(
                    name,
                    Base64.getEncoder().encodeToString(former.getBytes(StandardCharsets.UTF_8)));
          }
        });
    Secret changed = client.resource(files).update();
    changed.getMetadata().setManagedFields(managers);
    client.resource(changed).update();
  }

  private static OAuthSpec provider(String issuer) {
    return OAuthSpec.builder()
        .issuer(issuer)
        .signingKeys(issuer + "/keys")
        .audience("kafka")
        .build();
  }

  private static ClusterSpec withCas(ClusterSpec spec, int issuing, int trusted) {
    return cluster(spec)
        .secured(security -> security.caGeneration(issuing).trustedCaGeneration(trusted))
        .build();
  }

  private Changes update(UnaryOperator<ClusterSpec> change, Risk.Kind... accepted) {
    return target.update(Layout.CLUSTER, namespace, change, accepted);
  }

  private Map<String, String> secret(String name) {
    return SecretData.texts(client.secrets().inNamespace(namespace).withName(name).require());
  }

  private Set<RemovedCertificate> recorded() {
    return StateCodec.read(
            client.configMaps().inNamespace(namespace).withName("shop-slipway").require())
        .read(StateField.REMOVED_CERTIFICATES);
  }

  private List<String> principals() {
    return simulation.read(
        () -> simulation.kafka.acls.stream().map(acl -> acl.entry().principal()).toList());
  }
}
