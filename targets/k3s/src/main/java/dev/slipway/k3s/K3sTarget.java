package dev.slipway.k3s;

import dev.slipway.core.internal.layout.NodeStorage;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.target.Target;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.internal.render.library.Fabric8Versions;
import dev.slipway.kubernetes.manifest.Manifests;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.ContainerFetchException;
import org.testcontainers.k3s.K3sContainer;
import org.testcontainers.utility.DockerImageName;

/**
 * Deploys clusters to k3s, a Kubernetes cluster with one node, in a container. It supports all
 * features of {@link KubernetesTarget}. Images of the Docker engine are copied into the container,
 * so that each machine pulls them only once. k3s pulls all other images itself.
 *
 * <p>Cost: it needs a Docker engine that runs privileged containers, and about half a minute to
 * start each container. Closing the target removes the container with all its clusters. After a
 * crash of this JVM, Testcontainers removes it.
 *
 * @see <a href="https://java.testcontainers.org/modules/k3s/">Testcontainers: K3s</a>
 */
public final class K3sTarget implements Target<KubernetesDeployment>, AutoCloseable {
  /** The image that {@link #create()} uses. */
  static final String DEFAULT_IMAGE = "rancher/k3s:v1.36.3-k3s1";

  /**
   * The time limit for the start, which allows for other containers that start on the same machine.
   */
  private static final Duration START = Duration.ofMinutes(3);

  private static final int FIRST_NODE_PORT = 30_000;
  private static final int LAST_NODE_PORT = 32_767;

  /** The number of mapped NodePorts: enough for three clusters of five brokers each. */
  private static final int NODE_PORTS = 15;

  private final K3sContainer container;
  private final boolean owned;
  private final KubernetesClient client;
  private final KubernetesTarget kubernetes;
  private final ImageImporter images;

  private K3sTarget(K3sContainer container, boolean owned) {
    this.container = container;
    this.owned = owned;
    this.client =
        new KubernetesClientBuilder()
            .withConfig(Config.fromKubeconfig(container.getKubeConfigYaml()))
            .build();
    this.kubernetes = KubernetesTarget.of(client).mappedNodePorts(mapped(container));
    this.images = new ImageImporter(container);
  }

  /**
   * Starts a new container of {@value #DEFAULT_IMAGE}, ready for clusters. Its NodePorts from 30000
   * to 30014 are reachable from this machine and from every machine that can reach the Docker host.
   *
   * <p>The container has three minutes to start. If it doesn't start, the exception has the last
   * lines of the k3s log and the command that prints the rest.
   *
   * @throws NotReadyException if there is no Docker engine, or it can't run the container
   */
  public static K3sTarget create() {
    return create(DEFAULT_IMAGE);
  }

  /**
   * Starts a new container, like {@link #create()}, with another image.
   *
   * @param image the image, such as {@code rancher/k3s:v1.33.1-k3s1} or a compatible one
   * @throws NotReadyException if there is no Docker engine, or it can't run the container
   */
  public static K3sTarget create(String image) {
    Fabric8Versions.require();
    requireDocker();
    K3sContainer container =
        new K3sContainer(DockerImageName.parse(image).asCompatibleSubstituteFor("rancher/k3s"));
    container.withStartupTimeout(START);
    for (int i = 0; i < NODE_PORTS; i++) {
      container.addExposedPort(FIRST_NODE_PORT + i);
    }
    return startContainer(container, true);
  }

  /**
   * Uses a container of the caller. It is started if necessary, and never stopped. Brokers can be
   * exposed at the NodePorts that the container exposes.
   *
   * @throws NotReadyException in the same cases as {@link #create()}
   */
  public static K3sTarget of(K3sContainer container) {
    Fabric8Versions.require();
    requireDocker();
    return startContainer(container, false);
  }

  /**
   * Checks whether a Docker engine is available that runs containers. Tests can use this to skip
   * themselves.
   */
  public static boolean isAvailable() {
    try {
      return DockerClientFactory.instance().isDockerAvailable();
    } catch (ContainerFetchException withoutImages) {
      return false;
    }
  }

  private static void requireDocker() {
    try {
      if (DockerClientFactory.instance().isDockerAvailable()) {
        return;
      }
    } catch (ContainerFetchException e) {
      throw new NotReadyException(
          FailureCode.TARGET_UNAVAILABLE,
          "Target k3s: the Docker engine can't pull an image that Testcontainers needs: "
              + e.getMessage()
              + "\n  fix: let Docker pull the image, or set TESTCONTAINERS_RYUK_DISABLED=true"
              + " and TESTCONTAINERS_CHECKS_DISABLE=true",
          List.of(),
          e);
    }
    throw new NotReadyException(
        FailureCode.TARGET_UNAVAILABLE,
        "Target k3s: no Docker engine responds. k3s needs an engine that can run privileged containers."
            + "\n  fix: start Docker, or test on the embedded target",
        List.of());
  }

  private static K3sTarget startContainer(K3sContainer container, boolean owned) {
    try {
      container.start();
      return new K3sTarget(container, owned).awaitReady();
    } catch (RuntimeException e) {
      NotReadyException failure =
          new NotReadyException(
              FailureCode.TARGET_UNAVAILABLE,
              "Target k3s: Kubernetes did not start in the container: " + e.getMessage(),
              K3sLog.of(container),
              e);
      if (owned) {
        container.stop();
      }
      throw failure;
    }
  }

  private K3sTarget awaitReady() {
    try {
      new K3sReadiness(client).await();
      return this;
    } catch (RuntimeException e) {
      client.close();
      throw e;
    }
  }

  /** Returns the addresses to which Docker has mapped the container's NodePorts. */
  private static Map<Integer, Endpoint> mapped(K3sContainer container) {
    Map<Integer, Endpoint> mapped = new TreeMap<>();
    for (int port : container.getExposedPorts()) {
      if (port >= FIRST_NODE_PORT && port <= LAST_NODE_PORT) {
        mapped.put(port, new Endpoint(container.getHost(), container.getMappedPort(port)));
      }
    }
    return mapped;
  }

  /**
   * Returns a client for the Kubernetes cluster in the container. It is closed with this target.
   */
  public KubernetesClient client() {
    return client;
  }

  /** Returns the target for the Kubernetes cluster in the container, for its further options. */
  public KubernetesTarget kubernetes() {
    return kubernetes;
  }

  @Override
  public String name() {
    return "k3s";
  }

  /**
   * Deploys a cluster, like {@link KubernetesTarget#deploy}. A failure also contains the last log
   * lines of k3s.
   */
  @Override
  public KubernetesDeployment deploy(ClusterSpec spec) {
    images.copy(images(spec));
    // Volumes would end with the container, and their provisioner needs further images.
    ClusterSpec deployed = exists(spec) ? spec : NodeStorage.ephemeralByDefault(spec);
    try {
      return kubernetes.deploy(deployed);
    } catch (NotReadyException e) {
      throw new NotReadyException(
          FailureCode.TARGET_UNAVAILABLE,
          String.valueOf(e.getMessage()),
          Stream.concat(e.failures().stream(), K3sLog.of(container).stream()).toList(),
          e);
    }
  }

  private Set<String> images(ClusterSpec spec) {
    Manifests manifests = kubernetes.manifests(spec);
    return Stream.concat(
            manifests.objects(StatefulSet.class).map(set -> set.getSpec().getTemplate()),
            manifests.objects(Deployment.class).map(program -> program.getSpec().getTemplate()))
        .map(PodTemplateSpec::getSpec)
        .flatMap(
            pod -> Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream()))
        .map(Container::getImage)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @Override
  public Optional<String> place(ClusterSpec spec) {
    return kubernetes.place(spec);
  }

  /** Removes the container, unless the caller provided it, and closes the client. */
  @Override
  public void close() {
    client.close();
    if (owned) {
      container.stop();
    }
  }

  @Override
  public boolean exists(ClusterSpec spec) {
    return kubernetes.exists(spec);
  }
}
