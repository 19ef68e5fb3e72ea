package dev.slipway.it.plan;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.mesh.istio.Istio.istio;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.model.AclSpec;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.dsl.Sentence;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.mesh.MeshInspection;
import dev.slipway.kubernetes.render.KubernetesRenderer;
import dev.slipway.kubernetes.spi.ProviderSource;
import dev.slipway.kubernetes.spi.RenderContext;
import dev.slipway.mesh.osm.OpenServiceMesh;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the plans and manifests of secured clusters on Kubernetes. */
class SecurityPlansTest {
  private static final ServerVersion VERSION = ServerVersion.of("v1.36.0");

  private final ProviderSource providers = ProviderSource.of(getClass().getClassLoader());

  private static ClusterPlan plan(Sentence cluster) {
    return Planner.plan(cluster.build(), ThreeKubernetesNodes.facts().build());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4})
  void storesEachStageWithMeshAndMonitoring(int stage) {
    for (Sentence nodes :
        List.of(
            cluster().zookeeper(3).kafka(3).mesh(OpenServiceMesh.OSM),
            cluster().kraft(3).kafka(3).mesh(istio()))) {
      ClusterPlan plan =
          plan(
              nodes
                  .expose(nodePortPerBroker().from(30_000))
                  .monitoring(monitoring -> monitoring.consumerLag())
                  .secured(security ->
                      security
                          .migrationStage(stage)
                          .listener(
                              "external",
                              listener ->
                                  listener.authentication(Authentication.NONE).certificate("own"))
                          .user("billing", user -> user.consumerByteRate(new DataSize(1024)))));
      Manifests manifests = KubernetesRenderer.render(plan, VERSION, providers);

      new StoredStateCheck(plan, manifests).check(VERSION, providers);
      MeshInspection.of(new RenderContext(plan, VERSION), providers).ofObjects(manifests).orThrow();
      assertThat(manifests.toYaml().contains("--tls.key-file=/etc/slipway-tls/user.key"))
          .isEqualTo(stage != 1);
      assertThat(manifests.objects(Secret.class))
          .filteredOn(secret -> !secret.getMetadata().getName().equals("kafka-broker"))
          .isNotEmpty()
          .allMatch(secret -> secret.getData().isEmpty());
      assertThat(
              plan.brokers()
                  .get(0)
                  .config()
                  .value("super.users")
                  .orElseThrow()
                  .contains("ANONYMOUS"))
          .isEqualTo(stage == 1 || stage == 2);
    }
  }

  @Test
  void refusesSettingsAndNamesTheirAlternative() {
    assertThatThrownBy(() ->
            plan(
                cluster()
                    .zookeeper(servers -> servers.servers(3).setting("sslQuorum", "false"))
                    .kafka(kafka ->
                        kafka
                            .brokers(3)
                            .setting("sasl.enabled.mechanisms", "PLAIN")
                            .setting("listener.name.client.ssl.keystore.location", "/own")
                            .setting("super.users", "User:a"))
                    .secured()))
        .hasMessageContainingAll(
            "mutual TLS for ZooKeeper", "listener(...)", "certificate(...)", "user(...)");
  }

  @Test
  void refusesChangeOfDefaultThatLocksOutClients() {
    ClusterSpec running =
        cluster().kraft(3).kafka(kafka -> kafka.brokers(3).version("4.3.1")).secured().build();
    KubernetesFacts facts = ThreeKubernetesNodes.facts().deployed(running).build();
    Sentence allowing = cluster(running).allow(new ServiceAccount("checkout", "shop"));

    assertThatThrownBy(() -> Planner.plan(allowing.build(), facts))
        .hasMessageContaining("would change from SSL to SASL_SSL with tokens");
    ClusterPlan chosen =
        Planner.plan(
            allowing
                .secured(
                    security -> security.listener("client", Authentication.SERVICE_ACCOUNT_TOKEN))
                .build(),
            facts);
    assertThat(SecurityPlan.user(chosen, "checkout.shop").principal())
        .isEqualTo("system:serviceaccount:shop:checkout");
  }

  @Test
  void grantsNothingToAccountsThatOnlyPassTheMesh() {
    ClusterPlan plan =
        plan(
            cluster()
                .kraft(3)
                .kafka(kafka -> kafka.brokers(3).version("4.3.1"))
                .mesh(istio())
                .allow(new ServiceAccount("checkout", "shop"))
                .secured(security -> security.user("billing", user -> user.produce("payments"))));

    assertThat(plan.listener("client").security())
        .isEqualTo(new ListenerProtocol.Sasl(false, false));
    assertThat(SecurityPlan.of(plan).orElseThrow().users())
        .extracting(UserPlan::name)
        .containsExactly("billing");
  }

  @Test
  void storesEachOptionOfUsersAndNamesTheirSecrets() {
    ClusterPlan plan =
        plan(
            cluster()
                .kraft(3)
                .kafka(3)
                .secured(security ->
                    security
                        .listener("client", Authentication.SCRAM_SHA_512)
                        .user(
                            "Jane_Doe@example.com",
                            user ->
                                user.passwordSecret("own")
                                    .passwordKey("jane")
                                    .streamsApplication("totals")
                                    .acl(acl ->
                                        acl.group("finance/*")
                                            .allow(AclSpec.Operation.DESCRIBE)
                                            .deny(AclSpec.Operation.DELETE)
                                            .host("FD00::01")))));
    Manifests manifests = KubernetesRenderer.render(plan, VERSION, providers);

    new StoredStateCheck(plan, manifests).check(VERSION, providers);
    assertThat(manifests.objects(Secret.class).map(secret -> secret.getMetadata().getName()))
        .anyMatch(name -> name.matches("kafka-user-jane-doe-example-com-[0-9a-f]{8}"));
    assertThat(SecurityPlan.user(plan, "Jane_Doe@example.com").acls())
        .contains(
            new AclPlan(
                "Jane_Doe@example.com",
                "GROUP",
                "finance/",
                true,
                "DELETE",
                true,
                "fd00:0:0:0:0:0:0:1"));
  }

  @Test
  void refusesTokensForAccountThatOnlyPassedTheMesh() {
    ServiceAccount checkout = new ServiceAccount("checkout", "shop");
    ClusterSpec running =
        cluster()
            .kraft(3)
            .kafka(kafka -> kafka.brokers(3).version("4.3.1"))
            .mesh(istio())
            .allow(checkout)
            .secured(security -> security.user("billing", user -> user.produce("payments")))
            .build();
    KubernetesFacts facts = ThreeKubernetesNodes.facts().deployed(running).build();
    ClusterSpec tokens =
        cluster(running)
            .secured(security -> security.listener("client", Authentication.SERVICE_ACCOUNT_TOKEN))
            .build();

    assertThatThrownBy(() -> Planner.plan(tokens, facts))
        .hasMessageContaining("[PLAN-098] clients[shop/checkout]");
    assertThat(
            Planner.plan(tokens, ThreeKubernetesNodes.facts().deployed(tokens).build()).warnings())
        .extracting(Problem::code)
        .contains(ProblemCode.IMPLICIT_PERMISSIONS);
    ClusterSpec named =
        cluster(tokens)
            .secured(security -> security.user("checkout", user -> user.serviceAccount(checkout)))
            .build();
    assertThat(SecurityPlan.user(Planner.plan(named, facts), "checkout").acls()).isEmpty();
  }
}
