package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.dsl.NeedsKafka;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.change.Progress;
import dev.slipway.kubernetes.internal.observe.StorageClasses;
import dev.slipway.testing.Repeat;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Moves three brokers and their quorum to smaller volumes of another class, under a writer. */
@Tag("cluster")
@Repeat
class VolumeMoveClusterTest {

  private static final String TOPIC = "ledger";
  private static final String SINGLE = "single";

  /** Refuses pods with an invalid image name, as webhooks do that parse each name. */
  private static final String POLICY =
      """
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: %1$s}
      spec:
        matchConstraints:
          resourceRules:
          - {apiGroups: [""], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [pods]}
        validations:
        - expression: "object.spec.containers.all(c, c.image.matches('^[^@]+(@sha256:[0-9a-f]{64})?$'))"
      ---
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata: {name: %1$s}
      spec:
        policyName: %1$s
        validationActions: [Deny]
        matchResources:
          namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %1$s}}
      """;

  @RegisterExtension private final RealCluster real = RealCluster.connect();
  private final List<HasMetadata> created = new ArrayList<>();

  @AfterEach
  void deleteClusterWideObjects() {
    created.forEach(object -> real.client().resource(object).delete());
  }

  @ParameterizedTest
  @ValueSource(strings = {"kraft", "zookeeper"})
  void keepsRecordsAndRacks(String quorum) throws Exception {
    String name = real.registerNamespace("move-" + quorum);
    createStorageClass(name);
    if (quorum.equals("zookeeper")) {
      created.addAll(
          real.client()
              .load(
                  new ByteArrayInputStream(POLICY.formatted(name).getBytes(StandardCharsets.UTF_8)))
              .serverSideApply());
    }
    ClusterSpec moved = spec(name, quorum, persistent("1Gi", name));
    List<Progress> warnings = new CopyOnWriteArrayList<>();
    try (KubernetesDeployment kafka = real.target().deploy(spec(name, quorum, persistent("2Gi")));
        Admin admin = Admin.create(kafka.clientSettings())) {
      Set<String> brokers = brokers(admin);
      Traffic replicated = Traffic.start(kafka.clientSettings(), TOPIC);
      Traffic single = Traffic.start(kafka.clientSettings(), SINGLE);
      single.awaitAcknowledged(10);

      real.target()
          .throttleReplication(DataSize.of("10Mi"))
          .progress(event ->
              Optional.of(event)
                  .filter(one -> one.severity() == Progress.Severity.WARNING)
                  .ifPresent(warnings::add))
          .deployApproved(moved, real.target().diff(moved).summary().approval())
          .close();

      replicated.awaitAcknowledged(10);
      assertThat(replicated.lost(6)).isEmpty();
      assertThat(single.lost(3)).isEmpty();
      assertThat(brokers(admin)).isEqualTo(brokers);
    }
    assertThat(warnings).isEmpty();
    assertThat(real.client().persistentVolumeClaims().inNamespace(name).list().getItems())
        .filteredOn(claim -> !claim.isMarkedForDeletion())
        .hasSize(6)
        .allMatch(claim -> claim.getSpec().getStorageClassName().equals(name));
    assertThat(real.target().diff(moved).changes()).isEmpty();
  }

  /** Returns the id, the address and the rack of each broker. */
  private static Set<String> brokers(Admin admin) throws Exception {
    return admin.describeCluster().nodes().get().stream()
        .map(node -> node.id() + " " + node.host() + ":" + node.port() + " " + node.rack())
        .collect(Collectors.toSet());
  }

  private void createStorageClass(String name) {
    StorageClass standard =
        real.client().storage().v1().storageClasses().list().getItems().stream()
            .filter(StorageClasses::isDefault)
            .findFirst()
            .orElseThrow();
    created.add(
        real.client()
            .resource(standard.edit().withNewMetadata().withName(name).endMetadata().build())
            .serverSideApply());
  }

  private static ClusterSpec spec(String name, String quorum, StorageSpec storage) {
    boolean usesKraft = quorum.equals("kraft");
    NeedsKafka withQuorum =
        usesKraft
            ? cluster(name).kraft(controllers -> controllers.controllers(3).storage(storage))
            : cluster(name).zookeeper(servers -> servers.servers(3).storage(storage));
    return withQuorum
        .kafka(kafka ->
            kafka
                .brokers(3)
                .version(usesKraft ? "4.3.1" : "3.9.2")
                .storage(storage)
                .rackLabel("kubernetes.io/hostname")
                .resources(resources -> resources.heap("320Mi"))
                .topic(TOPIC, topic -> topic.partitions(6))
                .topic(
                    SINGLE,
                    topic -> topic.partitions(3).replicas(1).setting("min.insync.replicas", "1")))
        .expose(nodePortPerBroker())
        .build();
  }
}
