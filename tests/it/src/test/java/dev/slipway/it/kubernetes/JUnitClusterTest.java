package dev.slipway.it.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.slipway.core.target.Deployment;
import dev.slipway.junit5.SlipwayCluster;
import dev.slipway.junit5.Topic;
import dev.slipway.kubernetes.internal.call.session.HostName;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.TestCluster;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.Config;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Tests that a setting moves a test suite to Kubernetes without a change of its source. */
@Tag("cluster")
@Execution(ExecutionMode.SAME_THREAD)
class JUnitClusterTest {
  private static final Set<String> NAMESPACES = ConcurrentHashMap.newKeySet();

  /** Names the cluster for the target, which otherwise reads the ordinary kubeconfig. */
  @BeforeAll
  static void selectCluster() {
    System.setProperty(Config.KUBERNETES_KUBECONFIG_FILE, TestCluster.kubeconfig().toString());
  }

  @BeforeEach
  void clearNamespaces() {
    NAMESPACES.clear();
  }

  @RegisterExtension final RealCluster real = RealCluster.connect();

  @Test
  void usesOwnNamespaceAndDeletesThatOfCrashedRun() throws Exception {
    String left = createNamespaceOfCrashedRun();

    run("slipway.target", "kubernetes");

    assertThat(NAMESPACES).singleElement().asString().startsWith("slipway-test-");
    assertThat(isDeleted(NAMESPACES.iterator().next())).isTrue();
    // Without /proc, a run doesn't recognize the namespaces of its own computer.
    assertThat(isDeleted(left)).isEqualTo(OS.LINUX.isCurrentOs());
  }

  @Test
  @Repeat
  void reusesClusterOfEarlierRun() throws Exception {
    run("slipway.target", "kubernetes", "slipway.reuse", "true");
    String reused = real.registerNamespace(NAMESPACES.iterator().next());
    Set<String> pods = pods(reused);

    run("slipway.target", "kubernetes", "slipway.reuse", "true");

    assertThat(NAMESPACES).containsExactly(reused);
    assertThat(isDeleted(reused)).isFalse();
    assertThat(pods(reused)).hasSize(1).isEqualTo(pods);
  }

  private Set<String> pods(String namespace) {
    return real.client().pods().inNamespace(namespace).list().getItems().stream()
        .map(pod -> pod.getMetadata().getUid())
        .collect(Collectors.toSet());
  }

  private static void run(String... parameters) {
    LauncherDiscoveryRequestBuilder suite =
        LauncherDiscoveryRequestBuilder.request().selectors(selectClass(Suite.class));
    for (int i = 0; i < parameters.length; i += 2) {
      suite.configurationParameter(parameters[i], parameters[i + 1]);
    }
    SummaryGeneratingListener summary = new SummaryGeneratingListener();
    try (LauncherSession session = LauncherFactory.openSession()) {
      session.getLauncher().execute(suite.build(), summary);
    }
    assertThat(summary.getSummary().getFailures())
        .extracting(failure -> failure.getException())
        .isEmpty();
    assertThat(summary.getSummary().getTestsSucceededCount()).isEqualTo(2);
  }

  private boolean isDeleted(String namespace) {
    Namespace there = real.client().namespaces().withName(namespace).get();
    return there == null || there.getMetadata().getDeletionTimestamp() != null;
  }

  private String createNamespaceOfCrashedRun() throws Exception {
    Process crashed =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-version")
            .start();
    crashed.waitFor();
    String name = "slipway-test-crashed";
    real.awaitNamespaceDeleted(name);
    real.client()
        .resource(
            new NamespaceBuilder()
                .withNewMetadata()
                .withName(name)
                .addToLabels("test.slipway.dev/run", "crashed")
                .addToAnnotations("test.slipway.dev/host", HostName.ofProcesses())
                .addToAnnotations("test.slipway.dev/process", Long.toString(crashed.pid()))
                .endMetadata()
                .build())
        .create();
    return real.registerNamespace(name);
  }

  @SlipwayCluster(zookeeper = 0, brokers = 1)
  static class Suite {
    @Test
    void writes(Producer<String, String> producer, Topic topic) throws Exception {
      assertThat(producer.send(new ProducerRecord<>(topic.name(), "hello")).get().offset())
          .isZero();
    }

    @Test
    void recordsNamespace(Deployment kafka) {
      NAMESPACES.addAll(List.of(kafka.plan().spec().namespaces().kafka()));
      kafka.verify(Until.LIMIT).orThrow();
    }
  }
}
