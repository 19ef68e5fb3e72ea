package dev.slipway.core.backup;

import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.internal.text.ShortList;
import java.util.List;

/**
 * The result of a backup or a restore.
 *
 * @param topics the number of topics
 * @param records the number of records
 * @param bytes the size of the records in the store
 * @param groups the number of consumer groups with offsets
 * @param notes descriptions of everything that was not copied or was changed, for people to read
 */
public record BackupReport(int topics, long records, long bytes, int groups, List<String> notes) {
  /** Creates a report with a copy of the list. */
  public BackupReport {
    notes = List.copyOf(notes);
  }

  /** Returns the totals, and each note on a line of its own. */
  @Override
  public String toString() {
    return "Copied %s of %s (%s), and the offsets of %s"
            .formatted(
                Quantities.count(records, "record"),
                Quantities.count(topics, "topic"),
                Quantities.bytes(bytes),
                Quantities.count(groups, "consumer group"))
        + ShortList.lines("\n  note  ", notes, notes.size());
  }
}
