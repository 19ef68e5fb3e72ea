package dev.slipway.it.simulation;

import static dev.slipway.core.model.StorageSpec.persistent;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.hostPort;
import static dev.slipway.exposure.Exposures.loadBalancerPerBroker;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.exposure.Exposures.portForward;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ExistingZooKeeper;
import dev.slipway.core.model.NamespacesSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.dsl.NeedsKafka;
import dev.slipway.dsl.NeedsQuorum;
import dev.slipway.exposure.LoadBalancerPerBroker;
import dev.slipway.it.embedded.FreePorts;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.manifest.Patches;
import dev.slipway.testing.ApiServerExtension;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that calls make the checks which protect records, and write nothing if one refuses. */
@Tag("api-server")
class RefusalsSimulationTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private final Simulation simulation = Simulation.start(API.client());
  private final KubernetesModel kubernetes = simulation.kubernetes;
  private final KubernetesTarget target = new Caller(simulation, LIMIT).target;
  private final KubernetesClient client = API.client();
  private final String namespace = simulation.namespace;

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @AfterEach
  void checkInvariants() {
    simulation.close();
  }

  @BeforeEach
  void permitDamage() {
    simulation.judgeOnlyBy(() -> {});
  }

  @Test
  void refusesMigrationWithEachObstacle() {
    ClusterSpec old =
        cluster(Layout.CLUSTER)
            .zookeeper(1)
            .kafka(kafka ->
                kafka
                    .brokers(1)
                    .version("3.8.1")
                    .storage(StorageSpec.ephemeral())
                    .setting("alter.config.policy.class.name", "example.Policy")
                    .setting("zookeeper.set.acl", "true"))
            .inNamespace(namespace)
            .build();
    deploy(old);

    assertRefused(
        cluster(old).kraft(1).build(),
        FailureCode.INVALID_SPECIFICATION,
        "3.9.2 or a later",
        "KAFKA-19026",
        "zookeeper.set.acl",
        "kafka.storage");
  }

  @Test
  void refusesOtherQuorumAndMigrationBeforeFinalizedUpgrade() {
    ClusterSpec spec =
        deploy(Pair.setting(alone(Layout.ZOOKEEPER), "inter.broker.protocol.version", "3.8"));

    assertRefused(
        Pair.MIGRATION.after.apply(spec),
        FailureCode.INVALID_SPECIFICATION,
        "finalize the upgrade");
    assertRefused(
        spec.toBuilder().namespaces(NamespacesSpec.of("other", namespace)).build(),
        FailureCode.INVALID_SPECIFICATION,
        "namespaces.zookeeper");
    assertRefused(
        spec.toBuilder().quorum(new ExistingZooKeeper("other:2181", "")).build(),
        FailureCode.INVALID_SPECIFICATION,
        "can't be moved to an existing ZooKeeper");
    assertRefused(
        cluster(spec).zookeeper(servers -> servers.servers(3)).build(),
        FailureCode.UNSUPPORTED_CHANGE,
        "fewer than 3 servers");
    assertRefused(
        Pair.stored(spec, KubernetesModel.OTHER_STORAGE),
        FailureCode.UNSUPPORTED_CHANGE,
        "Fewer than 3 ZooKeeper servers",
        "No other broker");
  }

  @Test
  void refusesDeletionExportAndMoveDuringMigration() {
    ClusterSpec spec = deploy(alone(Layout.ZOOKEEPER));
    ClusterSpec next =
        cluster(spec).kraft(kraft -> kraft.controllers(1).storage(persistent("1Gi"))).build();

    assertRefused(
        own -> assertThat(own.manifests(next)).isNull(),
        FailureCode.UNSUPPORTED_CHANGE,
        "has no manifests");
    target.holdBeforeFinalizing().deploy(next).close();

    assertRefused(
        attached(KubernetesDeployment::delete), FailureCode.DATA_AT_RISK, "while it migrates");
    assertRefused(
        cluster(next).kraft(kraft -> kraft.storage(KubernetesModel.OTHER_STORAGE)).build(),
        FailureCode.UNSUPPORTED_CHANGE,
        "migrates to KRaft");
  }

  @Test
  void refusesRestartOfOnlyServerWithoutVolume() {
    ClusterSpec spec =
        deploy(
            cluster(alone(Layout.ZOOKEEPER))
                .zookeeper(servers -> servers.storage(StorageSpec.ephemeral()))
                .build());

    assertRefused(
        cluster(spec)
            .zookeeper(servers -> servers.resources(resources -> resources.cpu("1")))
            .build(),
        FailureCode.DATA_AT_RISK,
        "the only ZooKeeper server has to restart");
  }

  @Test
  void refusesRestartOfOnlyControllerWithoutVolume() {
    ClusterSpec spec =
        deploy(
            cluster(alone(Layout.DEDICATED))
                .kraft(controllers -> controllers.storage(StorageSpec.ephemeral()))
                .build());

    assertRefused(
        IncidentsSimulationTest.withCpuOfVoters(spec, Layout.DEDICATED, "1"),
        FailureCode.DATA_AT_RISK,
        "only controller");
  }

  @Test
  void refusesKeptVolumesWithoutMetadata() {
    ClusterSpec spec = deploy(Layout.ZOOKEEPER.spec(namespace));
    attached(KubernetesDeployment::delete).accept(target);

    assertRefused(
        Layout.COMBINED.spec(namespace), FailureCode.DATA_AT_RISK, "another cluster or quorum");
    assertRefused(
        cluster(spec).kafka(kafka -> kafka.layout(layout -> layout.firstId(5))).build(),
        FailureCode.DATA_AT_RISK,
        "has data in the layout");
    deleteClaim("shop-zookeeper-0");
    deleteClaim("shop-zookeeper-1");
    assertRefused(spec, FailureCode.DATA_AT_RISK, "1 of 3 ZooKeeper servers");
    deleteClaim("shop-zookeeper-2");
    assertRefused(spec, FailureCode.DATA_AT_RISK, "no volume of ZooKeeper");
  }

  @Test
  void refusesStorageThatNodesCantMoveTo() {
    ClusterSpec spec = deploy(Pair.OTHER_VOLUMES.before.apply(Layout.COMBINED.spec(namespace)));

    assertRefused(
        Pair.stored(spec, StorageSpec.ephemeral()),
        FailureCode.UNSUPPORTED_CHANGE,
        "to ephemeral storage");
    assertRefused(
        Pair.stored(spec, persistent("1Gi", "")), FailureCode.UNSUPPORTED_CHANGE, "No provisioner");
    Caller caller = new Caller(simulation).failing("dryRun", "persistentvolumeclaims", 405);
    assertThatThrownBy(() ->
            caller.target.deploy(
                Pair.stored(spec, persistent("2Gi", KubernetesModel.STORAGE_CLASS))))
        .hasMessageContaining("data-shop-broker-");
    assertThat(caller.writes).isEmpty();
    Caller unaware = new Caller(simulation).failing("GET", "storageclasses", 403);
    assertThatThrownBy(() -> unaware.target.deploy(Pair.stored(spec, persistent("1Gi"))))
        .hasMessageContaining("the default class is unknown");
  }

  @Test
  void refusesPatchesThatKubernetesCantApply() {
    ClusterSpec spec = alone(Layout.COMBINED);
    target.patched(withSecondVolume("2Gi")).deploy(spec).close();

    assertRefused(
        own -> own.patched(withSecondVolume("1Gi")).deploy(spec).close(),
        FailureCode.UNSUPPORTED_CHANGE,
        "keep the size 2Gi");
    assertRefused(
        own -> own.deploy(spec).close(),
        FailureCode.UNSUPPORTED_CHANGE,
        "The existing claims have the class");
    Patches renaming =
        withSecondVolume("2Gi")
            .patch(
                StatefulSet.class,
                "shop-broker",
                set -> set.edit().editSpec().withServiceName("other").endSpec().build());
    assertRefused(
        own -> own.patched(renaming).deploy(spec).close(),
        FailureCode.UNSUPPORTED_CHANGE,
        "serviceName");
  }

  private static Patches withSecondVolume(String size) {
    return Patches.none()
        .patch(
            StatefulSet.class,
            "shop-broker",
            set ->
                set.edit()
                    .editSpec()
                    .addToVolumeClaimTemplates(
                        new PersistentVolumeClaimBuilder()
                            .withNewMetadata()
                            .withName("second")
                            .endMetadata()
                            .withNewSpec()
                            .withAccessModes("ReadWriteOnce")
                            .withNewResources()
                            .addToRequests("storage", new Quantity(size))
                            .endResources()
                            .endSpec()
                            .build())
                    .endSpec()
                    .build());
  }

  @Test
  void stopsOnlyOwnPodAndThenRefusesOtherVolumes() {
    ClusterSpec spec = deploy(Layout.DEDICATED.spec(namespace));
    try (KubernetesDeployment running = target.attach(Layout.CLUSTER, namespace)) {
      running.broker(1).stop();
      assertRefused(
          Pair.LARGER_VOLUMES.after.apply(spec), FailureCode.UNSUPPORTED_CHANGE, "are stopped");

      client
          .pods()
          .inNamespace(namespace)
          .withName("shop-broker-2")
          .patch(
              PatchContext.of(PatchType.JSON_MERGE),
              "{\"metadata\":{\"labels\":{\"slipway.dev/cluster\":\"other\"}}}");
      assertThatThrownBy(() -> running.broker(2).stop()).satisfies(hasCode(FailureCode.NOT_OWNED));
      assertThat(simulation.read(() -> simulation.kafka.broker(2))).isPresent();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "PersistentVolumeClaim, data-shop-broker-0, other, would use the data",
    "Service, old, shop, would send clients",
    "StatefulSet, old, shop, the same labels",
    "StatefulSet, shop, other, the name of the cluster"
  })
  void refusesCollisionWithRelease(String kind, String name, String selected, String reason) {
    String labels = "{app.kubernetes.io/instance: " + selected + "}";
    createInNamespace(
        "apiVersion: %s\nkind: %s\nmetadata: {name: %s, labels: {app.kubernetes.io/name: kafka, app.kubernetes.io/instance: shop, app.kubernetes.io/managed-by: Helm}}\nspec: %s"
            .formatted(
                kind.equals("StatefulSet") ? "apps/v1" : "v1",
                kind,
                name,
                switch (kind) {
                  case "Service" -> "{selector: " + labels + ", ports: [{port: 9092}]}";
                  case "StatefulSet" ->
                      "{selector: {matchLabels: %s}, template: {metadata: {labels: %s}, spec: {containers: [{name: a, image: a}]}}}"
                          .formatted(labels, labels);
                  default ->
                      "{accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}";
                }));

    assertRefused(inExistingNamespace(alone(Layout.ZOOKEEPER)), FailureCode.NOT_OWNED, reason);
  }

  @Test
  void refusesNewClusterOnReservedVolume() {
    createInNamespace("{apiVersion: v1, kind: ConfigMap, metadata: {name: other}}");
    client
        .resource(
            """
            apiVersion: v1
            kind: PersistentVolume
            metadata: {name: %s}
            spec:
              accessModes: [ReadWriteOnce]
              capacity: {storage: 1Gi}
              hostPath: {path: /kept}
              claimRef: {namespace: %s, name: data-shop-broker-0}
            """
                .formatted(namespace, namespace))
        .create();

    assertRefused(
        inExistingNamespace(alone(Layout.COMBINED)),
        FailureCode.DATA_AT_RISK,
        "is reserved for the claim");
  }

  @Test
  void refusesRunningNodesOfUnknownClusterId() {
    ClusterSpec spec = deploy(Pair.stored(alone(Layout.COMBINED), StorageSpec.ephemeral()));
    client.configMaps().inNamespace(namespace).withName("shop-slipway").delete();

    assertRefused(spec, FailureCode.DATA_AT_RISK, "records the cluster id");
  }

  @Test
  void refusesZooKeeperOfUnknownBrokers() {
    ClusterSpec spec = deploy(Pair.stored(alone(Layout.ZOOKEEPER), StorageSpec.ephemeral()));
    List.of("shop-slipway", "shop-broker")
        .forEach(name -> client.configMaps().inNamespace(namespace).withName(name).delete());
    simulation.change(
        "the brokers are deleted",
        () -> {
          client.apps().statefulSets().inNamespace(namespace).withName("shop-broker").delete();
          kubernetes.observe("statefulsets", "shop-broker");
        });
    simulation.settle();

    assertRefused(spec, FailureCode.DATA_AT_RISK, "may serve brokers in another namespace");
  }

  @Test
  void refusesToKeepHostPort() {
    ClusterSpec spec = alone(Layout.COMBINED);
    deploy(cluster(spec).expose(hostPort().port(9094)).build());

    assertRefused(
        own ->
            own.keepOldListenersFor(Duration.ofMinutes(1))
                .deploy(cluster(spec).expose(nodePortPerBroker()).build())
                .close(),
        FailureCode.UNSUPPORTED_CHANGE,
        "without the host port");
  }

  @Test
  void refusesUpgradeWithRemovedSettingOfTopic() {
    ClusterSpec spec =
        deploy(cluster(alone(Layout.COMBINED)).kafka(kafka -> kafka.version("3.9.2")).build());
    simulation
        .admin()
        .createTopics(
            List.of(
                new NewTopic("old", 1, (short) 1)
                    .configs(Map.of("message.downconversion.enable", "true"))));

    assertRefused(
        cluster(spec).kafka(kafka -> kafka.version("4.2.0")).build(),
        FailureCode.UNSUPPORTED_CHANGE,
        "--delete-config message.downconversion.enable");
  }

  @Test
  void refusesCaThatRunningNodesDoNotTrust() {
    ClusterSpec spec = deploy(cluster(alone(Layout.COMBINED)).secured().build());

    assertRefused(
        cluster(spec).secured(security -> security.caGeneration(2)).build(),
        FailureCode.UNSUPPORTED_CHANGE,
        "was skipped");
    client.secrets().inNamespace(namespace).withName("shop-ca").delete();
    assertRefused(spec, FailureCode.CREDENTIALS_UNAVAILABLE, "shop-ca");
  }

  @Test
  void removesNoBrokerWhileAnotherIsDownOrItsRackWouldBeEmpty() {
    ClusterSpec three =
        cluster(Layout.DEDICATED.spec(namespace)).kafka(kafka -> kafka.zonesAsRacks()).build();
    simulation.kafka.racks.putAll(Map.of(0, "a", 1, "a", 2, "b", 3, "c"));
    deploy(Pair.FEWER_BROKERS.before.apply(three));

    assertRefused(three, FailureCode.UNSUPPORTED_CHANGE, "rack c would have no broker");
    Condition.BROKER_DOWN.begin(simulation, Layout.DEDICATED);
    assertRefused(three, FailureCode.NODES_NOT_READY, "broker 1 down");
  }

  @Test
  void removesRackIfEachRemainingBrokerHasItsOwn() {
    ClusterSpec three =
        cluster(Layout.DEDICATED.spec(namespace)).kafka(kafka -> kafka.zonesAsRacks()).build();
    simulation.kafka.racks.putAll(Map.of(0, "a", 1, "b", 2, "c", 3, "d"));
    deploy(Pair.FEWER_BROKERS.before.apply(three));

    deploy(three);

    assertThat(simulation.kafka.brokers()).hasSize(3);
  }

  @Test
  void refusesOnlyClassThatDoesNotExist() {
    ClusterSpec spec = alone(Layout.COMBINED);

    assertThatThrownBy(() -> deploy(Pair.stored(spec, persistent("1Gi", "missing"))))
        .hasMessageContaining("the StorageClass 'missing' does not exist");
    deploy(Pair.stored(spec, persistent("1Gi", "")));

    assertThat(kubernetes.claims).hasSize(1);
  }

  @Test
  void refusesOpenLoadBalancerUnlessItRunsSo() {
    ClusterSpec plain = alone(Layout.COMBINED);
    ClusterSpec open = cluster(plain).expose(loadBalancerPerBroker()).build();
    String[] texts = {"[PLAN-152] listeners[external]", "openToAll()"};

    assertRefused(open, FailureCode.INVALID_SPECIFICATION, texts);
    deploy(cluster(plain).expose(loadBalancerPerBroker().sourceRange("192.0.2.0/24")).build());
    assertRefused(own -> own.diff(open).summary(), FailureCode.INVALID_SPECIFICATION, texts);
    assertRefused(open, FailureCode.INVALID_SPECIFICATION, texts);

    deploy(cluster(plain).expose(loadBalancerPerBroker().openToAll()).build());
    assertThat(target.diff(open).summary().risks()).isEmpty();
    deploy(open);
    deploy(Pair.STATIC_SETTINGS.after.apply(open));
    target.update(Layout.CLUSTER, namespace, spec -> spec.editTopic("news", topic -> {}));
    assertRefused(
        cluster(open).expose("second", loadBalancerPerBroker()).build(),
        FailureCode.INVALID_SPECIFICATION,
        "[PLAN-152] listeners[second]",
        "[PLAN-152] warning: listeners[external]");
  }

  @Test
  void refusesUpdateThatOpensLoadBalancer() {
    deploy(
        cluster(alone(Layout.COMBINED))
            .expose(loadBalancerPerBroker())
            .secured(security -> security.plaintext("external", "older clients"))
            .build());

    assertRefused(
        own ->
            own.update(
                Layout.CLUSTER,
                namespace,
                spec ->
                    spec.editUser(
                        "all", user -> user.authentication(Authentication.NONE).consume("news"))),
        FailureCode.INVALID_SPECIFICATION,
        "[PLAN-152] listeners[external]");
  }

  @Test
  void approvesAclsOfNewUserWithOtherPrincipal() {
    ClusterSpec spec = cluster(alone(Layout.COMBINED)).encrypted().build();

    target.deployApproved(spec, target.diff(spec).summary().approval()).close();

    assertThat(target.diff(spec).isEmpty()).isTrue();
  }

  @Test
  void comparesPasswordsIfOnlyAdmittedAddressesChange() {
    ClusterSpec spec =
        deploy(
            cluster(alone(Layout.COMBINED))
                .expose(loadBalancerPerBroker())
                .secured(security -> security.listener("external", Authentication.SCRAM_SHA_512))
                .build());

    assertThat(
            target
                .diff(cluster(spec).expose(loadBalancerPerBroker().openToAll()).build())
                .summary()
                .notCompared())
        .isEmpty();
  }

  @Test
  void ratesOnlyWiderSourceRangesAsWeaker() {
    ClusterSpec spec = alone(Layout.COMBINED);
    LoadBalancerPerBroker office = loadBalancerPerBroker().sourceRange("192.0.2.0/24");
    deploy(cluster(spec).expose(office).build());

    assertThat(
            Stream.of(
                office.sourceRange("192.0.2.0/25"),
                office.sourceRange("198.51.100.0/24"),
                loadBalancerPerBroker().openToAll()))
        .extracting(exposure -> target.diff(cluster(spec).expose(exposure).build()).summary())
        .extracting(summary -> summary.has(Risk.Kind.WEAKENS_SECURITY))
        .containsExactly(false, true, true);
  }

  @Test
  void removesNoBrokerIfLastOneWouldRestartWithoutVolume() {
    ClusterSpec one =
        cluster(alone(Layout.DEDICATED))
            .kafka(kafka ->
                kafka.storage(StorageSpec.ephemeral()).topic("orders", topic -> topic.replicas(1)))
            .build();
    deploy(cluster(one).kafka(kafka -> kafka.brokers(2)).build());

    assertRefused(
        Pair.STATIC_SETTINGS.after.apply(one),
        FailureCode.DATA_AT_RISK,
        "the records of topic orders would be lost");
  }

  @Test
  void attachesWithoutRulesOfMetricsAndWithoutItsPorts() throws IOException {
    int port = FreePorts.base(2);
    createInNamespace(
        "{apiVersion: v1, kind: ConfigMap, metadata: {name: rules}, data: {rules.yml: 'rules: []'}}");
    deploy(
        cluster(inExistingNamespace(alone(Layout.COMBINED)))
            .expose(portForward().from(port))
            .monitoring(monitoring -> monitoring.rulesConfigMap("rules").rulesKey("rules.yml"))
            .build());
    client.configMaps().inNamespace(namespace).withName("rules").delete();

    try (ServerSocket other = FreePorts.listening(port);
        KubernetesDeployment running =
            KubernetesTarget.of(client).attach(Layout.CLUSTER, namespace)) {
      assertThat(running.bootstrapServers()).doesNotContain(":" + other.getLocalPort());
    }
  }

  @Test
  void deletesNothingWithoutLease() {
    deploy(Pair.stored(alone(Layout.COMBINED), StorageSpec.ephemeral()));
    Caller caller = new Caller(simulation).failing("POST", "leases", 405);

    assertThatThrownBy(() -> attached(KubernetesDeployment::delete).accept(caller.target))
        .hasMessageContaining("Lease");
    assertThat(caller.writes).isEmpty();
  }

  @Test
  void ratesMetricsThatScrapersLose() {
    ClusterSpec spec = cluster(alone(Layout.COMBINED)).monitoring(monitoring -> {}).build();
    deploy(
        cluster(spec)
            .networkPolicies(policies ->
                policies
                    .client(peer -> peer.namespace("shop"))
                    .scraper(peer -> peer.namespace("old"))
                    .scraper(peer -> peer.namespaceLabel("team", "old")))
            .build());

    ClusterSpec next =
        cluster(spec)
            .networkPolicies(policies ->
                policies
                    .client(peer -> peer.namespace("shop"))
                    .scraper(peer -> peer.namespace("new")))
            .build();

    assertThat(target.diff(next).summary().risks())
        .singleElement()
        .asString()
        .contains("the metrics", "in namespace old", "team=old");
  }

  /** Returns one broker with a volume, and a quorum of one. */
  private ClusterSpec alone(Layout layout) {
    NeedsQuorum named = cluster(Layout.CLUSTER);
    NeedsKafka withQuorum =
        switch (layout) {
          case ZOOKEEPER -> named.zookeeper(1);
          case DEDICATED -> named.kraft(1);
          case COMBINED -> named.kraft();
        };
    return Pair.stored(withQuorum.kafka(1).inNamespace(namespace).build(), persistent("1Gi"));
  }

  private ClusterSpec inExistingNamespace(ClusterSpec spec) {
    return cluster(spec).inExistingNamespace(namespace).build();
  }

  private void createInNamespace(String yaml) {
    client
        .resource(
            new NamespaceBuilder().withNewMetadata().withName(namespace).endMetadata().build())
        .create();
    client.resource("---\n" + yaml).inNamespace(namespace).create();
  }

  private void deleteClaim(String pod) {
    simulation.change(
        "a claim is deleted",
        () -> {
          client.persistentVolumeClaims().inNamespace(namespace).withName("data-" + pod).delete();
          kubernetes.observe("persistentvolumeclaims", "data-" + pod);
        });
    simulation.settle();
  }

  private ClusterSpec deploy(ClusterSpec spec) {
    target.deploy(spec).close();
    return spec;
  }

  private Consumer<KubernetesTarget> attached(Consumer<KubernetesDeployment> call) {
    return own -> {
      try (KubernetesDeployment running = own.attach(Layout.CLUSTER, namespace)) {
        call.accept(running);
      }
    };
  }

  private void assertRefused(ClusterSpec spec, FailureCode code, String... texts) {
    assertRefused(own -> own.deleteEmptiedVolumes().deploy(spec).close(), code, texts);
  }

  private void assertRefused(Consumer<KubernetesTarget> call, FailureCode code, String... texts) {
    Caller caller = new Caller(simulation, LIMIT);

    assertThatThrownBy(() -> call.accept(caller.target))
        .hasMessageContainingAll(texts)
        .satisfies(hasCode(code));
    assertThat(caller.parts).allMatch(Write::isOfLease);
  }
}
