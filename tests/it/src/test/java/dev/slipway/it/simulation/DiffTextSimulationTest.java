package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.loadBalancerPerBroker;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.copy.MigrationCopies;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.GoldenFolder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apiguardian.api.API;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the texts of diffs as users see them. */
@Tag("api-server")
class DiffTextSimulationTest {
  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private final Simulation simulation = Simulation.start(API.client());
  private final KubernetesTarget target = new Caller(simulation).target;
  private final ClusterSpec base =
      cluster(Layout.DEDICATED.spec(simulation.namespace))
          .kraft(kraft ->
              kraft
                  .controllers(3)
                  .storage("1Gi")
                  .resources(resources -> resources.memory("1Gi").cpu("1")))
          .kafka(kafka -> kafka.resources(resources -> resources.memory("2Gi").cpu("1")))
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
  void printsCommonChanges() throws IOException {
    SortedMap<String, String> texts = new TreeMap<>();
    texts.put("new-cluster.txt", text(base));
    texts.put(
        "production-advice.txt",
        text(
            cluster(Layout.CLUSTER)
                .kraft(3)
                .kafka(kafka -> kafka.brokers(3).storage("100Gi"))
                .inNamespace(simulation.namespace)
                .build()));
    target.deploy(base).close();
    texts.put(
        "monitoring-added.txt",
        text(
            cluster(base)
                .monitoring(monitoring ->
                    monitoring
                        .consumerLag()
                        .dashboards()
                        .prometheus(
                            server -> server.storage("1Gi").alertAfter(Duration.ofMinutes(10))))
                .build()));
    texts.put(
        "risky-topic-change.txt",
        text(
            cluster(base)
                .kafka(kafka ->
                    kafka
                        .topic(
                            "orders",
                            topic -> topic.partitions(6).setting("retention.ms", "600000"))
                        .topic("refunds"))
                .build()));
    texts.put(
        "scaling-with-upgrade.txt",
        text(cluster(base).kafka(kafka -> kafka.brokers(5).version("4.3.1")).build()));
    texts.put(
        "security-added.txt",
        text(
            cluster(base)
                .secured(security ->
                    security
                        .listener(
                            "client",
                            listener -> listener.authentication(Authentication.SCRAM_SHA_512))
                        .user("checkout", user -> user.produce("orders")))
                .build()));
    texts.put(
        "removed-setting.txt", text(MigrationCopies.withoutSetting(base, "log.retention.ms")));
    texts.put(
        "30-brokers-2000-topics.txt",
        text(
            cluster(base)
                .kafka(kafka -> {
                  kafka.brokers(30);
                  IntStream.range(1000, 3000).forEach(number -> kafka.topic("events-" + number));
                })
                .expose(loadBalancerPerBroker().openToAll())
                .build()));

    new GoldenFolder(Path.of("src/test/resources/output/diff")).matches(texts);
  }

  @Test
  void namesDroppedTopicAndRebalance() {
    target.deploy(base).close();
    ClusterSpec next = cluster(base.withoutTopic("audit")).kafka(4).build();

    Changes changes = target.diff(next);

    assertThat(changes.warnings())
        .filteredOn(warning -> warning.code() == ProblemCode.PART_SKIPPED)
        .extracting(Problem::place)
        .containsExactly("kafka.topics[audit]", "kafka.brokers");
    assertThat(List.of(changes.toString(), changes.toMarkdown(), changes.explain()))
        .allSatisfy(text ->
            assertThat(text)
                .contains(
                    "stays in Kafka with its records",
                    "deleteTopics(\"audit\")",
                    "Existing partitions stay",
                    "rebalance()"));
    target.deployApproved(next, changes.summary().approval()).close();
    assertThat(simulation.kafka.topics).containsKey("audit");
    assertThat(text(next)).startsWith("nothing to change").doesNotContain("PLAN-160");
    assertThat(text(cluster(next).kafka(3).build())).doesNotContain("PLAN-160");
  }

  @Test
  void printsDiffOfTutorial() {
    target.deploy(tutorial(3, "604800000")).close();

    String text = text(tutorial(6, "86400000")).replace(Layout.CLUSTER, "tutorial");

    assertThat(Path.of("../../docs/tutorial-kubernetes.md"))
        .content(StandardCharsets.UTF_8)
        .contains("\n" + text + "Approval: ");
    assertThat(Path.of("../../docs/tutorial-kubernetes-java.md"))
        .content(StandardCharsets.UTF_8)
        .contains("```text\n" + text + "```");
  }

  @Test
  void namesNoListenerAsReasonOfRestartIfItOpensWhileBrokersRun() {
    ClusterSpec deployed = Layout.ZOOKEEPER.spec(simulation.namespace);
    target.deploy(deployed).close();
    ClusterSpec exposed = cluster(deployed).expose(loadBalancerPerBroker().openToAll()).build();

    assertThat(text(exposed)).contains("+ listeners[external]").doesNotContain("Restart");
    assertThat(
            text(
                cluster(exposed)
                    .kafka(kafka -> kafka.resources(resources -> resources.heap("400Mi")))
                    .build()))
        .contains(
            "+ listeners[external]",
            "Restart 3 brokers, one at a time: containers[broker].env[KAFKA_HEAP_OPTS] changes\n");
  }

  @Test
  void printsEachNewUserWithItsPermissions() {
    ClusterSpec deployed = tutorial(3, "604800000");
    target.deploy(deployed).close();
    List<String> users = IntStream.range(0, 8).mapToObj(number -> "reader" + number).toList();
    ClusterSpec next = deployed;
    for (String name : users) {
      next = next.editUser(name, user -> user.consume("payments"));
    }

    String text = text(next);

    assertThat(users)
        .allSatisfy(name ->
            assertThat(text)
                .contains(
                    "+ security.users[" + name + "]: consumes [payments]\n",
                    "+ ACL of " + name + ": allow READ on TOPIC payments\n"));
  }

  @Test
  void printsValuesOfUserAsTheyAre() {
    target.deploy(withMode("ambient")).close();

    Changes changes =
        target.diff(
            withMode("none").toBuilder()
                .kafka(kafka -> kafka.setting("ldap.servers[0].password", "hunter2"))
                .build());

    assertThat(changes.toString())
        .contains(
            "~ kafka.pod.labels[istio.io/dataplane-mode]: ambient → none\n",
            "+ kafka.settings[\"ldap.servers[0].password\"]: (hidden)\n");
    assertThat(changes.explain())
        .contains("spec.template.metadata.labels[istio.io/dataplane-mode] ambient → none");
    assertThat(changes + changes.explain() + changes.toHtml() + Serialization.asJson(changes))
        .doesNotContain("hunter2");
  }

  private ClusterSpec withMode(String mode) {
    return base.toBuilder()
        .kafka(kafka -> kafka.pod(pod -> pod.label("istio.io/dataplane-mode", mode)))
        .build();
  }

  private ClusterSpec tutorial(int partitions, String retention) {
    return cluster(Layout.CLUSTER)
        .kraft()
        .kafka(kafka ->
            kafka
                .brokers(3)
                .storage("1Gi")
                .resources(resources -> resources.memory("1Gi").cpu("100m"))
                .topic(
                    "orders",
                    topic -> topic.partitions(partitions).setting("retention.ms", retention)))
        .secured(security -> security.user("checkout", user -> user.produce("orders")))
        .inNamespace(simulation.namespace)
        .build();
  }

  private String text(ClusterSpec spec) {
    return target.diff(spec).toString().replace(simulation.namespace, Layout.CLUSTER) + "\n";
  }
}
