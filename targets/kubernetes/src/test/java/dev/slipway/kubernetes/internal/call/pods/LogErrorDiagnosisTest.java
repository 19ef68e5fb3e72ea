package dev.slipway.kubernetes.internal.call.pods;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the diagnosis of the last log lines of servers, which come from real clusters. */
class LogErrorDiagnosisTest {
  @Test
  void detectsVolumesOfAnotherZooKeeper() {
    LogErrorDiagnosis line =
        LogErrorDiagnosis.in(
                List.of(
                    "[2026-11-20 15:36:32,843] ERROR Fatal error during KafkaServer startup."
                        + " Prepare to shutdown (kafka.server.KafkaServer)",
                    "java.lang.RuntimeException: Invalid cluster.id in:"
                        + " /var/lib/kafka/data/logs/meta.properties. Expected IpEA, but read J3Et",
                    "[2026-11-20 15:36:32,976] ERROR Exiting Kafka due to fatal exception during"
                        + " startup. (kafka.Kafka$)"))
            .orElseThrow();

    assertThat(line.permanent()).isTrue();
    assertThat(line.toString())
        .contains("another ZooKeeper ensemble")
        .contains("Expected IpEA, but read J3Et");
  }

  /** Tests the message of the start script for nodes without ZooKeeper. */
  @Test
  void detectsVolumesOfAnotherCluster() {
    assertThat(
            LogErrorDiagnosis.in(
                List.of(
                    "ERROR The volume holds the data of another cluster:"
                        + " cluster.id=nFY2MdqmQK64BhdCSaE8lw (expected: kR-C-rsvSoGuEbIT_rVbCQ)")))
        .hasValueSatisfying(line -> {
          assertThat(line.permanent()).isTrue();
          assertThat(line.toString()).startsWith("kept volumes of two clusters were mixed");
        });
  }

  /** Tests the message of Kafka's own code. */
  @Test
  void detectsVolumesOfAnotherBroker() {
    assertThat(
            LogErrorDiagnosis.in(
                List.of(
                    "java.lang.RuntimeException: Stored node id 1 doesn't match previous node id 0"
                        + " in /var/lib/kafka/data/logs/meta.properties. If you moved your data,"
                        + " make sure your configured node id matches.")))
        .hasValueSatisfying(line -> {
          assertThat(line.permanent()).isTrue();
          assertThat(line.toString()).startsWith("the volume has the data of a broker with");
        });
  }

  @Test
  void detectsInvalidBrokerSettings() {
    assertThat(
            LogErrorDiagnosis.in(
                List.of(
                    "org.apache.kafka.common.config.ConfigException: Invalid value 9.9 for"
                        + " configuration inter.broker.protocol.version: Version `9.9` is not a"
                        + " valid version.")))
        .hasValueSatisfying(line -> {
          assertThat(line.permanent()).isTrue();
          assertThat(line.toString()).startsWith("the broker refuses its settings (");
        });
  }

  @Test
  void returnsLastErrorWithoutKnownCause() {
    assertThat(LogErrorDiagnosis.in(List.of("a ERROR one", "INFO fine", "b ERROR two", "INFO end")))
        .hasValueSatisfying(line -> {
          assertThat(line.line()).isEqualTo("b ERROR two");
          assertThat(line.permanent()).isFalse();
        });
    assertThat(LogErrorDiagnosis.in(List.of("INFO fine"))).isEmpty();
  }

  /** Tests each line that may be the last one when the log is read. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "[2026-11-26] ERROR Unable to resolve address:"
            + " zk-2.zk.ns.svc.corp.example/<unresolved>:2181"
            + " (org.apache.zookeeper.client.StaticHostProvider)",
        "java.net.UnknownHostException: zk-2.zk.ns.svc.corp.example",
        "[2026-11-26] ERROR Unable to open socket to zk-2.zk.ns.svc.corp.example/<unresolved>:2181"
            + " (org.apache.zookeeper.ClientCnxnSocketNIO)"
      })
  void detectsDnsFailureInEveryMessage(String last) {
    assertThat(LogErrorDiagnosis.in(List.of("a ERROR one", last, "\tat java.base/x", "INFO fine")))
        .hasValueSatisfying(line -> assertThat(line.meaning()).contains("clusterDomain(...)"));
  }

  /** Tests log lines of controllers that started before the other pods had their DNS names. */
  @Test
  void ignoresEarlierDnsFailures() {
    List<String> log = new ArrayList<>();
    log.add("[2026-12-17] WARN Error connecting to node k-1.k.ns.svc.cluster.local:9090");
    log.add("java.net.UnknownHostException: k-1.k.ns.svc.cluster.local");
    log.addAll(Collections.nCopies(9, "[2026-12-17] INFO goes on"));
    assertThat(LogErrorDiagnosis.in(log)).isPresent();

    log.add("[2026-12-17] INFO goes on");

    assertThat(LogErrorDiagnosis.in(log)).isEmpty();
  }

  @Test
  void explainsDnsFailure() {
    LogErrorDiagnosis line =
        LogErrorDiagnosis.in(
                List.of(
                    "[2026-01-01] ERROR Unable to resolve address: zk-0.zk.ns.svc.cluster.local",
                    "java.net.UnknownHostException: zk-0.zk.ns.svc.cluster.local"))
            .orElseThrow();

    assertThat(line.meaning()).contains("clusterDomain(...)");
    assertThat(line.permanent()).isFalse();
    assertThat(
            LogErrorDiagnosis.in(
                    List.of("java.net.UnknownHostException: a", "[2026-01-01] ERROR another thing"))
                .orElseThrow()
                .meaning())
        .isEmpty();
  }

  @Test
  void ignoresUnresolvedAddressesOfVoters() {
    assertThat(
            LogErrorDiagnosis.in(
                List.of(
                    "INFO Latest set of voters is VoterSet(voters={1=controller-0/<unresolved>:9090})")))
        .isEmpty();
  }

  @Test
  void explainsVolumeThatOnlyRootCanWrite() {
    for (String line :
        List.of(
            "mkdir: cannot create directory '/data/zookeeper': Permission denied",
            "java.nio.file.AccessDeniedException: /var/lib/kafka/data/logs",
            "java.io.IOException: Failed to create data directory /var/lib/kafka/data/logs")) {
      assertThat(LogErrorDiagnosis.in(List.of(line, "ERROR Exiting")).orElseThrow().toString())
          .contains(line, "minikube with one node", "only root can write", "fsGroup");
    }
    assertThat(LogErrorDiagnosis.in(List.of("cat: /mnt/keys/a: Permission denied"))).isEmpty();
  }
}
