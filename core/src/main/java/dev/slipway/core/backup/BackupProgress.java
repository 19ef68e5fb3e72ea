package dev.slipway.core.backup;

import dev.slipway.core.internal.databind.JdkValue;
import dev.slipway.core.internal.text.Quantities;
import java.time.Duration;

/**
 * The progress of a backup or a restore.
 *
 * @param offsets the number of offsets that have been processed; there may be fewer records than
 *     offsets
 * @param allOffsets the number of offsets to process
 * @param bytes the size of the records that have been copied
 * @param elapsed the time since this call began
 * @param left the estimated time to the end, at the average speed so far
 */
public record BackupProgress(
    long offsets,
    long allOffsets,
    long bytes,
    @JdkValue Duration elapsed,
    @JdkValue Duration left) {
  @Override
  public String toString() {
    String size = Quantities.bytes(bytes);
    if (offsets >= allOffsets) {
      return "Copied records: 100 %% (%s) in %s".formatted(size, Quantities.elapsed(elapsed));
    }
    return "Copying records: %s %% (%s), about %s left"
        .formatted(
            100 * offsets / Math.max(1, allOffsets),
            size,
            Quantities.duration(Duration.ofSeconds(Math.max(1, left.toSeconds()))));
  }
}
