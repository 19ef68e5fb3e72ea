package dev.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.testing.ManualShell;
import dev.slipway.testing.TestCluster;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a cluster from its import to its deletion, by the command and by the advice that it prints.
 */
@Tag("cluster")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "The test uses bash.")
class LifeClusterTest {
  private static final String NAMESPACE = "life";
  private static final String STRIMZI =
      """
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: shop, namespace: life}
      spec:
        kafka:
          version: 4.3.1
          listeners: [{name: plain, port: 9092, type: internal, tls: false}]
          config: {min.insync.replicas: 1}
        entityOperator: {topicOperator: {}}
        cruiseControl: {}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata: {name: controller, namespace: life, labels: {strimzi.io/cluster: shop}}
      spec:
        replicas: 1
        roles: [controller]
        storage: {type: persistent-claim, size: 1Gi}
        resources: {requests: {memory: 768Mi, cpu: 100m}, limits: {memory: 768Mi}}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata: {name: broker, namespace: life, labels: {strimzi.io/cluster: shop}}
      spec:
        replicas: 1
        roles: [broker]
        storage: {type: persistent-claim, size: 1Gi}
        resources: {requests: {memory: 1Gi, cpu: 100m}, limits: {memory: 1Gi}}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaTopic
      metadata: {name: ledger, namespace: life, labels: {strimzi.io/cluster: shop}}
      spec: {partitions: 6, replicas: 1}
      """;

  /** Runs a tool of Kafka in the first broker. */
  private static final String TOOL =
      "kubectl exec -i -n life shop-broker-0 -- env KAFKA_OPTS= KAFKA_HEAP_OPTS=-Xmx128m /opt/kafka/bin/kafka-%s --bootstrap-server localhost:9092 --topic ledger";

  private final KubernetesClient client = TestCluster.clientBuilder().build();

  @TempDir Path folder;

  @BeforeEach
  void awaitNoNamespace() throws Exception {
    Until.met(() -> client.namespaces().withName(NAMESPACE).get() == null);
  }

  @AfterEach
  void deleteNamespace() {
    client.namespaces().withName(NAMESPACE).delete();
    client.close();
  }

  @Test
  void runsWholeLife() throws Exception {
    Files.writeString(folder.resolve("strimzi.yaml"), STRIMZI);
    assertThat(run("slipway import strimzi.yaml > shop.yaml", 0))
        .contains("omission: ", "cruiseControl");
    run("slipway apply shop.yaml", 0);
    run(
        "seq 600 | sed 's/.*/&\t&/' | "
            + TOOL.formatted("console-producer.sh")
            + " --reader-property parse.key=true",
        0);
    assertThat(run("slipway list -n life", 0))
        .containsPattern("life +shop +READY +4.3.1 +shop-\\S+:9092");
    run("slipway get shop -n life | slipway diff -", 0);

    scaleOut();
    assertThat(run("slipway backup shop monday -n life", 0)).contains("Copied 600 records");
    loseLastReplica();
    assertThat(records()).isEqualTo(600);
    run("slipway restart shop shop-broker-1 -n life", 0);

    assertThat(withConsent("slipway delete-topics shop ledger -n life")).contains("6 partitions");
    String page = "lost-metadata.md";
    assertThat(manual().follow(page, "Step 2: Restore the backup")).contains("Copied 600 records");
    assertThat(records()).isEqualTo(600);
    manual().follow(page, "Step 1: Create a cluster with another name");
    manual().follow(page, "Step 3: Verify the cluster");
    run("slipway status shop -n life", 0);

    assertThat(withConsent("slipway delete shop --with-volumes -n life"))
        .contains("volumes are deleted");
    assertThat(run("slipway list -n life", 0)).doesNotContain("READY");
    assertThat(client.persistentVolumeClaims().inNamespace(NAMESPACE).list().getItems())
        .allMatch(claim -> claim.isMarkedForDeletion());
  }

  private void scaleOut() throws Exception {
    edit("brokers: 1", "brokers: 3");
    run(advice(apply(), "rebalance"), 0);
    assertThat(
            Pattern.compile("Leader: \\d+")
                .matcher(run(TOOL.formatted("topics.sh --describe"), 0))
                .results()
                .map(leader -> leader.group())
                .distinct())
        .hasSize(3);
    edit(" replicas: 1\n", " replicas: 3\n");
    apply();
  }

  /** Stops the brokers in turn, and deletes the volume of the last one. */
  private void loseLastReplica() throws Exception {
    run(
        """
        for last in 2 1 0; do
          kubectl scale -n life statefulset/shop-broker --replicas=$last
          kubectl wait -n life --for=delete pod/shop-broker-$last --timeout=5m
        done
        kubectl delete -n life pvc/data-shop-broker-0
        kubectl scale -n life statefulset/shop-broker --replicas=3\
        """,
        0);
    Shell.Result outage = execute("slipway apply shop.yaml --accept-risk not-compared");
    assertThat(outage.code()).isNotZero();
    String recover = advice(outage.err(), "recover");
    // It fails with another code while one of the other brokers still starts.
    Until.met(() -> execute(recover).code() == 1);
    ManualShell manual = manual();
    String page = "offline-partitions.md";
    assertThat(manual.run(page, "Check")).contains("wait with empty volumes", recover);
    assertThat(manual.run(page, "Step 3: Review the elections"))
        .contains("Partition ledger-0", "becomes its leader");
    manual.run(page, "Step 4: Elect the leaders");
    manual.follow(page, "Step 5: Apply the stored specification");
    manual.follow(page, "Step 6: Verify the cluster");
  }

  /** Returns a shell in which the cluster of the runbooks, and its replacement, are this one. */
  private ManualShell manual() {
    return new ManualShell(folder)
        .replacing("(slipway \\w+) orders2?(?=\\s)", "$1 shop -n life")
        .replacing("orders2?", "shop")
        .replacing("backups/monday", "monday");
  }

  private String apply() throws Exception {
    return run("slipway apply shop.yaml --accept-risk interrupts-clients", 0);
  }

  private long records() throws Exception {
    return execute(TOOL.formatted("get-offsets.sh"))
        .assertCode(0)
        .out()
        .lines()
        .filter(line -> line.startsWith("ledger:"))
        .mapToLong(line -> Long.parseLong(line.substring(line.lastIndexOf(':') + 1)))
        .sum();
  }

  /**
   * Runs a command that is refused, and then with the advised approval. Returns what it has shown.
   */
  private String withConsent(String command) throws Exception {
    String shown = run(command, 1);
    run(command + " " + find(shown, "pass (--approval \\w+)"), 0);
    return shown;
  }

  private static String advice(String output, String verb) {
    return find(output, "`(slipway " + verb + " [^`]*)`");
  }

  private static String find(String output, String pattern) {
    Matcher found = Pattern.compile(pattern).matcher(output);
    assertThat(found.find()).as("%s in %s", pattern, output).isTrue();
    return found.group(1);
  }

  private String run(String command, int code) throws Exception {
    Shell.Result result = execute(command).assertCode(code);
    return result.out() + result.err();
  }

  private Shell.Result execute(String command) throws Exception {
    Shell.Result result =
        new Shell(folder, Map.of("KUBECONFIG", TestCluster.kubeconfig().toString())).run(command);
    System.out.printf(
        "$ %s%n%s%s(exit code %d)%n", command, result.out(), result.err(), result.code());
    return result;
  }

  private void edit(String before, String after) throws IOException {
    Path file = folder.resolve("shop.yaml");
    assertThat(file).content().contains(before);
    Files.writeString(file, Files.readString(file).replace(before, after));
  }
}
