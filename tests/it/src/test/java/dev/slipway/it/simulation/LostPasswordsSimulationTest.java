package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests brokers that lose their SCRAM credentials at a start, as Kafka's can with KRaft. */
@Tag("api-server")
class LostPasswordsSimulationTest {

  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private final Simulation simulation = Simulation.start(API.client());
  private final KafkaModel kafka = simulation.kafka;
  private final List<String> progress = new CopyOnWriteArrayList<>();
  private final KubernetesTarget target =
      new Caller(simulation).target.progress(event -> progress.add(event.message()));
  private final ClusterSpec spec =
      cluster(Layout.COMBINED.spec(simulation.namespace))
          .expose(nodePortPerBroker())
          .secured(security ->
              security
                  .listener("external", Authentication.SCRAM_SHA_512)
                  .user("checkout", user -> user.produce("orders")))
          .build();
  private final ClusterSpec restarting =
      cluster(spec).kafka(brokers -> brokers.setting("queued.max.requests", "400")).build();

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @AfterEach
  void checkInvariants() {
    simulation.close();
  }

  @Test
  @Repeat
  void restoresPasswordsBeforeNextBrokerRestarts() {
    target.deploy(spec).close();
    String password = kafka.passwords.get("checkout");
    simulation.change(
        "a user is created with Kafka's tools, and brokers begin to lose passwords",
        () -> {
          kafka.passwords.put("visitor", "by hand");
          kafka.losesPasswordsAtStart = true;
        });
    List<Long> refusing = new CopyOnWriteArrayList<>();

    target
        .progress(event -> {
          progress.add(event.message());
          refusing.add(brokersWithout("checkout"));
        })
        .deploy(restarting)
        .close();

    assertThat(refusing).allMatch(brokers -> brokers <= 1);
    assertThat(brokersWithout("checkout")).isZero();
    assertThat(kafka.passwords).containsEntry("checkout", password);
    assertThat(progress)
        .filteredOn(text -> text.contains("has lost the passwords of visitor"))
        .hasSize(3);
    assertThat(target.diff(restarting).isEmpty()).isTrue();
  }

  @Test
  void findsAndRestoresPasswordsThatOneBrokerLacks() {
    target.deploy(spec).close();
    losePasswords("shop-broker-2");

    assertThat(target.diff(spec).explain()).contains("User:checkout");
    target.deploy(spec).close();
    assertThat(brokersWithout("checkout")).isZero();
    assertThat(target.diff(spec).isEmpty()).isTrue();

    // This broker must not delay the restarts of the others.
    losePasswords("shop-broker-1");
    target.deploy(restarting).close();
    assertThat(brokersWithout("checkout")).isZero();
  }

  @Test
  @Repeat
  void reportsRefusedLoginAsSuch() {
    target.deploy(spec).close();
    simulation.change("new processes refuse all logins", () -> kafka.refusesLoginsAtStart = true);

    assertThatThrownBy(
            () -> new Caller(simulation, Duration.ofSeconds(30)).target.deploy(restarting))
        .satisfies(hasCode(FailureCode.KAFKA_REFUSED))
        .hasMessageContaining("refuses Slipway's login")
        .hasMessageNotContaining("load balancer");
    assertThat(kafka.running.values()).filteredOn(broker -> broker.refusesLogins).hasSize(1);
  }

  private void losePasswords(String pod) {
    simulation.change(
        pod + " has restarted, and has lost the passwords",
        () ->
            Objects.requireNonNull(kafka.running.get(pod))
                .lostPasswords
                .addAll(kafka.passwords.keySet()));
  }

  private long brokersWithout(String user) {
    return simulation.read(() ->
        kafka.running.values().stream()
            .filter(broker -> broker.lostPasswords.contains(user))
            .count());
  }
}
