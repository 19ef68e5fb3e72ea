package dev.slipway.it.kubernetes;

import dev.slipway.bitnami.BitnamiRelease;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.it.embedded.Until;
import dev.slipway.it.released.ReleasedLayoutSpecs;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations;
import dev.slipway.verify.existing.ExistingCluster;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * Creates the files of this folder with release 0b777082 and its test classes. It isn't part of the
 * build. The arguments are the folder, and the parts to run.
 */
final class Make {
  private static final Duration LIMIT = Duration.ofMinutes(10);
  private static final String NAMESPACE = "taken-over";
  private static Path root;

  public static void main(String[] arguments) throws Exception {
    root = Path.of(arguments[0]);
    Files.createDirectories(root.resolve("state"));
    for (int part = 1; part < arguments.length; part++) {
      switch (arguments[part]) {
        case "local" -> local();
        case "racks" -> deploy(ReleasedLayoutSpecs.racks());
        case "large" -> deploy(ReleasedLayoutSpecs.large());
        default -> takeover();
      }
    }
  }

  private static void local() throws IOException {
    for (Map.Entry<String, ClusterSpec> spec : ReleasedLayoutSpecs.all().entrySet()) {
      write("specifications/" + spec.getKey() + ".json", spec.getValue());
    }
    try (EmbeddedDeployment kafka =
        EmbeddedTarget.create().readyWithin(LIMIT).deploy(ReleasedLayoutSpecs.production())) {
      ExistingCluster.of(kafka.clientSettings())
          .named("production")
          .within(LIMIT)
          .read()
          .writeTo(root.resolve("twin/production.json"));
    }
  }

  private static void deploy(ClusterSpec spec) {
    try (KubernetesClient client = new KubernetesClientBuilder().build();
        KubernetesDeployment kafka = KubernetesTarget.of(client).readyWithin(LIMIT).deploy(spec)) {
      if (spec.name().equals("large")) {
        new DeploymentAnnotations(client, kafka.plan())
            .write(
                DeploymentAnnotations.AnnotationKey.TOPIC_SETTINGS,
                ReleasedLayoutSpecs.removedTopicSettings());
      }
      store(spec.name(), spec.name());
      client.namespaces().withName(spec.name()).delete();
    }
  }

  private static void takeover() throws Exception {
    try (KubernetesClient client = new KubernetesClientBuilder().build()) {
      client
          .resource(new NamespaceBuilder().withNewMetadata().withName(NAMESPACE).and().build())
          .create();
      new ChartStandIn(client, NAMESPACE, 31)
          .version("3.8.1")
          .zookeeper(1, NAMESPACE)
          .brokers(1)
          .external(ChartStandIn.External.NODE_PORT)
          .install();
      BitnamiRelease release =
          BitnamiRelease.of(client, NAMESPACE, ChartStandIn.RELEASE).readyWithin(LIMIT);
      Until.met(() -> release.inspect().obstacles().isEmpty());
      ClusterSpec spec = release.inspect().spec();
      write("state/takeover-specification.json", spec);

      storing(
              release,
              Map.of(
                  "the way back is stored", "takeover-begun",
                  "its pods keep running", "takeover-adopting",
                  "restart: shop-kafka-broker", "takeover-replacing"))
          .takeOver(spec)
          .close();
      store(NAMESPACE, "takeover-replaced");
      storing(
              release,
              Map.of(
                  "is restored", "rollback-begun",
                  "restart: shop-kafka-broker", "rollback-restarting",
                  "objects of the release", "rollback-restored"))
          .rollBack();
      release.takeOver(spec).close();
      System.out.println(storing(release, Map.of("detached", "takeover-finishing")).finish());
      store(NAMESPACE, "takeover-finished");
      client.namespaces().withName(NAMESPACE).delete();
    }
  }

  /**
   * Stores the objects at the first progress event with each text. The call waits meanwhile, so
   * they are what a killed one leaves.
   */
  private static BitnamiRelease storing(BitnamiRelease release, Map<String, String> names) {
    return release.progress(
        event -> {
          String line = event.phase() + ": " + event.message();
          System.out.println(line);
          names.forEach(
              (text, name) -> {
                if (line.contains(text)) {
                  store(NAMESPACE, name);
                }
              });
        });
  }

  private static void write(String name, ClusterSpec spec) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    Files.writeString(root.resolve(name), SpecJson.create().write(spec) + "\n");
  }

  private static void store(String namespace, String name) {
    File file = root.resolve("state/" + name + ".json").toFile();
    if (file.exists()) {
      return;
    }
    String kinds =
        "configmap,secret,serviceaccount,service,statefulset,poddisruptionbudget,networkpolicy,pvc,pod";
    try {
      new ProcessBuilder(
              "kubectl", "-n", namespace, "get", kinds, "-o", "json", "--show-managed-fields")
          .redirectOutput(file)
          .start()
          .onExit()
          .join();
    } catch (IOException e) {
      throw new IllegalStateException(name, e);
    }
  }
}
