package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.cli.CommandRun;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Operates a deployed cluster by the command, and reads what it prints. */
@Tag("api-server")
class OperationsSimulationTest {
  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private final Simulation simulation = Simulation.start(API.client());
  private final KubernetesTarget target = new Caller(simulation).target;

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @AfterEach
  void checkInvariants() {
    simulation.close();
  }

  @Test
  void printsClusterAndHidesSecrets() {
    ClusterSpec spec =
        cluster(Layout.COMBINED.spec(simulation.namespace))
            .kafka(kafka ->
                kafka
                    .setting("ssl.keystore.password", "swordfish")
                    .pod(pod -> pod.claimAnnotation("example.com/tls-secret", "disks")))
            .expose(nodePortPerBroker())
            .build();
    target.deploy(spec).close();

    assertThat(run(0, "list -n " + simulation.namespace))
        .containsPattern(" shop +READY +" + spec.kafka().version() + " +[\\d.]+:3\\d{4}");
    assertThat(run(0, ofCluster("status")))
        .contains(
            "version: Kafka " + spec.kafka().version(), "listener external: ", "listener client: ");
    assertThat(
            CommandRun.of(
                    target,
                    SpecJson.create().write(spec),
                    List.of("diff", "-", "--check-exposures"))
                .out())
        .containsPattern("`\\{kind: port-forward}` +works");
    CommandRun unreadable =
        CommandRun.of(
            new Caller(simulation).failing("GET", "pods", 403).target,
            "",
            List.of("list", "-n", simulation.namespace));
    assertThat(unreadable.out()).containsPattern(" shop +UNKNOWN ");
    assertThat(unreadable.err()).contains("a request to the API server has failed");
    assertThat(unreadable.exitCode()).isEqualTo(1);
    String hidden = run(0, ofCluster("get"));
    assertThat(hidden).doesNotContain("swordfish");
    assertThat(CommandRun.of(target, hidden, List.of("apply", "-")).err())
        .contains("ssl.keystore.password", "placeholder");
    assertThat(SpecJson.create().read(run(0, ofCluster("get --show-secrets")))).isEqualTo(spec);

    API.client().secrets().inNamespace(simulation.namespace).delete();
    assertThat(run(0, ofCluster("status"))).contains("not compared: manual changes");
  }

  @Test
  void deletesOnlyApprovedTopics() {
    target.deploy(Layout.COMBINED.spec(simulation.namespace)).close();

    String shown = run(1, ofCluster("delete-topics") + " orders adit");
    assertThat(shown)
        .contains(
            "- Topic orders: 3 partitions",
            "[adit]",
            "a similar one is audit",
            "not accepted: deletes-data");
    assertThat(run(1, ofCluster("delete-topics") + " orders audit" + approval(shown)))
        .contains("NOT_APPROVED");
    assertThat(simulation.kafka.topics).containsKeys("orders", "audit");

    assertThat(run(0, ofCluster("delete-topics") + " orders adit" + approval(shown)))
        .doesNotContain("adit is deleted");
    assertThat(simulation.kafka.topics).containsKey("audit").doesNotContainKey("orders");
    assertThat(run(0, ofCluster("delete-topics") + " orders" + approval(shown)))
        .startsWith("nothing to change");
  }

  @Test
  void renewsCertificatesThatAreNotDue() {
    target.deploy(cluster(Layout.COMBINED.spec(simulation.namespace)).secured().build()).close();
    List<Map<String, String>> before = secrets();

    run(0, ofCluster("maintain --detailed-exitcode"));
    assertThat(secrets()).isEqualTo(before);

    assertThat(run(2, ofCluster("maintain --renew-certificates --detailed-exitcode")))
        .contains("Renewed the certificates of these listeners: ");
    assertThat(secrets()).hasSameSizeAs(before).isNotEqualTo(before);
  }

  private List<Map<String, String>> secrets() {
    return API.client().secrets().inNamespace(simulation.namespace).list().getItems().stream()
        .map(Secret::getData)
        .toList();
  }

  @Test
  void showsLostCaAndRecordsBeforeDeletion() {
    target
        .deploy(
            cluster(Layout.CLUSTER)
                .zookeeper(zookeeper -> zookeeper.servers(1).storage(StorageSpec.ephemeral()))
                .kafka(kafka -> kafka.brokers(1).storage(StorageSpec.ephemeral()))
                .secured()
                .inNamespace(simulation.namespace)
                .build())
        .close();

    String shown = run(1, ofCluster("delete"));
    assertThat(shown).contains("the CA is deleted", "all records are lost", "all topics are lost");
    assertThat(run(1, ofCluster("delete --with-volumes") + approval(shown)))
        .contains("NOT_APPROVED");
    run(0, ofCluster("status"));

    run(0, ofCluster("delete") + approval(shown));
    assertThat(run(1, ofCluster("status"))).contains("NOT_FOUND");
  }

  @Test
  @Repeat
  void electsOnlyWhatWasShown() {
    target.deploy(Layout.DEDICATED.spec(simulation.namespace)).close();
    assertThat(run(0, ofCluster("recover"))).startsWith("nothing to change");
    simulation.change(
        "the last broker in sync loses its volume",
        () -> {
          topic("orders")
              .partitions
              .forEach(one -> one.append(Instant.now().toEpochMilli(), "key", "value"));
          simulation.kubernetes.pending.add("shop-broker-2");
          List.of("shop-broker-0", "shop-broker-1").forEach(simulation.kubernetes::removePod);
          simulation.kubernetes.loseVolume("shop-broker-2");
        });
    simulation.settle();
    Condition.end(simulation);
    simulation.settle();

    CommandRun outage =
        CommandRun.of(
            target,
            SpecJson.create().write(Layout.DEDICATED.spec(simulation.namespace)),
            List.of("apply", "-", "--accept-risk=not-compared"));
    assertThat(outage.err())
        .contains("`slipway " + ofCluster("recover") + "`")
        .doesNotContain("()");
    String shown = run(1, ofCluster("recover"));
    assertThat(shown).contains("Partition orders-0", "any records from offset 2 on are lost");
    assertThat(run(1, ofCluster("recover --approval 0"))).contains("NOT_APPROVED");
    assertThat(topic("orders").partitions).allMatch(partition -> partition.leader < 0);

    run(0, ofCluster("recover") + approval(shown));
    simulation.settle();
    assertThat(topic("orders").partitions)
        .allMatch(partition -> partition.leader >= 0 && partition.records().size() == 1);
  }

  @Test
  void failsIfNothingCanBeElected() {
    target
        .deploy(
            Layout.DEDICATED
                .spec(simulation.namespace)
                .editTopic(
                    "single",
                    topic -> topic.partitions(3).replicas(1).setting("min.insync.replicas", "1")))
        .close();
    stop("shop-broker-2");
    assertThat(run(3, ofCluster("recover"))).contains("no other replica can be elected: single-");

    stop("shop-broker-1");
    stop("shop-broker-0");
    assertThat(List.of(ofCluster("recover"), ofCluster("delete-topics") + " orders"))
        .allSatisfy(
            line -> assertThat(run(3, line)).contains("no broker runs; nothing was changed"));
  }

  private void stop(String pod) {
    simulation.change(
        pod + " stops",
        () -> {
          simulation.kubernetes.pending.add(pod);
          simulation.kubernetes.removePod(pod);
        });
    simulation.settle();
  }

  @Test
  @Repeat
  void showsKeptVolumesAndManualChanges() {
    ClusterSpec spec =
        Layout.DEDICATED
            .spec(simulation.namespace)
            .editTopic("orders", topic -> topic.setting("retention.ms", "86400000"));
    target.deploy(cluster(spec).kafka(kafka -> kafka.brokers(4)).build()).close();
    target.deploy(spec).close();
    PersistentVolumeClaim kept =
        API.client()
            .persistentVolumeClaims()
            .inNamespace(simulation.namespace)
            .withName("data-shop-broker-3")
            .require();
    API.client()
        .resource(
            new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace(simulation.namespace)
                .withName("scratch")
                .withLabels(kept.getMetadata().getLabels())
                .endMetadata()
                .withNewSpec()
                .withAccessModes(kept.getSpec().getAccessModes())
                .withResources(kept.getSpec().getResources())
                .endSpec()
                .build())
        .create();
    simulation.change(
        "a longer retention", () -> topic("orders").settings.put("retention.ms", "-1"));

    assertThat(run(0, ofCluster("status")))
        .contains(
            "kept: the volumes of removed nodes, data-shop-broker-3\n",
            "kept: the manual change of Topic orders retention.ms");
  }

  @Test
  void showsUnfinishedUpdate() {
    target.deploy(Layout.COMBINED.spec(simulation.namespace)).close();
    Caller killed = new Caller(simulation);
    killed.before("kafka/createTopics", killed::kill);
    assertThatThrownBy(() ->
            killed.target.update(
                Layout.CLUSTER,
                simulation.namespace,
                spec -> spec.editTopic("refunds", topic -> topic.partitions(1))))
        .isInstanceOf(RuntimeException.class);
    simulation.expireLease();

    assertThat(run(3, ofCluster("status"))).contains("unfinished: the update of topics refunds");
  }

  private TopicModel topic(String name) {
    return Objects.requireNonNull(simulation.kafka.topics.get(name));
  }

  private String ofCluster(String command) {
    return command.replaceFirst("^\\S+", "$0 " + Layout.CLUSTER) + " -n " + simulation.namespace;
  }

  private static String approval(String output) {
    Matcher advice = Pattern.compile("pass( --approval \\w+)").matcher(output);
    assertThat(advice.find()).as(output).isTrue();
    return advice.group(1);
  }

  private String run(int exitCode, String line) {
    CommandRun run = CommandRun.of(target, "", List.of(line.split(" ", -1)));
    assertThat(run.exitCode()).as("%s", run).isEqualTo(exitCode);
    return run.out() + run.err();
  }
}
