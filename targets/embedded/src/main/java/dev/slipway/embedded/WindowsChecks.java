package dev.slipway.embedded;

import dev.slipway.core.internal.configuration.ConfigurationProperty;
import dev.slipway.core.internal.system.OperatingSystem;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.version.Version;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.embedded.internal.process.ChildResponse;
import dev.slipway.embedded.internal.process.NodeProcess;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Refuses clusters that don't work on Windows. */
final class WindowsChecks {
  private static final Version MIN_KRAFT_VERSION = new Version(3, 6, 0);

  private WindowsChecks() {}

  static void requireSupported(ClusterPlan plan) {
    if (OperatingSystem.isWindows()) {
      requireKraftVersion(plan);
      requireDistinctFolders(plan);
    }
  }

  private static void requireDistinctFolders(ClusterPlan plan) {
    Map<String, String> names = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (TopicPlan topic : plan.topics()) {
      String other = names.put(topic.name(), topic.name());
      if (other != null) {
        throw new IllegalStateException(
            "The topics %s and %s would share their folders, since Windows ignores the case of file names.\n  fix: give the new topic another name"
                .formatted(other, topic.name()));
      }
    }
  }

  /** Refuses a plan whose controllers couldn't store their votes. */
  private static void requireKraftVersion(ClusterPlan plan) {
    String version = plan.spec().kafka().version();
    if (!plan.voters().isEmpty()
        && Version.of(version).orElseThrow().compareTo(MIN_KRAFT_VERSION) < 0) {
      throw new IllegalStateException(
          "Kafka "
              + version
              + " can't run with KRaft on Windows (KAFKA-14273).\n  fix: use Kafka 3.6 or later, or run this version with ZooKeeper");
    }
  }

  /** Refuses a version whose classes a child JVM couldn't adapt. */
  static void requireAdapted(ClusterPlan plan, NodeProcess child, Deadline limit) {
    if (!OperatingSystem.isWindows()) {
      return;
    }
    CompletableFuture<Optional<String>> response = child.adaptationFailure();
    ChildResponse.await("start of the cluster", response, limit);
    Optional<String> failure = response.join();
    if (failure.isPresent()) {
      throw new IllegalStateException(
          "Slipway can't adapt Kafka %s to Windows: %s.\n  fix: use a release of Apache Kafka from 3.3 to 4.4, or set %s=false. With that setting, a broker stops when it deletes a topic or a log segment."
              .formatted(
                  plan.spec().kafka().version(),
                  failure.get(),
                  ConfigurationProperty.WINDOWS_ADAPTATION));
    }
  }
}
