package dev.slipway.kubernetes.internal.render.image;

import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.ResourcesSpec;
import java.util.Optional;

/**
 * The heap of a node: as specified, or half of its memory up to a limit. Kafka needs the rest as
 * page cache.
 */
public final class DefaultHeap {
  /** The largest heap that a node gets by default. */
  public static final DataSize MAX_SIZE = DataSize.of("5Gi");

  private DefaultHeap() {}

  /** Returns the heap; empty if neither heap nor memory is specified, and the image decides. */
  public static Optional<DataSize> of(ResourcesSpec resources) {
    return resources
        .heap()
        .or(() ->
            resources
                .memory()
                .or(resources::memoryRequest)
                .map(memory ->
                    new DataSize(Math.min(MAX_SIZE.bytes(), half(memory.bytes()).bytes()))));
  }

  /** Returns half of a number of bytes. */
  public static DataSize half(long bytes) {
    return new DataSize(Math.max(1, bytes / 2));
  }

  /** Returns the JVM option for a heap. */
  public static String option(DataSize heap) {
    return "-Xmx" + heap.bytes() / 1024 + "k";
  }
}
