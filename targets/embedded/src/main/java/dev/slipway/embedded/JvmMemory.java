package dev.slipway.embedded;

import com.sun.management.OperatingSystemMXBean;
import dev.slipway.core.facts.Feature;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;

/**
 * The memory limits of a child JVM. They are set by the user, or else calculated from the settings
 * of the hosted nodes. The JVM takes memory up to the limit only as records need it.
 */
final class JvmMemory {
  private static final long INITIAL_HEAP_BYTES = DataSize.mebibytes(32).bytes();
  private static final long OF_A_PROCESS = DataSize.mebibytes(192).bytes();
  private static final long OF_A_LONE_NODE = DataSize.mebibytes(64).bytes();
  private static final long OF_A_SHARING_NODE = DataSize.mebibytes(96).bytes();

  // The limits of a JVM for several clusters. One cluster may need half of each.
  private static final long MAX_SHARED_HEAP_BYTES = DataSize.mebibytes(2_048).bytes();
  private static final long MAX_SHARED_DIRECT_BYTES = DataSize.mebibytes(8_192).bytes();

  private static final long OF_A_HOSTED_NODE = DataSize.mebibytes(12).bytes();
  private static final List<String> SHARED_COLLECTOR =
      List.of("-XX:MaxNewSize=48m", "-XX:MinHeapFreeRatio=30");

  private final EmbeddedOptions options;
  private final ClusterPlan plan;
  private final BrokerMemoryEstimate buffers;
  private final LongUnaryOperator affordable;

  JvmMemory(EmbeddedOptions options, ClusterPlan plan) {
    this(options, plan, JvmMemory::affordable);
  }

  /**
   * Creates the limits for a machine with the given memory.
   *
   * @param affordable returns how much of a wanted heap, in bytes, the machine can provide
   */
  JvmMemory(EmbeddedOptions options, ClusterPlan plan, LongUnaryOperator affordable) {
    this.options = options;
    this.plan = plan;
    this.buffers = new BrokerMemoryEstimate(plan);
    this.affordable = affordable;
  }

  /**
   * Limits a heap to half of the machine's memory. A heap of at most half of this JVM's own limit
   * is accepted without reading the size of the memory, since the JDK loads a hundred classes for
   * that.
   */
  private static long affordable(long heap) {
    return heap <= Runtime.getRuntime().maxMemory() / 2
        ? heap
        : Math.min(
            heap,
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize()
                / 2);
  }

  /**
   * Checks whether the cluster runs in a JVM for several clusters. Limits that the user has set
   * need their own JVM.
   */
  boolean isShared() {
    List<NodeRole> all =
        plan.workloads().stream()
            .flatMap(nodes -> nodes.nodes().stream().map(node -> nodes.role()))
            .toList();
    return WarmStart.allowsOtherClusters(plan, options)
        && options.directMemory().isEmpty()
        && all.stream().allMatch(role -> configured(role).isEmpty())
        && 2 * ownHeap(all) <= affordable.applyAsLong(MAX_SHARED_HEAP_BYTES)
        && 2 * ownDirect(all) <= MAX_SHARED_DIRECT_BYTES;
  }

  /** Returns the bytes of heap that the cluster may need in a JVM for several clusters. */
  long sharedHeapNeeded() {
    return plan.nodes().size() * OF_A_HOSTED_NODE + plan.brokers().size() * buffers.heap();
  }

  /** Returns the {@code -Xmx} of the warm server. */
  static String serverHeap() {
    return Long.toString(affordable(MAX_SHARED_HEAP_BYTES));
  }

  /** Returns the other memory options of the warm server. */
  static List<String> serverOptions() {
    List<String> all = new ArrayList<>(SHARED_COLLECTOR);
    all.add("-Xms" + INITIAL_HEAP_BYTES);
    all.add("-XX:MaxDirectMemorySize=" + MAX_SHARED_DIRECT_BYTES);
    return all;
  }

  /** Returns the maximum heap size in bytes, as in {@code -Xmx}. */
  String heap(List<NodeRole> hosted) {
    return Long.toString(
        isShared() ? affordable.applyAsLong(MAX_SHARED_HEAP_BYTES) : ownHeap(hosted));
  }

  private long ownHeap(List<NodeRole> hosted) {
    boolean alone = hosted.size() == 1;
    if (alone && configured(hosted.get(0)).isPresent()) {
      return configured(hosted.get(0)).get();
    }
    long configured = 0;
    long basis = OF_A_PROCESS;
    long ofBuffers = 0;
    for (NodeRole role : hosted) {
      Optional<Long> own = configured(role);
      if (own.isPresent()) {
        configured += own.get();
      } else {
        basis += alone ? OF_A_LONE_NODE : OF_A_SHARING_NODE;
        ofBuffers += role == NodeRole.BROKER ? buffers.heap() : 0;
      }
    }
    // A calculated heap must not exceed what the machine can provide.
    long followed = Math.max(basis, affordable.applyAsLong(basis + ofBuffers));
    return configured + followed;
  }

  /**
   * Returns the JVM option for the initial heap size. By default it is a share of the machine's
   * memory, and most of that would be filled before the first garbage collection.
   */
  String initialHeapOption(List<NodeRole> hosted) {
    return "-Xms" + Math.min(INITIAL_HEAP_BYTES, Long.parseLong(heap(hosted)));
  }

  /**
   * Returns the JVM options with which a shared heap grows only by the data that its clusters keep.
   */
  List<String> collectorOptions() {
    return isShared() ? SHARED_COLLECTOR : List.of();
  }

  /** Returns the JVM option for the maximum of direct memory. */
  String directOption(List<NodeRole> hosted) {
    return "-XX:MaxDirectMemorySize=" + (isShared() ? MAX_SHARED_DIRECT_BYTES : ownDirect(hosted));
  }

  private long ownDirect(List<NodeRole> hosted) {
    long brokers = hosted.stream().filter(role -> role == NodeRole.BROKER).count();
    long followed = Math.max(OF_A_PROCESS, OF_A_LONE_NODE + brokers * buffers.direct());
    return options.directMemory().map(DataSize::bytes).orElse(followed);
  }

  private Optional<Long> configured(NodeRole role) {
    if (options.ignored().contains(Feature.HEAP)) {
      return Optional.empty();
    }
    return plan.workload(role)
        .flatMap(workload -> workload.spec().resources().heap())
        .map(DataSize::bytes);
  }
}
