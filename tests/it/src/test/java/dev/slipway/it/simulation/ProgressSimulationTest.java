package dev.slipway.it.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.GoldenFolder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.apiguardian.api.API;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Compares the printed progress of deployments with golden files. */
@Tag("api-server")
class ProgressSimulationTest {
  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private final Simulation simulation = Simulation.start(API.client());
  private final KubernetesModel kubernetes = simulation.kubernetes;
  private final KubernetesTarget target = new Caller(simulation).target;
  private final List<String> lines = new CopyOnWriteArrayList<>();

  @Test
  void printsRollingRestartAndFailedStart() throws IOException {
    KubernetesModel.createNodes(API.client());
    SortedMap<String, String> files = new TreeMap<>();
    try (simulation) {
      ClusterSpec spec = Layout.COMBINED.spec(simulation.namespace);
      target.deploy(spec).close();

      deploy(Pair.STATIC_SETTINGS.after.apply(spec), kubernetes.starting::remove);
      files.put("rolling-restart.txt", takeOutput());

      assertThatThrownBy(() -> deploy(spec, this::failStart))
          .isInstanceOfSatisfying(NotReadyException.class, e -> lines.add("\n" + e.getMessage()));
      files.put("pod-does-not-start.txt", takeOutput());
    }
    new GoldenFolder(Path.of("src/test/resources/output/progress")).matches(files);
  }

  @Test
  void namesTopicsOfInterruptedUpdate() {
    KubernetesModel.createNodes(API.client());
    try (simulation) {
      target.deploy(Layout.COMBINED.spec(simulation.namespace)).close();
      Caller killed = new Caller(simulation);
      killed.before("kafka/createTopics", killed::kill);
      assertThatThrownBy(() ->
              killed.target.update(
                  Layout.CLUSTER,
                  simulation.namespace,
                  spec -> spec.editTopic("late", topic -> {})))
          .isInstanceOf(Caller.Killed.class);
      simulation.expireLease();

      Changes changes =
          target
              .progress(event -> lines.add(event.message()))
              .update(Layout.CLUSTER, simulation.namespace, spec -> spec);

      assertThat(lines).contains("completing an interrupted update of topic late");
      assertThat(changes.changes())
          .extracting(Changes.Change::object)
          .containsExactly("Topic late");
    }
  }

  /** Deploys, and keeps each new pod in its state until that state is reported. */
  private void deploy(ClusterSpec spec, Consumer<String> whenStarting) {
    target
        .progress(event -> {
          lines.add(event.toString());
          String message = event.message();
          String pod = message.replaceFirst(".*(shop-broker-\\d).*", "$1");
          if (message.endsWith(" is stopping")) {
            simulation.change(message, () -> kubernetes.starting.put(pod, ""));
          } else if (message.endsWith(" is pending")) {
            simulation.change(message, () -> kubernetes.restartContainer(pod));
          } else if (message.endsWith(" is starting")) {
            simulation.change(message, () -> whenStarting.accept(pod));
          }
        })
        .deploy(spec)
        .close();
  }

  private void failStart(String pod) {
    kubernetes.starting.put(
        pod,
        "org.apache.kafka.common.config.ConfigException: Invalid value 0 for configuration num.io.threads");
    API.client()
        .pods()
        .inNamespace(simulation.namespace)
        .withName(pod)
        .subresource("status")
        .patch(
            PatchContext.of(PatchType.JSON),
            """
            [{"op": "replace", "path": "/status/containerStatuses/0/state",
              "value": {"terminated": {"exitCode": 1, "containerID": "first"}}}]
            """);
  }

  private String takeOutput() {
    String output = String.join("\n", lines) + "\n";
    lines.clear();
    return output.replaceAll("(?m)^\\d+:\\d\\d ", "0:00 ").replace(simulation.namespace, "prod");
  }
}
