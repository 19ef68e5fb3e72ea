package dev.slipway.it.kubernetes;

import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.manifest.Patches;
import dev.slipway.testing.TestCluster;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Connects a test to the {@link TestCluster}, counts the requests, and deletes the test's
 * namespaces. As a registered extension it is closed after each test.
 */
final class RealCluster implements AfterEachCallback, AutoCloseable {
  private final AtomicInteger reads = new AtomicInteger();
  private final AtomicInteger writes = new AtomicInteger();
  private final List<String> namespaces = new ArrayList<>();
  private final KubernetesClient client;

  private RealCluster(KubernetesClientBuilder builder) {
    this.client = countRequests(builder).build();
  }

  private KubernetesClientBuilder countRequests(KubernetesClientBuilder builder) {
    return builder.withHttpClientBuilderConsumer(
        http -> http.addOrReplaceInterceptor("count", new Counter()));
  }

  /** Connects to the cluster, or throws if there is none. */
  static RealCluster connect() {
    return new RealCluster(TestCluster.clientBuilder());
  }

  KubernetesClient client() {
    return client;
  }

  /** Returns a target with a time limit that suits a busy computer. */
  KubernetesTarget target() {
    return target(client);
  }

  /** Returns a target for another client, with the same time limit. */
  static KubernetesTarget target(KubernetesClient client) {
    return KubernetesTarget.of(client).readyWithin(Duration.ofMinutes(15));
  }

  /** Returns a client with only the permissions of this token. */
  KubernetesClient clientWithToken(String token) {
    Config own = client.getConfiguration();
    return countRequests(new KubernetesClientBuilder())
        .withConfig(
            new ConfigBuilder(Config.empty())
                .withMasterUrl(own.getMasterUrl())
                .withCaCertData(own.getCaCertData())
                .withCaCertFile(own.getCaCertFile())
                .withOauthToken(token)
                .build())
        .build();
  }

  /** Returns a client whose watchers get events late, as on a busy computer. */
  KubernetesClient clientWithDelayedEvents() {
    return TestCluster.clientBuilder()
        .withTaskExecutor(CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS))
        .build();
  }

  /** Returns all addresses of the Kubernetes nodes. */
  List<String> nodeAddresses() {
    return client.nodes().list().getItems().stream()
        .flatMap(node -> node.getStatus().getAddresses().stream())
        .map(NodeAddress::getAddress)
        .toList();
  }

  /** Returns the address of this computer that pods can reach. */
  InetAddress addressForPods() throws IOException {
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(InetAddress.getByName(nodeAddresses().get(0)), 1);
      return socket.getLocalAddress();
    }
  }

  int writes() {
    return writes.get();
  }

  int requests() {
    return reads.get() + writes.get();
  }

  /** Registers a namespace that the test creates, to delete it with its objects at the end. */
  String registerNamespace(String namespace) {
    namespaces.add(namespace);
    return namespace;
  }

  /** Returns patches that make these namespaces enforce the restricted Pod Security Standard. */
  static Patches restrictedNamespaces(String... namespaces) {
    Patches patches = Patches.none();
    for (String name : namespaces) {
      patches = patches.patch(Namespace.class, name, RealCluster::restricted);
    }
    return patches;
  }

  private static Namespace restricted(Namespace namespace) {
    return new NamespaceBuilder(namespace)
        .editMetadata()
        .addToLabels("pod-security.kubernetes.io/enforce", "restricted")
        .endMetadata()
        .build();
  }

  /** Creates a namespace before the test deploys to it. */
  String createNamespace(String namespace) {
    awaitNamespaceDeleted(namespace);
    client
        .resource(
            new NamespaceBuilder().withNewMetadata().withName(namespace).endMetadata().build())
        .create();
    return registerNamespace(namespace);
  }

  void awaitNamespaceDeleted(String namespace) {
    client
        .namespaces()
        .withName(namespace)
        .waitUntilCondition(there -> there == null, 5, TimeUnit.MINUTES);
  }

  @Override
  public void afterEach(ExtensionContext context) {
    close();
  }

  /**
   * Deletes the namespaces without waiting for their end, and closes the client. The next test that
   * uses them waits.
   */
  @Override
  public void close() {
    for (String namespace : namespaces) {
      Namespace there = client.namespaces().withName(namespace).get();
      if (there != null) {
        client.resource(there).delete();
        // No test needs a graceful shutdown of these pods.
        client.pods().inNamespace(namespace).withGracePeriod(0).delete();
      }
    }
    client.close();
  }

  private final class Counter implements Interceptor {
    @Override
    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
      boolean isDryRun = String.valueOf(request.uri().getQuery()).contains("dryRun=All");
      (request.method().equals("GET") || isDryRun ? reads : writes).incrementAndGet();
    }
  }
}
