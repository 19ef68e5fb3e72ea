package dev.slipway.it.released;

import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.render.OwnerObject;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;

/**
 * Creates the files of this folder with release 96d3dd9f. It isn't part of the build. It needs the
 * class Make of cbee35fc as FirstMake, with an accessible method fill.
 */
final class Make {
  private static Path root;

  public static void main(String[] arguments) throws Exception {
    root = Path.of(arguments[0]);
    Files.createDirectories(root.resolve("state"));
    switch (arguments[1]) {
      case "local" -> local();
      case "growing" -> growing();
      case "ensemble" -> ensemble();
      case "vault" -> vault();
      default -> moving();
    }
  }

  private static void local() throws Exception {
    Files.createDirectories(root.resolve("specifications"));
    for (Map.Entry<String, ClusterSpec> spec : ReleasedSecuredSpecs.all().entrySet()) {
      Files.writeString(
          root.resolve("specifications/" + spec.getKey() + ".json"),
          SpecJson.create().write(spec.getValue()) + "\n");
    }
    EmbeddedTarget safe = EmbeddedTarget.create().dataIn(root.resolve("data/safe"));
    try (EmbeddedDeployment kafka = safe.deploy(ReleasedSecuredSpecs.safe())) {
      FirstMake.fill(kafka.clientSettings());
    }
    EmbeddedTarget held = EmbeddedTarget.create().dataIn(root.resolve("data/held"));
    try (EmbeddedDeployment kafka = held.deploy(ReleasedSpecs.diary())) {
      FirstMake.fill(kafka.clientSettings());
    }
    held.holdBeforeFinalizing().deploy(ReleasedSecuredSpecs.migratedDiary()).close();
  }

  private static void growing() {
    deploy(ReleasedSecuredSpecs.small("growing", "3.8.1"), false, stored -> null);
    deploy(
        ReleasedSecuredSpecs.upgraded(),
        false,
        stored -> stored.kafka().version().equals("3.9.2") ? "upgrade" : null);
  }

  private static void ensemble() {
    deploy(ReleasedSecuredSpecs.withServers(3), false, stored -> null);
    deploy(
        ReleasedSecuredSpecs.withServers(5),
        false,
        stored -> ((ZooKeeperSpec) stored.quorum()).servers() == 4 ? "resizing" : null);
  }

  private static void vault() {
    deploy(ReleasedSecuredSpecs.plaintext(), false, stored -> null);
    deploy(
        ReleasedSecuredSpecs.secured(),
        false,
        stored ->
            stored
                .security()
                .filter(security -> security.migrationStage() > 0)
                .map(security -> "securing-" + security.migrationStage())
                .orElse(null));
    store("vault", "secured");
  }

  private static void moving() {
    Function<ClusterSpec, String> phase =
        stored -> MigrationSpec.phaseOf(stored).map(name -> "migration-" + name).orElse(null);
    deploy(ReleasedSecuredSpecs.withZooKeeper(), false, phase);
    deploy(ReleasedSecuredSpecs.withController(), true, phase);
    store("moving", "migration-held");
    deploy(ReleasedSecuredSpecs.withZooKeeper(), false, phase);
    deploy(ReleasedSecuredSpecs.withController(), false, phase);
  }

  /**
   * Deploys a cluster, and stores its objects at the first progress event of each named stage. The
   * deployment waits meanwhile, so they are what a killed one leaves.
   */
  private static void deploy(ClusterSpec spec, boolean hold, Function<ClusterSpec, String> stage) {
    try (KubernetesClient client = new KubernetesClientBuilder().build()) {
      KubernetesTarget target =
          KubernetesTarget.of(client)
              .readyWithin(Duration.ofMinutes(20))
              .progress(
                  event -> {
                    ConfigMap owner =
                        client
                            .configMaps()
                            .inNamespace(spec.name())
                            .withName(OwnerObject.name(spec.name()))
                            .get();
                    String name =
                        owner == null
                            ? null
                            : stage.apply(
                                SpecJson.create().read(owner.getData().get(OwnerObject.SPEC)));
                    if (name != null) {
                      store(spec.name(), name);
                    }
                  });
      (hold ? target.holdBeforeFinalizing() : target).deploy(spec).close();
    }
  }

  private static void store(String namespace, String name) {
    File file = root.resolve("state/" + name + ".json").toFile();
    if (file.exists()) {
      return;
    }
    String kinds =
        "configmap,secret,serviceaccount,service,statefulset,poddisruptionbudget,lease,pvc,pod";
    try {
      new ProcessBuilder("kubectl", "-n", namespace, "get", kinds, "-o", "json")
          .redirectOutput(file)
          .start()
          .onExit()
          .join();
    } catch (IOException e) {
      throw new IllegalStateException(name, e);
    }
  }
}
