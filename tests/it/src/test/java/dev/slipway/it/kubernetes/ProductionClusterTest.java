package dev.slipway.it.kubernetes;

import static dev.slipway.core.internal.layout.NodeStorage.ephemeralByDefault;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.MountSpec;
import dev.slipway.core.model.PodSpec;
import dev.slipway.core.model.SpreadSpec;
import dev.slipway.core.model.VariableSpec;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.junit5.change.Ledger;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Changes.Change;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.manifest.Patches;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.PodResource;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests racks, options of pods, evictions, approvals and maintenance on one secured cluster. */
@Tag("cluster")
class ProductionClusterTest {
  private static final String NAME = "production";

  @RegisterExtension private final RealCluster real = RealCluster.connect();

  private static ClusterSpec spec() {
    return cluster(NAME)
        .kraft(controllers -> controllers.controllers(1).storage(persistent("1Gi")))
        .kafka(kafka ->
            kafka
                .brokers(3)
                .zonesAsRacks()
                .storage(persistent("1Gi"))
                .resources(resources -> resources.heap("320Mi"))
                .placement(placement -> placement.spread(SpreadSpec.overZones(3)))
                .setting("replica.fetch.max.bytes", "100")
                .pod(pod ->
                    pod.jsonLogs(true)
                        .gracePeriod(Duration.ofMinutes(10))
                        .claimAnnotation("backup", "daily")
                        .variable(VariableSpec.fromSecret("TOKEN", "given", "token"))
                        .mount(MountSpec.secret("given", "/mnt/given")))
                .topic("orders", topic -> topic.partitions(6)))
        .inExistingNamespace(NAME)
        .expose(nodePortPerBroker())
        .secured(security -> security.user("billing", user -> user.produce("orders")))
        .build();
  }

  @Test
  void runsInZonesSurvivesEvictionsAndDeploysWhatWasApproved() throws Exception {
    real.createNamespace(NAME);
    real.client()
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withNamespace(NAME)
                .withName("given")
                .endMetadata()
                .addToStringData("token", "tea")
                .build())
        .create();
    try (KubernetesDeployment kafka = real.target().deploy(spec())) {
      assertThat(kafka.verify(Until.LIMIT).orThrow().toString())
          .contains("spread over [zone-1, zone-2, zone-3]");
      assertThat(kafka.brokersInRack("zone-2")).hasSize(1);
      for (int id = 0; id < 3; id++) {
        assertThat(kafka.bootstrapServers("external").split(",", -1)[id])
            .startsWith(broker(id).get().getStatus().getHostIP() + ":");
      }
      assertThat(
              new PodShell(real.client(), NAME, NAME + "-broker-0")
                  .run("echo $TOKEN; cat /mnt/given/token"))
          .isEqualTo("tea\ntea");
      assertThat(
              new ObjectMapper()
                  .readTree(broker(0).tailingLines(1).getLog())
                  .path("level")
                  .asText())
          .isNotEmpty();
      evictsOnlyWhenReplicasAreInSync(kafka);
    }
    describesChanges();
    deploysOnlyWhatWasApproved();
    renewsOnlyWhatIsDue();
  }

  @Test
  void limitsDefaultHeapOnlyOfNewNodes() {
    String name = "heap";
    real.createNamespace(name);
    ClusterSpec large =
        ephemeralByDefault(
            cluster(name)
                .zookeeper(1)
                .kafka(kafka -> kafka.brokers(1).resources(resources -> resources.memory("16Gi")))
                .inExistingNamespace(name)
                .build());
    assertThat(real.target().manifests(large).toYaml()).contains("-Xmx5242880k");

    real.target()
        .manifests(
            cluster(large)
                .kafka(kafka -> kafka.resources(resources -> resources.memory("16Gi").heap("8Gi")))
                .build())
        .objects(StatefulSet.class)
        .forEach(set ->
            real.client()
                .resource(set.edit().editSpec().withReplicas(0).endSpec().build())
                .create());

    assertThat(real.target().manifests(large).toYaml())
        .contains("-Xmx8388608k")
        .doesNotContain("-Xmx5242880k");
  }

  @ParameterizedTest
  @Repeat
  @ValueSource(booleans = {false, true})
  void writesJsonLogsWithChosenLevels(boolean isKraft) throws Exception {
    String name = real.registerNamespace("logs-" + isKraft);
    Consumer<PodSpec.Builder> logs =
        pod ->
            pod.jsonLogs(true)
                .logLevel("root", "warn")
                .logLevel("org.apache.zookeeper.server", "INFO")
                .logLevel("kafka.server", "INFO");
    var quorum =
        isKraft
            ? cluster(name).kraft(controllers -> controllers.controllers(1).pod(logs))
            : cluster(name).zookeeper(servers -> servers.servers(1).pod(logs));
    real.target()
        .deploy(
            quorum
                .kafka(kafka -> kafka.brokers(1).version(isKraft ? "4.3.1" : "3.9.2").pod(logs))
                .build())
        .close();

    for (Pod pod : real.client().pods().inNamespace(name).list().getItems()) {
      List<String> lines =
          real.client()
              .pods()
              .resource(pod)
              .getLog()
              .lines()

              // The commands before the server print plain text.
              .filter(line -> line.startsWith("{"))
              .toList();
      assertThat(lines).as(pod.getMetadata().getName()).isNotEmpty();
      for (String line : lines) {
        JsonNode entry = new ObjectMapper().readTree(line);
        if (entry.path("level").asText().equals("INFO")) {
          assertThat(entry.path("logger").asText(entry.path("loggerName").asText()))
              .as(line)
              .matches("(org\\.apache\\.zookeeper|kafka)\\.server\\..*");
        }
      }
    }
  }

  @Test
  @Repeat
  void reportsProgressOfRollingRestart() throws Exception {
    ClusterSpec spec =
        ephemeralByDefault(
            cluster(real.registerNamespace("progress"))
                .kraft(1)
                .kafka(kafka ->
                    kafka
                        .brokers(3)
                        .storage(persistent("1Gi"))
                        .setting("replica.fetch.max.bytes", "100"))
                .expose(nodePortPerBroker())
                .build());
    ClusterSpec next =
        cluster(spec).kafka(kafka -> kafka.resources(own -> own.heap("400Mi"))).build();
    List<String> messages = new CopyOnWriteArrayList<>();
    try (KubernetesDeployment kafka = real.target().deploy(spec);
        Ledger ledger = Ledger.open(kafka);
        SlowFollowers followers = new SlowFollowers(kafka)) {
      CompletableFuture<Void> restart =
          CompletableFuture.runAsync(() ->
              real.target()
                  .progress(progress -> messages.add(progress.message()))
                  .deploy(next)
                  .close());
      Until.met(() ->
          restart.isDone()
              || messages.stream().anyMatch(message -> message.endsWith(" to catch up")));
      assertThat(restart).isNotDone();
      assertThat(messages)
          .contains("restarting broker 1 of 3")
          .doesNotContain("restarting broker 2 of 3");

      followers.release();
      restart.get();
      ledger.check();
    }
    assertThat(messages).contains("restarting broker 3 of 3");
  }

  private PodResource broker(int id) {
    return real.client().pods().inNamespace(NAME).withName(NAME + "-broker-" + id);
  }

  private void evictsOnlyWhenReplicasAreInSync(KubernetesDeployment kafka) throws Exception {
    try (Ledger ledger = Ledger.open(kafka);
        SlowFollowers followers = new SlowFollowers(kafka)) {
      ledger.awaitMore(100);
      Until.met(() -> broker(0).evict());
      SlowFollowers.awaitLagging(real.client(), NAME, NAME + "-broker-0");

      assertThat(broker(1).evict()).as("an eviction while broker 0 catches up").isFalse();

      // An operator accepts that the broker lags.
      new PodShell(real.client(), NAME, NAME + "-broker-0").run("rm /tmp/catching-up");
      Until.met(
          () -> broker(0).getLog().contains("catching-up was deleted") && broker(0).isReady());
      followers.release();
      Until.met(() -> followers.haveCaughtUp());
      Until.met(() -> broker(1).evict());
      ledger.awaitMore(100);
      ledger.check();
    }
    real.target().deploy(spec()).close();
  }

  private void describesChanges() {
    Changes changes =
        real.target()
            .diff(
                cluster(spec())
                    .kafka(kafka ->
                        kafka
                            .resources(resources -> resources.heap("400Mi"))
                            .topic("orders", topic -> topic.partitions(12)))
                    .secured(security ->
                        security.user("billing", user -> user.produce("orders").consume("audit")))
                    .build());

    assertThat(changes.explain())
        .contains("\n  kafka.resources.heap 320Mi → 400Mi")
        .contains(
            "restart Pod production-broker-2: containers[broker].env[KAFKA_HEAP_OPTS].value ",
            "-Xmx327680k → -Xmx409600k",
            "Topic orders: partitions 6 → 12",
            "allow READ on TOPIC audit");
    assertThat(changes.summary().restarts()).isEqualTo(3);
    assertThat(changes.summary().risks())
        .extracting(Risk::kind)
        .containsExactly(Risk.Kind.IRREVERSIBLE);

    Changes upgrade =
        real.target().diff(cluster(spec()).kafka(kafka -> kafka.version("4.3.1")).build());
    assertThat(upgrade.toString()).contains("metadata.version and other features: 3.9 → 4.3");
    assertThat(upgrade.summary().has(Risk.Kind.IRREVERSIBLE)).isTrue();

    ClusterSpec secured = spec();
    Changes open =
        real.target()
            .diff(
                ClusterSpec.builder()
                    .name(NAME)
                    .namespaces(secured.namespaces())
                    .quorum(secured.quorum())
                    .kafka(secured.kafka())
                    .listener(secured.listeners().get(0))
                    .build());
    assertThat(open.steps()).extracting(Step::title).contains("remove security");
    assertThat(open.summary().has(Risk.Kind.WEAKENS_SECURITY)).isTrue();
  }

  private void deploysOnlyWhatWasApproved() {
    ClusterSpec next =
        cluster(spec())
            .kafka(
                kafka -> kafka.topic("audit").pod(pod -> pod.claimAnnotation("backup", "hourly")))
            .build();
    KubernetesTarget patched =
        real.target()
            .patched(
                Patches.none()
                    .patch(
                        Service.class,
                        NAME + "-bootstrap",
                        service ->
                            service
                                .edit()
                                .editSpec()
                                .withSessionAffinity("ClientIP")
                                .endSpec()
                                .build()));
    String approval = real.target().diff(next).summary().approval();
    patched.deploy(spec()).close();

    assertThatThrownBy(() -> real.target().deployApproved(next, approval))
        .isInstanceOf(ApplyException.class)
        .satisfies(hasCode(FailureCode.NOT_APPROVED));

    Changes now = real.target().diff(next);
    assertThat(now.summary().risks())
        .extracting(Risk::toString)
        .containsExactly(
            "undoes a patch: Service production/production-bootstrap: spec.sessionAffinity");
    assertThat(now.summary().restarts()).isZero();
    real.target().deployApproved(next, now.summary().approval()).close();
    assertThat(real.target().diff(next).isEmpty()).isTrue();
    assertThat(
            real.client()
                .persistentVolumeClaims()
                .inNamespace(NAME)
                .withName("data-" + NAME + "-broker-2")
                .get()
                .getMetadata()
                .getAnnotations())
        .containsEntry("backup", "hourly");
  }

  /** Maintains the cluster as the CronJob of the manual does, with only the documented Role. */
  private void renewsOnlyWhatIsDue() throws IOException {
    try (KubernetesClient limited =
        real.clientWithToken(DocumentedRole.token(real.client(), NAME, DocumentedRole.role()))) {
      KubernetesTarget target = KubernetesTarget.of(limited).readyWithin(Until.LIMIT);
      assertThat(target.maintain(NAME, NAME).changes()).isEmpty();
      real.client()
          .secrets()
          .inNamespace(NAME)
          .withName(NAME + "-user-billing")
          .edit(secret -> secret.edit().removeFromData("user.crt").build());

      assertThat(target.maintain(NAME, NAME).changes())
          .extracting(Change::object)
          .containsExactly("Secret production/production-user-billing");
    }
  }
}
