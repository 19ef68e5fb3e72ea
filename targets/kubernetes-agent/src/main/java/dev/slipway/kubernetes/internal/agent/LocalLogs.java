package dev.slipway.kubernetes.internal.agent;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads the files of a broker that doesn't run yet. */
final class LocalLogs implements BrokerVolume {

  /** The file that exists while the volume is known to be outdated. Kafka ignores it. */
  private static final String OUTDATED = "slipway-outdated";

  private static final Pattern PARTITION = Pattern.compile("(?!__cluster_metadata-).+-\\d+");
  private static final String SEGMENT = ".log";

  private final List<File> folders = new ArrayList<>();
  private final SegmentReader segments = new SegmentReader();

  /** Creates a reader of the folders in a value of {@code log.dirs}. */
  LocalLogs(String logDirs) {
    for (String folder : logDirs.split(",", -1)) {
      folders.add(new File(folder.strip()));
    }
  }

  @Override
  public VolumeState state() throws IOException {
    // Removing the checkpoint files is a usual repair.
    if (find("recovery-point-offset-checkpoint").isEmpty() && partitions().isEmpty()) {
      return VolumeState.EMPTY;
    }
    if (find(OUTDATED).isPresent()) {
      return VolumeState.OUTDATED;
    }
    return find(".kafka_cleanshutdown").isEmpty()
        ? VolumeState.NOT_SHUT_DOWN
        : VolumeState.SHUT_DOWN;
  }

  private Optional<File> find(String name) {
    for (File folder : folders) {
      File file = new File(folder, name);
      if (file.exists()) {
        return Optional.of(file);
      }
    }
    return Optional.empty();
  }

  @Override
  public Set<String> partitions() throws IOException {
    Set<String> partitions = new HashSet<>();
    for (File folder : folders) {
      for (String name : folder.exists() ? list(folder) : new String[0]) {
        if (PARTITION.matcher(name).matches()) {
          partitions.add(name);
        }
      }
    }
    return partitions;
  }

  private static String[] list(File folder) throws IOException {
    String[] names = folder.list();
    if (names == null) {
      throw new IOException("the folder " + folder + " can't be listed");
    }
    return names;
  }

  @Override
  public LogPosition end(String partition, Optional<String> topicId) throws IOException {
    Optional<File> folder = find(partition);
    String last = "";
    if (folder.isPresent() && !isOfOtherTopic(folder.get(), topicId)) {
      for (String name : list(folder.get())) {
        if (name.endsWith(SEGMENT) && name.compareTo(last) > 0) {
          last = name;
        }
      }
    }
    if (last.isEmpty()) {
      return new LogPosition(LogPosition.NO_EPOCH, 0);
    }
    String base = last.substring(0, last.length() - SEGMENT.length());
    return segments
        .end(new File(folder.get(), last), new File(folder.get(), base + ".index"))
        .orElse(new LogPosition(LogPosition.NO_EPOCH, Long.parseLong(base)));
  }

  private static boolean isOfOtherTopic(File folder, Optional<String> topicId) throws IOException {
    File file = new File(folder, "partition.metadata");
    if (topicId.isEmpty() || !file.exists()) {
      return false;
    }
    try (InputStream in = new FileInputStream(file)) {
      String text = new String(in.readNBytes(1_024), StandardCharsets.ISO_8859_1);
      return text.contains("topic_id: ") && !text.contains("topic_id: " + topicId.get());
    }
  }

  @Override
  public void markOutdated() throws IOException {
    Files.writeString(
        new File(folders.get(0), OUTDATED).toPath(),
        "Other replicas have had committed records that this volume lacks.\n",
        StandardOpenOption.CREATE,
        StandardOpenOption.WRITE,
        StandardOpenOption.SYNC);
  }

  /** Removes that mark, since the broker starts and copies what it lacks. */
  void unmark() throws IOException {
    for (File folder : folders) {
      Files.deleteIfExists(new File(folder, OUTDATED).toPath());
    }
  }
}
