package dev.slipway.it.embedded;

import static dev.slipway.core.internal.memory.OutOfMemoryEvents.onOutOfMemory;
import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.memory.OutOfMemoryEvents.Registration;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.target.ClusterNode.State;
import dev.slipway.dsl.NeedsKafka;
import dev.slipway.dsl.Sentence;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedNode;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import java.io.DataOutputStream;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a running cluster reports that it has run out of memory. */
@Tag("thorough")
class OutOfMemoryTest {

  private static final EmbeddedTarget TARGET = EmbeddedTarget.create();
  private static final int MAX_REQUEST = 1_000_000_000;

  /** The last JDK that counts its temporary buffers as direct memory. */
  private static final int LAST_JDK_WITH_LIMIT = 23;

  private static Sentence withSmallBroker(NeedsKafka quorum) {
    return quorum.kafka(brokers ->
        brokers
            .brokers(1)
            .resources(resources -> resources.heap("96Mi"))
            .setting("socket.request.max.bytes", Integer.toString(MAX_REQUEST)));
  }

  /** Begins a request, for which the broker allocates a buffer, and returns the failure. */
  private static RuntimeException failureOfRequest(EmbeddedDeployment kafka, int bytes)
      throws Exception {
    CompletableFuture<RuntimeException> failure = nextFailure(kafka);
    Endpoint broker = Endpoint.parse(kafka.bootstrapServers());
    try (Socket socket = new Socket(broker.host(), broker.port())) {
      new DataOutputStream(socket.getOutputStream()).writeInt(bytes);
      return failure.get(Until.LIMIT.toSeconds(), TimeUnit.SECONDS);
    }
  }

  private static CompletableFuture<RuntimeException> nextFailure(EmbeddedDeployment kafka) {
    CompletableFuture<RuntimeException> failure = new CompletableFuture<>();
    onOutOfMemory(kafka, failure::complete);
    return failure;
  }

  @Test
  void reportsEndOfJvmWithHeapSizeAndFix() throws Exception {
    try (EmbeddedDeployment kafka =
        withSmallBroker(cluster("small").zookeeper(1)).deployTo(TARGET)) {
      List<State> states = new CopyOnWriteArrayList<>();
      onOutOfMemory(kafka, failure -> kafka.nodes().forEach(node -> states.add(node.state())));
      CompletableFuture<RuntimeException> removed = new CompletableFuture<>();
      Registration registration = onOutOfMemory(kafka, removed::complete);
      registration.close();

      RuntimeException failure = failureOfRequest(kafka, MAX_REQUEST);

      assertThat(failure)
          .hasMessageStartingWith("cluster 'small': ")
          .hasMessageContainingAll(
              "ran out of memory",
              "a heap of 384 MiB",
              "OutOfMemoryError: Java heap space",
              "resources(r -> r.heap(\"768Mi\"))");
      assertThat(states).containsExactly(State.STOPPED, State.STOPPED);
      assertThat(removed).isNotDone();
      assertThat(nextFailure(kafka)).as("a listener that comes later").isDone();
    }
  }

  @Test
  @Repeat
  void forgetsFailureAfterRestart() throws Exception {
    try (EmbeddedDeployment kafka = withSmallBroker(cluster().kraft()).deployTo(TARGET)) {
      assertThat(failureOfRequest(kafka, MAX_REQUEST)).hasMessageContaining("heap of 96 MiB");

      EmbeddedNode broker = kafka.broker(0);
      broker.start();
      kafka.verify().orThrow();
      CompletableFuture<RuntimeException> next = nextFailure(kafka);
      broker.kill();

      assertThat(next).isNotDone();
    }
  }

  @Test
  @Repeat
  void reportsReusedCluster() throws Exception {
    try (EmbeddedDeployment kafka =
        withSmallBroker(cluster("out-of-memory").kraft()).deployTo(TARGET.reused())) {
      assertThat(failureOfRequest(kafka, MAX_REQUEST)).hasMessageContaining("heap of 96 MiB");
    }
  }

  @Test
  @Repeat
  @EnabledForJreRange(maxVersion = LAST_JDK_WITH_LIMIT)
  void reportsDirectMemoryWithLimitAndFix() throws Exception {
    try (EmbeddedDeployment kafka =
        cluster().kraft().kafka(1).deployTo(TARGET.directMemory(DataSize.mebibytes(16)))) {
      assertThat(failureOfRequest(kafka, 20 << 20))
          .hasMessageContainingAll("ran out of memory", "limit: 16777216", "directMemory(size)");
    }
  }

  @Test
  @Repeat
  void endsJvmThatOnlyCollectsGarbage(@TempDir Path temp) throws Exception {
    try (EmbeddedDeployment kafka = withSmallBroker(cluster().kraft()).deployTo(TARGET)) {
      CompletableFuture<RuntimeException> failure = nextFailure(kafka);

      ChildHeap.fill(ChildHeap.process(kafka), HeapFiller.THRASH, temp);

      assertThat(failure.get(Until.LIMIT.toSeconds(), TimeUnit.SECONDS))
          .hasMessageContainingAll("heap of 96 MiB", "GC overhead limit exceeded");
    }
  }
}
