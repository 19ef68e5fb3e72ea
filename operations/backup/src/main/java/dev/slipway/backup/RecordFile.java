package dev.slipway.backup;

import java.util.List;
import java.util.Map;

/**
 * The description of a complete record file.
 *
 * @param file the name of the file
 * @param records the number of records
 * @param bytes the total size of keys, values and headers in bytes
 * @param checksum the CRC-32C checksum of the file in hexadecimal digits
 * @param largest the size of the largest record with its headers in bytes
 * @param next the next offset to read of each partition, such as {@code orders-0}
 * @param notes all notes on lost records so far, for a backup that is continued later; empty in
 *     backups of early versions
 */
record RecordFile(
    String file,
    long records,
    long bytes,
    String checksum,
    int largest,
    Map<String, Long> next,
    List<String> notes) {
  RecordFile {
    notes = notes == null ? List.of() : List.copyOf(notes);
  }
}
