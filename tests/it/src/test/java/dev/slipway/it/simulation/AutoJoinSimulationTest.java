package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Changes.Change;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the removal of controllers that have got new volumes. */
@Tag("api-server")
class AutoJoinSimulationTest {
  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private static final String LAST = Layout.DEDICATED.voter(2);

  private final Simulation simulation = Simulation.start(API.client());
  private final KubernetesTarget target = new Caller(simulation).target;
  private final ClusterSpec three =
      cluster(Layout.DEDICATED.spec(simulation.namespace))
          .kafka(kafka -> kafka.version("4.3.1"))
          .build();
  private final ClusterSpec one = cluster(three).kraft(kraft -> kraft.controllers(1)).build();

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @BeforeEach
  void deploy() {
    target.deploy(three).close();
  }

  @AfterEach
  void checkInvariants() {
    simulation.close();
  }

  private void loseVolume() {
    simulation.change("its volume is lost", () -> simulation.kubernetes.loseVolume(LAST));
    simulation.settle();
  }

  private void enableAutoJoin() {
    Optional.ofNullable(simulation.kafka.running.get(LAST))
        .ifPresent(controller -> controller.autoJoins = true);
  }

  @Test
  void restartsControllerBeforeItsRemoval() {
    loseVolume();

    Changes changes = target.diff(one);
    assertThat(changes.changes())
        .filteredOn(change -> change.action() == Action.RESTART)
        .extracting(Change::object)
        .containsExactly("Pod " + LAST);
    target.deployApproved(one, changes.summary().approval()).close();

    assertThat(simulation.kafka.voters).hasSize(1);
  }

  @Test
  void keepsControllerWhoseStartScriptIgnoresTheRemoval() {
    simulation.checkAfterEachEvent(this::enableAutoJoin);

    assertThatThrownBy(() -> target.deploy(one))
        .hasMessageContaining(LAST + " runs with auto-join")
        .hasMessageContaining("deploy again in ten minutes");

    assertThat(simulation.kafka.voters).hasSize(3);
    target.deploy(three).close();
  }

  @Test
  @Repeat
  void addsControllersBeforeItChangesKafkaWithoutLeader() {
    ClusterSpec five =
        cluster(three)
            .kraft(kraft -> kraft.controllers(5))
            .kafka(kafka -> kafka.setting("log.retention.ms", "172800000"))
            .build();
    Caller caller = new Caller(simulation);
    simulation.change("no leader", () -> simulation.kafka.unansweredRequests = Integer.MAX_VALUE);
    simulation.checkAfterEachEvent(() -> {
      if (simulation.kafka.running.containsKey(Layout.DEDICATED.voter(4))) {
        simulation.kafka.unansweredRequests = 0;
      }
    });

    caller.target.deploy(five).close();

    assertThat(caller.parts.stream().map(Write::resource))
        .filteredOn(Set.of("statefulsets", "topic", "broker")::contains)
        .startsWith("statefulsets");
    assertThat(simulation.kafka.voters).hasSize(5);
  }

  @Test
  void endsNoPodOfVoter() {
    int id = Collections.max(simulation.kafka.voters);
    simulation.checkAfterEachEvent(() -> simulation.kafka.voters.add(id));

    assertThatThrownBy(() -> new Caller(simulation, Duration.ofSeconds(5)).target.deploy(one))
        .hasMessageContaining("so no pod was removed");

    assertThat(simulation.kafka.running).containsKey(LAST);
    target.deploy(three).close();
  }
}
