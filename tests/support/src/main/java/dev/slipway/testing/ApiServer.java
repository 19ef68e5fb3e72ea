package dev.slipway.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A real API server with a real etcd that runs no pods. The program {@code kube-apiserver} is in
 * the folder of the environment variable {@value #FOLDER}, and {@code etcd} there or on the {@code
 * PATH}.
 */
final class ApiServer implements AutoCloseable {
  /** The environment variable with the folder. */
  private static final String FOLDER = "SLIPWAY_API_SERVER";

  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final String TOKEN = "of-the-test";
  private static final String TOKEN_WITHOUT_PERMISSIONS = "of-a-stranger";
  private static final String DEPLOYER_TOKEN = "of-a-deployer";

  private final List<Process> processes = new ArrayList<>();
  private final Path data;
  private final int port;

  private ApiServer(Path data, int port) {
    this.data = data;
    this.port = port;
  }

  /** Starts an API server with a temporary data folder. Two at once would choose the same ports. */
  static synchronized ApiServer start() throws Exception {
    String folder = System.getenv(FOLDER);
    if (folder == null) {
      throw new IllegalStateException(
          "The environment variable "
              + FOLDER
              + " is not set.\n"
              + "  fix: set it to a folder with kube-apiserver and etcd, such as the output of"
              + " '.ci/install api-server'");
    }
    Path programs = Path.of(folder);
    Path data = Files.createTempDirectory("api-server-");
    int[] ports = ports();
    ApiServer server = new ApiServer(data, ports[2]);
    try {
      String etcd = "http://127.0.0.1:" + ports[0];
      server.run(
          "etcd",
          program(programs, "etcd"),
          "--data-dir=" + data.resolve("etcd"),
          "--unsafe-no-fsync=true",
          "--listen-client-urls=" + etcd,
          "--advertise-client-urls=" + etcd,
          "--listen-peer-urls=http://127.0.0.1:" + ports[1],
          "--initial-advertise-peer-urls=http://127.0.0.1:" + ports[1],
          "--initial-cluster=default=http://127.0.0.1:" + ports[1]);
      Path key = key(data);
      Path tokens =
          Files.writeString(
              data.resolve("tokens.csv"),
              "%s,tester,1,system:masters\n%s,stranger,2\n%s,deployer,3\n"
                  .formatted(TOKEN, TOKEN_WITHOUT_PERMISSIONS, DEPLOYER_TOKEN));
      server.run(
          "kube-apiserver",
          program(programs, "kube-apiserver"),
          "--etcd-servers=" + etcd,
          "--secure-port=" + ports[2],
          "--bind-address=127.0.0.1",
          "--cert-dir=" + data.resolve("certificates"),
          "--service-account-issuer=https://kubernetes.default.svc",
          "--service-account-key-file=" + key,
          "--service-account-signing-key-file=" + key,
          "--service-cluster-ip-range=10.96.0.0/12",
          "--authorization-mode=RBAC",
          "--enable-priority-and-fairness=false",
          "--token-auth-file=" + tokens,
          "--disable-admission-plugins=ServiceAccount");
      server.awaitReady();
      server.createDefaultStorageClass();
      return server;
    } catch (Exception e) {
      server.close();
      throw e;
    }
  }

  private void createDefaultStorageClass() {
    try (KubernetesClient client = client()) {
      client
          .resource(
              new StorageClassBuilder()
                  .withNewMetadata()
                  .withName("standard")
                  .addToAnnotations("storageclass.kubernetes.io/is-default-class", "true")
                  .endMetadata()
                  .withProvisioner("example.com/none")
                  .build())
          .create();
    }
  }

  /** Returns a new client of the administrator. */
  KubernetesClient client() {
    return client(TOKEN);
  }

  /** Returns a new client of an account without permissions. */
  KubernetesClient clientWithoutPermissions() {
    return client(TOKEN_WITHOUT_PERMISSIONS);
  }

  /**
   * Returns a new client of the user {@code deployer}, which has only the permissions that a test
   * grants.
   */
  KubernetesClient deployer() {
    return client(DEPLOYER_TOKEN);
  }

  private KubernetesClient client(String token) {
    return new KubernetesClientBuilder()
        .withConfig(
            new ConfigBuilder()
                .withMasterUrl("https://127.0.0.1:" + port)
                .withOauthToken(token)
                .withTrustCerts(true)
                .build())
        .build();
  }

  private void run(String name, String... command) throws IOException {
    ProcessBuilder program = new ProcessBuilder(command);
    // Fewer garbage collections leave more processor time to the tests.
    program.environment().put("GOGC", "300");
    processes.add(
        program
            .redirectErrorStream(true)
            .redirectOutput(data.resolve(name + ".log").toFile())
            .start());
  }

  private void awaitReady() throws Exception {
    long end = System.nanoTime() + LIMIT.toNanos();
    try (KubernetesClient client = client()) {
      while (true) {
        assertThat(processes).as("logs in %s", data).allMatch(Process::isAlive);
        try {
          // The server is ready once the default roles exist, which allow every user to read the
          // version.
          if ("ok".equals(client.raw("/readyz"))
              && client.namespaces().withName("default").get() != null) {
            return;
          }
        } catch (KubernetesClientException notYet) {
          assertThat(System.nanoTime()).as("start within %s", LIMIT).isLessThan(end);
        }
        TimeUnit.MILLISECONDS.sleep(200);
      }
    }
  }

  /** Returns the program in the folder, or its name to find it on the PATH. */
  private static String program(Path folder, String name) {
    Path there = folder.resolve(name);
    return Files.isExecutable(there) ? there.toString() : name;
  }

  private static Path key(Path data) throws IOException, NoSuchAlgorithmException {
    KeyPairGenerator keys = KeyPairGenerator.getInstance("RSA");
    keys.initialize(2048);
    return Files.writeString(
        data.resolve("accounts.key"),
        "-----BEGIN PRIVATE KEY-----\n"
            + Base64.getMimeEncoder(64, new byte[] {'\n'})
                .encodeToString(keys.generateKeyPair().getPrivate().getEncoded())
            + "\n-----END PRIVATE KEY-----\n");
  }

  /** Returns free ports below the range from which the system assigns ports. */
  private static int[] ports() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    for (int first = 20_000 + 3 * (int) (ProcessHandle.current().pid() % 3_000); ; first += 3) {
      try (ServerSocket one = new ServerSocket(first, 1, loopback);
          ServerSocket two = new ServerSocket(first + 1, 1, loopback);
          ServerSocket three = new ServerSocket(first + 2, 1, loopback)) {
        return new int[] {one.getLocalPort(), two.getLocalPort(), three.getLocalPort()};
      } catch (BindException inUse) {
        // Tries the next ports.
      }
    }
  }

  @Override
  public void close() throws IOException {
    // A running process could still write to the folder.
    processes.forEach(process -> process.destroyForcibly().onExit().join());
    try (Stream<Path> files = Files.walk(data)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
