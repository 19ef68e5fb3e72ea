package dev.slipway.it.kubernetes;

import static dev.slipway.core.internal.layout.NodeStorage.ephemeralByDefault;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.ManagedClusterStatus;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Soak;
import dev.slipway.testing.TestGroup;
import dev.slipway.testing.Until;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Tests a platform that manages many clusters in one JVM, 20 of them with the group {@code soak}.
 */
@Tag("cluster")
@Repeat
@Isolated("checks for remaining threads")
class PlatformClusterTest {
  private static final int TENANTS = TestGroup.SOAK.isSelected() ? 20 : 3;
  private static final int THREADS = 4;
  private static final int VERIFICATIONS = 1_000;
  private static final long MEBIBYTE = 1024 * 1024;

  @RegisterExtension final RealCluster real = RealCluster.connect();

  private ClusterSpec spec(String tenant) {
    return ephemeralByDefault(
        cluster(real.registerNamespace(tenant))
            .kraft()
            .kafka(kafka -> kafka.brokers(1).topic("orders"))
            .build());
  }

  @Test
  void managesManyClustersWithoutThreadLeak() throws Exception {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    List<String> tenants = IntStream.range(0, TENANTS).mapToObj(i -> "tenant-" + i).toList();
    Map<String, ClusterSpec> specs =
        tenants.stream().collect(Collectors.toMap(tenant -> tenant, this::spec));
    KubernetesTarget target = real.target();

    runConcurrently(
        tenants,
        tenant -> {
          try (KubernetesDeployment kafka =
              target.deploy(Objects.requireNonNull(specs.get(tenant)))) {
            return kafka.verify().orThrow();
          }
        });
    assertNoThreadIsLeft(before);

    runConcurrently(
        tenants,
        tenant -> {
          KubernetesDeployment kafka = target.attach(tenant);
          kafka.verify().orThrow();
          kafka.deleteWithVolumes();
          return tenant;
        });
    assertNoThreadIsLeft(before);
    tenants.forEach(real::awaitNamespaceDeleted);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "counts file descriptors")
  void keepsThreadsSocketsAndHeapLevelOverThousandCalls() throws Exception {
    KubernetesTarget target = real.target().withTimeout(Until.LIMIT);
    try (KubernetesDeployment kafka = target.deploy(spec("level"))) {
      IntStream.range(0, 11).forEach(round -> makeTenCalls(target, kafka, round));
      long heap = usedMemory();
      long descriptors = openDescriptors();
      Set<Thread> threads = Thread.getAllStackTraces().keySet();

      IntStream.range(11, 111).forEach(round -> makeTenCalls(target, kafka, round));

      assertNoThreadIsLeft(threads);
      // The Kubernetes client keeps some idle connections and threads.
      Until.met(() ->
          openDescriptors() <= descriptors + 10
              && Thread.getAllStackTraces().size() <= threads.size() + 10);
      System.out.printf(
          "threads %d, %d; descriptors %d, %d; heap %d, %d MiB%n",
          threads.size(),
          Thread.getAllStackTraces().size(),
          descriptors,
          openDescriptors(),
          heap / MEBIBYTE,
          usedMemory() / MEBIBYTE);
      assertThat((usedMemory() - heap) / MEBIBYTE).isLessThan(8);
    }
  }

  private static void makeTenCalls(KubernetesTarget target, KubernetesDeployment kafka, int round) {
    String topic = "topic-" + round;
    UnaryOperator<ClusterSpec> add = spec -> spec.editTopic(topic, options -> {});
    assertThat(target.update("level", "level", add).isEmpty()).isFalse();
    assertThat(target.update("level", "level", add).isEmpty()).isTrue();
    assertThatThrownBy(() ->
            target.update(
                "level", "level", spec -> spec.editTopic(topic, options -> options.partitions(2))))
        .satisfies(hasCode(FailureCode.NOT_APPROVED));
    assertThat(target.status("level", "level").phase()).isEqualTo(ManagedClusterStatus.Phase.READY);
    assertThatThrownBy(() -> target.status("other", "level"))
        .satisfies(hasCode(FailureCode.NOT_FOUND));
    target.deleteTopics("level", "level", List.of(topic));
    try (KubernetesDeployment attached = target.attach("level")) {
      assertThat(attached.bootstrapServers()).isNotEmpty();
    }
    ClusterSpec stored = kafka.spec();
    if (round % 2 == 0) {
      target.deploy(stored).close();
    } else {
      assertThat(target.diff(stored).steps()).isEmpty();
    }
  }

  private static long openDescriptors() {
    return ((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
        .getOpenFileDescriptorCount();
  }

  private static <T> void runConcurrently(List<String> inputs, Function<String, T> work)
      throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    try {
      List<Future<T>> running = new ArrayList<>();
      inputs.forEach(input -> running.add(threads.submit(() -> work.apply(input))));
      for (Future<T> one : running) {
        one.get();
      }
    } finally {
      threads.shutdown();
    }
  }

  private static void assertNoThreadIsLeft(Set<Thread> before) throws InterruptedException {
    for (Thread thread : Thread.getAllStackTraces().keySet()) {
      if (!before.contains(thread) && isKafkaOrSlipwayThread(thread)) {
        thread.join(60_000);
        assertThat(thread.isAlive()).as(thread.getName()).isFalse();
      }
    }
  }

  private static boolean isKafkaOrSlipwayThread(Thread thread) {
    return thread.getName().startsWith("slipway-") || thread.getName().startsWith("kafka-");
  }

  @Test
  @Soak
  void keepsMemoryConstantOverManyVerifications() throws InterruptedException {
    try (KubernetesDeployment kafka = real.target().deploy(spec("patient"))) {
      verify(kafka, VERIFICATIONS / 10);
      long early = usedMemory();
      Set<Thread> threads = Thread.getAllStackTraces().keySet();

      verify(kafka, VERIFICATIONS);

      assertThat((usedMemory() - early) / MEBIBYTE).isLessThan(8);
      assertNoThreadIsLeft(threads);
    }
  }

  private static void verify(KubernetesDeployment kafka, int times) {
    for (int i = 0; i < times; i++) {
      kafka.verify().orThrow();
    }
  }

  private static long usedMemory() {
    for (int i = 0; i < 3; i++) {
      System.gc();
    }
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }
}
