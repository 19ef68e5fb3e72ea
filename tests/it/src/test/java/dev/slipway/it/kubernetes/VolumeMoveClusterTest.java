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
import dev.slipway.kubernetes.internal.call.observe.StorageClasses;
import dev.slipway.kubernetes.internal.step.apply.ClaimTemplates;
import dev.slipway.kubernetes.manifest.Labels;
import dev.slipway.testing.Repeat;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Moves three brokers and their quorum to other volumes, under a writer. */
@Tag("cluster")
@Repeat
class VolumeMoveClusterTest {

  private static final String TOPIC = "ledger";
  private static final String SINGLE = "single";
  private static final String POOL = "example.com/pool";
  private static final String RACK = "example.com/rack";
  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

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
  private final List<String> labeled = new ArrayList<>();

  @AfterEach
  void deleteClusterWideObjects() {
    created.forEach(object -> real.client().resource(object).delete());
    List.copyOf(labeled).forEach(node -> label(node, "null", "null"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"kraft", "zookeeper"})
  void keepsRecordsAndRacks(String quorum) throws Exception {
    String name = real.registerNamespace("move-" + quorum);
    createStorageClass(name, "Delete");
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

  /**
   * Moves to another pool of Kubernetes nodes, on which the former volumes can't be used. Only one
   * of its two Kubernetes nodes is in the rack of the brokers.
   */
  @Test
  void movesToOtherPoolWhileOnePodIsEvicted() throws Exception {
    String name = real.registerNamespace("move-pool");
    createStorageClass(name, "Retain");
    List<String> nodes =
        real.client().nodes().list().getItems().stream()
            .filter(node -> node.getSpec().getTaints().isEmpty())
            .map(node -> node.getMetadata().getName())
            .toList();
    label(nodes.get(0), "\"old\"", "\"a\"");
    label(nodes.get(1), "\"new\"", "\"b\"");
    label(nodes.get(2), "\"new\"", "\"a\"");
    ClusterSpec moved = inPool(name, "new", persistent("1Gi", name));
    AtomicBoolean isEvicted = new AtomicBoolean();
    Set<String> uids = ConcurrentHashMap.newKeySet();
    try (KubernetesDeployment kafka =
        real.target().deploy(inPool(name, "old", persistent("1Gi")))) {
      makeLocal(name);
      Traffic traffic = Traffic.start(kafka.clientSettings(), TOPIC);
      traffic.awaitAcknowledged(10);

      real.target()
          .progress(event -> {
            pods(name).forEach(pod -> uids.add(pod.getMetadata().getUid()));
            if (event.message().contains(" has moved to ") && !isEvicted.getAndSet(true)) {
              pods(name).stream()
                  .filter(pod -> pod.getSpec().getNodeName().equals(nodes.get(0)))
                  .limit(1)
                  .forEach(pod -> real.client().resource(pod).delete());
            }
          })
          .deployApproved(moved, real.target().diff(moved).summary().approval())
          .close();

      traffic.awaitAcknowledged(10);
      assertThat(traffic.lost(6)).isEmpty();
    }
    assertThat(uids).as("three former pods, the evicted one, and three moves").hasSize(7);
    assertThat(pods(name))
        .extracting(pod -> pod.getSpec().getNodeName())
        .doesNotContain(nodes.get(0));
    assertThat(real.client().persistentVolumeClaims().inNamespace(name).list().getItems())
        .extracting(claim -> claim.getMetadata().getAnnotations().get(ClaimTemplates.SELECTED_NODE))
        .containsExactly(nodes.get(2), nodes.get(2), nodes.get(2));
    List<PersistentVolume> volumes =
        real.client().persistentVolumes().list().getItems().stream()
            .filter(volume -> name.equals(volume.getSpec().getStorageClassName()))
            .toList();
    assertThat(volumes)
        .hasSize(3)
        .allMatch(volume -> volume.getSpec().getPersistentVolumeReclaimPolicy().equals("Retain"));
    assertThat(real.target().diff(moved).changes()).isEmpty();
    // The volumes end with the namespace.
    volumes.forEach(volume ->
        real.client()
            .resource(volume)
            .patch(MERGE, "{\"spec\":{\"persistentVolumeReclaimPolicy\":\"Delete\"}}"));
  }

  private List<Pod> pods(String name) {
    return real.client().pods().inNamespace(name).withLabel(Labels.CLUSTER, name).list().getItems();
  }

  /** Sets two labels of a Kubernetes node to values in JSON. */
  private void label(String node, String pool, String rack) {
    labeled.add(node);
    real.client()
        .nodes()
        .withName(node)
        .patch(
            MERGE,
            "{\"metadata\":{\"labels\":{\"%s\":%s,\"%s\":%s}}}".formatted(POOL, pool, RACK, rack));
  }

  /** Limits the volumes of a namespace to the former pool, unless they are local already. */
  private void makeLocal(String namespace) {
    String affinity =
        """
        {"spec":{"nodeAffinity":{"required":{"nodeSelectorTerms":[
        {"matchExpressions":[{"key":"%s","operator":"In","values":["old"]}]}]}}}}\
        """
            .formatted(POOL);
    for (PersistentVolumeClaim claim :
        real.client().persistentVolumeClaims().inNamespace(namespace).list().getItems()) {
      var volume = real.client().persistentVolumes().withName(claim.getSpec().getVolumeName());
      if (volume.require().getSpec().getNodeAffinity() == null) {
        volume.patch(MERGE, affinity);
      }
    }
  }

  private static ClusterSpec inPool(String name, String pool, StorageSpec storage) {
    return cluster(name)
        .kraft()
        .kafka(kafka ->
            kafka
                .brokers(3)
                .version("4.3.1")
                .storage(storage)
                .rackLabel(RACK)
                .placement(placement -> placement.nodeSelector(POOL, pool))
                .resources(resources -> resources.heap("320Mi"))
                .topic(TOPIC, topic -> topic.partitions(6)))
        .expose(nodePortPerBroker())
        .build();
  }

  /** Returns the id, the address and the rack of each broker. */
  private static Set<String> brokers(Admin admin) throws Exception {
    return admin.describeCluster().nodes().get().stream()
        .map(node -> node.id() + " " + node.host() + ":" + node.port() + " " + node.rack())
        .collect(Collectors.toSet());
  }

  private void createStorageClass(String name, String reclaimPolicy) {
    StorageClass standard =
        real.client().storage().v1().storageClasses().list().getItems().stream()
            .filter(StorageClasses::isDefault)
            .findFirst()
            .orElseThrow();
    created.add(
        real.client()
            .resource(
                standard
                    .edit()
                    .withNewMetadata()
                    .withName(name)
                    .endMetadata()
                    .withReclaimPolicy(reclaimPolicy)
                    .build())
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
