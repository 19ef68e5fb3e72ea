package dev.slipway.bench;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.testing.TestCluster;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.ExecWatch;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures the deployment of 3 + 3 nodes until it is verified. For comparison it applies the same
 * manifests by {@code kubectl apply} and waits until all pods are ready, with and without the
 * class-data archive of the brokers. The variants alternate on the {@link TestCluster}. Needs
 * kubectl.
 */
public final class DeployBenchmark {
  private static final int PODS = 6;
  private static final int BROKERS = 3;
  private static final String ARCHIVE = "-XX:SharedArchiveFile=/opt/kafka/kafka.jsa";
  private static final String NAME = "bench";

  private final List<Double> diffs = new ArrayList<>();
  private final AtomicInteger requests = new AtomicInteger();
  private final KubernetesClient client =
      TestCluster.clientBuilder()
          .withHttpClientBuilderConsumer(
              http -> http.addOrReplaceInterceptor("count", new Counter()))
          .build();
  private final ClusterSpec spec =
      cluster(NAME).zookeeper(3).kafka(3).expose(nodePortPerBroker().from(31_993)).build();
  private final KubernetesTarget target = KubernetesTarget.of(client);

  private DeployBenchmark() {}

  /** Runs the benchmark. The argument is the number of runs of each variant, 5 by default. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    int runs = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 5;
    new DeployBenchmark().run(runs);
  }

  private void run(int runs) throws IOException, InterruptedException {
    String yaml = target.manifests(spec).toYaml();
    if (!yaml.contains(ARCHIVE)) {
      throw new IllegalStateException(
          "manifests: no " + ARCHIVE + " (expected: one in KAFKA_OPTS)");
    }
    Path manifests = manifests(yaml);
    Path withoutArchive = manifests(yaml.replace(ARCHIVE, ""));
    List<Double> deploys = new ArrayList<>();
    List<Double> verified = new ArrayList<>();
    List<Double> applies = new ArrayList<>();
    List<Double> appliesWithout = new ArrayList<>();
    List<Double> processor = new ArrayList<>();
    List<Double> processorWithout = new ArrayList<>();
    List<Double> again = new ArrayList<>();
    int first = 0;
    int second = 0;
    for (int i = 0; i < runs; i++) {
      int requestsBefore = requests.get();
      long begin = System.nanoTime();
      try (KubernetesDeployment kafka = target.deploy(spec)) {
        deploys.add(secondsSince(begin));
        first = requests.get() - requestsBefore;
        kafka.verify().orThrow();
        verified.add(secondsSince(begin));
        requestsBefore = requests.get();
        long beginAgain = System.nanoTime();
        target.deploy(spec).close();
        again.add(secondsSince(beginAgain));
        second = requests.get() - requestsBefore;
      }
      remove();
      apply(manifests, applies, processor);
      apply(withoutArchive, appliesWithout, processorWithout);
      System.out.printf(
          "run %d: deploy %.1f s, verified %.1f s, again %.2f s; kubectl apply until ready %.1f s,"
              + " without archive %.1f s; processor time of the brokers %.1f s and %.1f s%n",
          i + 1,
          last(deploys),
          last(verified),
          last(again),
          last(applies),
          last(appliesWithout),
          last(processor),
          last(processorWithout));
    }
    System.out.printf("%n| | median | least | most |%n|---|---|---|---|%n");
    row("deploy", deploys);
    row("deploy until verified (a)", verified);
    row("deploy again", again);
    row("kubectl diff", diffs);
    row("kubectl apply until ready (b)", applies);
    row("the same without the class-data archive", appliesWithout);
    row("processor time of the brokers until ready (c)", processor);
    row("the same without the class-data archive (d)", processorWithout);
    System.out.printf(
        "%n(a) / (b) = %.2f; (c) / (d) = %.2f; requests: %d the first time, %d the second%n",
        Medians.median(verified) / Medians.median(applies),
        Medians.median(processor) / Medians.median(processorWithout),
        first,
        second);
    client.close();
  }

  private static Path manifests(String yaml) throws IOException {
    return Files.writeString(Files.createTempFile("bench", ".yaml"), yaml, StandardCharsets.UTF_8);
  }

  /**
   * Adds the seconds until all pods are ready, and the CPU seconds that the brokers used until
   * then.
   */
  private void apply(Path manifests, List<Double> seconds, List<Double> processor)
      throws IOException, InterruptedException {
    long begin = System.nanoTime();
    kubectl("apply", "--server-side", "-f", manifests.toString());
    List<CompletableFuture<Double>> brokers = new ArrayList<>();
    for (int i = 0; i < BROKERS; i++) {
      String pod = NAME + "-broker-" + i;
      brokers.add(CompletableFuture.supplyAsync(() -> processorSecondsUntilReady(pod)));
    }
    awaitPods();
    seconds.add(secondsSince(begin));
    processor.add(brokers.stream().mapToDouble(CompletableFuture::join).sum());
    long beginDiff = System.nanoTime();
    kubectl("diff", "--server-side", "-f", manifests.toString());
    diffs.add(secondsSince(beginDiff));
    remove();
  }

  private double processorSecondsUntilReady(String pod) {
    client
        .pods()
        .inNamespace(NAME)
        .withName(pod)
        .waitUntilCondition(
            there -> there != null && Readiness.isPodReady(there), 3, TimeUnit.MINUTES);
    ByteArrayOutputStream stat = new ByteArrayOutputStream();
    try (ExecWatch read =
        client
            .pods()
            .inNamespace(NAME)
            .withName(pod)
            .writingOutput(stat)
            .exec("cat", "/proc/1/stat")) {
      read.exitCode().join();
    }
    ProcessStat process = ProcessStat.parse(stat.toString(StandardCharsets.UTF_8));
    return process.cpuSeconds() + process.cpuSecondsOfChildren();
  }

  private void awaitPods() throws IOException, InterruptedException {
    while (client.pods().inNamespace(NAME).list().getItems().size() < PODS) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
    }
    kubectl("wait", "-n", NAME, "--for=condition=Ready", "pod", "--all", "--timeout=180s");
  }

  private void remove() {
    client.namespaces().withName(NAME).delete();
    client.pods().inNamespace(NAME).withGracePeriod(0).delete();
    client
        .namespaces()
        .withName(NAME)
        .waitUntilCondition(gone -> gone == null, 3, TimeUnit.MINUTES);
  }

  private static void kubectl(String... arguments) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(List.of("kubectl", "--kubeconfig", TestCluster.kubeconfig().toString()));
    Collections.addAll(command, arguments);
    Process process =
        new ProcessBuilder(command)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    if (process.waitFor() != 0) {
      throw new IOException(command + " ended with " + process.exitValue());
    }
  }

  private static double secondsSince(long begin) {
    return (System.nanoTime() - begin) / 1e9;
  }

  private static double last(List<Double> values) {
    return values.get(values.size() - 1);
  }

  private static void row(String what, List<Double> values) {
    System.out.printf(
        "| %s | %.2f s | %.2f s | %.2f s |%n",
        what, Medians.median(values), Collections.min(values), Collections.max(values));
  }

  private final class Counter implements Interceptor {
    @Override
    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
      requests.incrementAndGet();
    }
  }
}
