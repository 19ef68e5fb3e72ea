package dev.slipway.it.kubernetes;

import dev.slipway.core.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * A pod of an application with Kafka's tools and its own service account. It is in the mesh if its
 * namespace is.
 */
final class ClientPod {
  private static final String TOOLS = "apache/kafka:3.9.2";
  private static final int LIMIT_SECONDS = 300;
  private static final int READS = 4;

  private final KubernetesClient client;
  private final ServiceAccount account;
  private final PodShell shell;

  /** The number of producers started. It prefixes their values, so that no value occurs twice. */
  private int producers;

  private ClientPod(KubernetesClient client, ServiceAccount account) {
    this.client = client;
    this.account = account;
    this.shell = new PodShell(client, account.namespace(), account.name());
  }

  /** Creates the service account and the pod. {@link #awaitReady()} waits for it. */
  static ClientPod start(KubernetesClient client, ServiceAccount account) {
    return start(client, account, pod -> pod);
  }

  /** Starts a pod with Kafka 4 and a token of its ServiceAccount for this audience. */
  static ClientPod startWithToken(
      KubernetesClient client, ServiceAccount account, String audience) {
    return start(
        client,
        account,
        pod ->
            pod.edit()
                .editSpec()
                .addNewVolume()
                .withName("token")
                .withNewProjected()
                .addNewSource()
                .withNewServiceAccountToken()
                .withAudience(audience)
                .withExpirationSeconds(3_600L)
                .withPath("token")
                .endServiceAccountToken()
                .endSource()
                .endProjected()
                .endVolume()
                .editFirstContainer()
                .withImage("apache/kafka:4.3.1")
                .addNewVolumeMount()
                .withName("token")
                .withMountPath("/var/run/kafka")
                .endVolumeMount()
                .endContainer()
                .endSpec()
                .build());
  }

  /**
   * Writes a record with the token of the pod, and returns the output, which ends with the exit
   * code.
   *
   * @param listener settings with the addresses, the protocol and the CA of the listener
   */
  String writeWithToken(Map<String, Object> listener, String topic) {
    return shell.run(
        """
        cat >/tmp/ca.crt <<END
        %s
        END
        cat >/tmp/client.properties <<END
        security.protocol=%s
        ssl.truststore.type=PEM
        ssl.truststore.location=/tmp/ca.crt
        sasl.mechanism=OAUTHBEARER
        sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required;
        sasl.login.callback.handler.class=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler
        sasl.oauthbearer.token.endpoint.url=file:/var/run/kafka/token
        enable.idempotence=false
        END
        export KAFKA_OPTS=-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=file:/var/run/kafka/token
        echo hello | /opt/kafka/bin/kafka-console-producer.sh --sync --request-timeout-ms 60000 --bootstrap-server %s --topic %s --producer.config /tmp/client.properties 2>&1
        echo "exit code $?"
        """
            .formatted(
                listener.get("ssl.truststore.certificates"),
                listener.get("security.protocol"),
                listener.get("bootstrap.servers"),
                topic));
  }

  private static ClientPod start(
      KubernetesClient client, ServiceAccount account, UnaryOperator<Pod> change) {
    ClientPod app = new ClientPod(client, account);
    client
        .resource(
            new ServiceAccountBuilder()
                .withNewMetadata()
                .withNamespace(account.namespace())
                .withName(account.name())
                .endMetadata()
                .build())
        .create();
    client
        .resource(
            change.apply(
                new PodBuilder()
                    .withNewMetadata()
                    .withNamespace(account.namespace())
                    .withName(account.name())
                    .endMetadata()
                    .withNewSpec()
                    .withServiceAccountName(account.name())
                    .withTerminationGracePeriodSeconds(0L)
                    .addNewContainer()
                    .withName("app")
                    .withImage(TOOLS)
                    .withCommand("sleep", "infinity")
                    .addNewEnv()
                    .withName("KAFKA_JVM_PERFORMANCE_OPTS")
                    .withValue(
                        "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xlog:disable"
                            + " -XX:SharedArchiveFile=/opt/kafka/kafka.jsa")
                    .endEnv()
                    .endContainer()
                    .endSpec()
                    .build()))
        .create();
    return app;
  }

  void awaitReady() {
    client
        .pods()
        .inNamespace(account.namespace())
        .withName(account.name())
        .waitUntilReady(LIMIT_SECONDS, TimeUnit.SECONDS);
  }

  Pod pod() {
    return client.pods().inNamespace(account.namespace()).withName(account.name()).get();
  }

  /** Checks whether all in-sync replicas acknowledge a record within a few seconds. */
  boolean canWrite(String bootstrap, String topic) {
    return shell
        .run(
            ("echo hello | timeout 240 /opt/kafka/bin/kafka-console-producer.sh"
                    + " --bootstrap-server %s --topic %s --producer-property acks=all"
                    + " --producer-property max.block.ms=8000"
                    + " --producer-property delivery.timeout.ms=8000"
                    + " --producer-property request.timeout.ms=4000 >/tmp/said 2>&1;"
                    + " [ $? = 0 ] && ! grep -q ERROR /tmp/said && echo written || echo refused")
                .formatted(bootstrap, topic))
        .contains("written");
  }

  /** Writes numbers with acks=all in the background, until {@link #lost} is called. */
  void startWriting(String bootstrap, String topic) {
    shell.run(
        ("printf 'retries=2147483647\\ndelivery.timeout.ms=120000\\nenable.idempotence=true\\n'"
                + " >/tmp/producer.properties;"
                + " nohup /opt/kafka/bin/kafka-run-class.sh org.apache.kafka.tools.VerifiableProducer"
                + " --bootstrap-server %s --topic %s --acks -1 --throughput 10 --value-prefix %d"
                + " --producer.config /tmp/producer.properties >/tmp/traffic 2>&1 </dev/null &"
                + " echo $! >/tmp/traffic.pid")
            .formatted(bootstrap, topic, ++producers));
  }

  /** Waits until the given number of additional records is acknowledged. */
  void awaitAcknowledged(int count) {
    shell.run(
        ("acknowledged() { grep -c producer_send_success /tmp/traffic; }; first=$(acknowledged);"
                + " for i in $(seq 280); do"
                + " [ $(acknowledged) -ge $((first + %d)) ] && exit 0; sleep 1; done;"
                + " tail -n 5 /tmp/traffic; exit 1")
            .formatted(count));
  }

  /** Stops the producer, reads all records, and returns the acknowledged ones that are missing. */
  Set<String> lost(String bootstrap, String topic) {
    shell.run(
        "kill $(cat /tmp/traffic.pid); for i in $(seq 280); do"
            + " grep -q shutdown_complete /tmp/traffic && exit 0; sleep 1; done; exit 1");
    Set<String> missing =
        numbers(
            "sed -n 's/.*producer_send_success.*\"value\":\"\\([0-9.]*\\)\".*/\\1/p' /tmp/traffic");
    if (missing.isEmpty()) {
      throw new AssertionError("nothing was acknowledged: " + shell.run("tail -n 5 /tmp/traffic"));
    }
    String refused = shell.run("grep -m 1 producer_send_error /tmp/traffic || true");
    if (!refused.isBlank()) {
      throw new AssertionError("a record was refused: " + refused);
    }
    // After the loss of nodes, a consumer may time out before the group's coordinator is available.
    for (int reads = 0; reads < READS && !missing.isEmpty(); reads++) {
      missing.removeAll(
          numbers(
              ("timeout 240 /opt/kafka/bin/kafka-console-consumer.sh --bootstrap-server %s --topic %s"
                      + " --from-beginning --timeout-ms %d 2>/dev/null || true")
                  .formatted(bootstrap, topic, 8_000 << reads)));
    }
    return missing;
  }

  private Set<String> numbers(String script) {
    return shell.run(script).lines().collect(Collectors.toCollection(HashSet::new));
  }
}
