package dev.slipway.it.kubernetes;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.slipway.it.embedded.FreePorts;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.APIResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A proxy for the routes of a Kubernetes cluster, as a process that listens on 127.0.0.1. */
final class Traefik implements AutoCloseable {
  private static final String GROUP = "gateway.networking.k8s.io";
  private static final List<String> RESOURCES =
      List.of(
          "gatewayclasses",
          "gateways",
          "httproutes",
          "grpcroutes",
          "tlsroutes",
          "referencegrants",
          "backendtlspolicies");

  private final int port = FreePorts.base(1);
  private final Process process;

  private Traefik(String name, String... options) throws IOException {
    String program = System.getenv("TRAEFIK");
    assumeTrue(program != null, "TRAEFIK names no program");
    List<String> command =
        new ArrayList<>(
            List.of(
                program,
                "--global.checknewversion=false",
                "--global.sendanonymoususage=false",
                "--log.level=INFO",
                "--providers.providersthrottleduration=100ms",
                "--entrypoints.tls.address=127.0.0.1:" + port));
    command.addAll(List.of(options));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(Path.of("target", "traefik-" + name + ".log").toFile());
    builder.environment().keySet().removeIf(variable -> variable.startsWith("KUBERNETES_"));
    builder.environment().put("KUBECONFIG", System.getenv("SLIPWAY_TEST_KUBECONFIG"));
    this.process = builder.start();
  }

  /** Starts a controller for the Gateways of the GatewayClass with this name, which it creates. */
  static Traefik forGateways(KubernetesClient client, String name) throws Exception {
    installDefinitions(client);
    apply(
        client,
"""
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: %1$s, labels: {test: %1$s}}
spec: {controllerName: traefik.io/gateway-controller}
"""
            .formatted(name));
    return new Traefik(
        name,
        "--providers.kubernetesgateway.labelselector=test=" + name,
        "--providers.kubernetesgateway.statusaddress.ip=127.0.0.1");
  }

  /**
   * Starts a controller for the Ingresses of a namespace that reads the annotations of
   * ingress-nginx.
   */
  static Traefik forIngresses(KubernetesClient client, String name) throws IOException {
    apply(
        client,
"""
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: %1$s}
spec: {controller: example.com/%1$s}
"""
            .formatted(name));
    String provider = "--providers.kubernetesingressnginx.";
    return new Traefik(
        name,
        provider + "watchnamespace=" + name,
        provider + "controllerclass=example.com/" + name,
        provider + "publishstatusaddress=127.0.0.1");
  }

  /** The definitions stay, since deployments of other tests list the routes at any time. */
  private static void installDefinitions(KubernetesClient client) throws Exception {
    String folder = System.getenv("SLIPWAY_GATEWAY_API_CRDS");
    assumeTrue(folder != null, "SLIPWAY_GATEWAY_API_CRDS names no folder");
    for (String resource : RESOURCES) {
      apply(client, Files.readString(Path.of(folder, GROUP + "_" + resource + ".yaml")));
    }
    Until.met(() ->
        Stream.ofNullable(client.getApiResources(GROUP + "/v1"))
            .flatMap(served -> served.getResources().stream())
            .map(APIResource::getName)
            .toList()
            .containsAll(RESOURCES));
  }

  static void apply(KubernetesClient client, String yaml) {
    client
        .resource(
            client.getKubernetesSerialization().unmarshal(yaml, GenericKubernetesResource.class))
        .fieldManager("test")
        .forceConflicts()
        .serverSideApply();
  }

  int port() {
    return port;
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
