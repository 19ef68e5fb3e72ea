package dev.slipway.it.kubernetes;

import static dev.slipway.core.model.StorageSpec.persistent;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.examples.platform.KafkaTeam;
import dev.slipway.examples.platform.TeamReconciler;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.ManagedClusterStatus.Phase;
import dev.slipway.testing.OtherJvm;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.TestCluster;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.javaoperatorsdk.operator.Operator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the example platform in two processes that share one cluster. */
@Tag("cluster")
@Repeat
class TeamsClusterTest {
  private static final String NAME = "teams";
  private static final int TEAMS = 40;
  private static final int INVALID = 7;
  private static final Path EXAMPLE = Path.of("../../examples/platform");

  @RegisterExtension final RealCluster real = RealCluster.connect();

  /** An operator for the teams with one label. */
  static final class Shard {
    private Shard() {}

    public static void main(String[] arguments) throws IOException {
      KubernetesClient client = TestCluster.clientBuilder().build();
      Operator operator = new Operator(options -> options.withKubernetesClient(client));
      operator.register(
          new TeamReconciler(client, NAME),
          controller ->
              controller.settingNamespace(NAME).withLabelSelector("shard=" + arguments[0]));
      operator.start();
      System.out.println("started");
      System.in.readAllBytes();
      System.exit(0);
    }
  }

  @Test
  void addsFortyTeamsAtOnceDespiteInvalidRequestAndKill() throws Exception {
    real.client()
        .resource(Files.readString(EXAMPLE.resolve("kafka-team-crd.yaml")))
        .serverSideApply();
    ClusterSpec spec =
        cluster(real.registerNamespace(NAME))
            .kraft()
            .kafka(kafka -> kafka.brokers(1).storage(persistent("1Gi")))
            .secured(security -> security.listener("client", Authentication.SCRAM_SHA_512))
            .build();
    KubernetesTarget target = real.target();
    deployInShortCalls(spec);

    try (KubernetesDeployment kafka = target.attach(NAME);
        OtherJvm first = shard(0)) {
      try (OtherJvm second = shard(1)) {
        assertThat(List.of(first.line(), second.line())).containsOnly("started");
        for (int number = 0; number < TEAMS; number++) {
          createTeam(number);
        }
        Until.met(() -> teamsIn("Ready").size() >= 3 && isInMidUpdate(second));
      }
      try (OtherJvm again = shard(1)) {
        assertThat(again.line()).isEqualTo("started");
        Until.met(() -> teamsIn("Ready").size() + teamsIn("Refused").size() == TEAMS);
        Until.met(() -> target.status(NAME, NAME).phase() == Phase.READY);
      }

      assertThat(teamsIn("Refused")).containsExactly("team-" + INVALID);
      assertThat(team("team-" + INVALID).get().getStatus().message())
          .contains("remote.storage.enable=true is not allowed");
      for (String team : teamsIn("Ready")) {
        try (KafkaProducer<String, String> producer =
            new KafkaProducer<>(
                kafka.clientSettingsAs(user(team)),
                new StringSerializer(),
                new StringSerializer())) {
          assertThat(
                  producer
                      .send(new ProducerRecord<>(team + ".invoices", 2, "key", "value"))
                      .get()
                      .offset())
              .isZero();
        }
      }
      assertThat(kafka.spec().kafka().topics()).hasSize(2 * (TEAMS - 1));
      assertThat(target.diff(kafka.spec()).steps()).isEmpty();

      String secret = "teams-user-" + user("team-0");
      assertThat(team("team-0").get().getStatus().message()).contains(secret);
      team("team-0").delete();
      Until.met(() -> team("team-0").get() == null);
      assertThat(real.client().secrets().inNamespace(NAME).withName(secret).get()).isNull();
      assertThat(target.diff(kafka.spec()).steps()).isEmpty();
    } finally {
      teams()
          .forEach(team ->
              real.client()
                  .resource(team)
                  .patch(
                      PatchContext.of(PatchType.JSON_MERGE),
                      "{\"metadata\":{\"finalizers\":null}}"));
    }
  }

  private void deployInShortCalls(ClusterSpec spec) throws Exception {
    Until.met(() -> {
      try {
        real.target().withTimeout(Duration.ofSeconds(5)).deploy(spec).close();
        return true;
      } catch (ProvisioningException e) {
        assertThat(e).satisfies(hasCode(FailureCode.NOT_FINISHED));
        return false;
      }
    });
  }

  private static OtherJvm shard(int number) throws IOException {
    return OtherJvm.of(Shard.class, List.of(), number);
  }

  private void createTeam(int number) throws IOException {
    String yaml =
        Files.readString(EXAMPLE.resolve("billing.yaml"))
            .replace(
                "name: billing",
                "name: team-" + number + "\n  labels: {shard: '" + number % 2 + "'}");
    real.client()
        .resource(
            number == INVALID
                ? yaml.replace("cleanup.policy: compact", "remote.storage.enable: 'true'")
                : yaml)
        .inNamespace(NAME)
        .create();
  }

  /** Checks whether a process has stored a change that it has yet to apply. */
  private boolean isInMidUpdate(OtherJvm process) {
    Lease lease = real.client().leases().inNamespace(NAME).withName(NAME + "-slipway").get();
    return lease != null
        && lease.getSpec().getHolderIdentity().contains("process " + process.process().pid() + ",")
        && real.target().clusters(NAME).get(0).isUnfinished();
  }

  private String user(String team) {
    return team + "-" + team(team).get().getMetadata().getUid().substring(0, 8);
  }

  private Resource<KafkaTeam> team(String name) {
    return real.client().resources(KafkaTeam.class).inNamespace(NAME).withName(name);
  }

  private List<KafkaTeam> teams() {
    return real.client().resources(KafkaTeam.class).inNamespace(NAME).list().getItems();
  }

  private List<String> teamsIn(String state) {
    return teams().stream()
        .filter(team -> team.getStatus() != null && team.getStatus().state().equals(state))
        .map(team -> team.getMetadata().getName())
        .toList();
  }
}
