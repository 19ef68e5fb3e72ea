package dev.slipway.kubernetes.internal.agent;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * The file in which a KRaft node keeps the leader of its quorum. A broker that ends during its
 * first start can have this file, but no metadata with the leader's address. Kafka 4.3 then fails
 * at each start with "Expected to be Follower", until the quorum elects a leader again.
 */
final class QuorumStateFile {
  private QuorumStateFile() {}

  /**
   * Deletes the file of a broker without metadata. A controller keeps it, since it has its vote.
   */
  static void discardIfUnusable(Map<String, String> settings) throws IOException {
    if (!settings.getOrDefault("process.roles", "").strip().equals("broker")) {
      return;
    }
    Path folder = Path.of(settings.getOrDefault("log.dirs", ""), "__cluster_metadata-0");
    Path state = folder.resolve("quorum-state");
    if (Files.notExists(state)) {
      return;
    }
    try (DirectoryStream<Path> metadata = Files.newDirectoryStream(folder, "*.{log,checkpoint}")) {
      for (Path file : metadata) {
        if (Files.size(file) > 0) {
          return;
        }
      }
    }
    Files.delete(state);
    System.out.println("INFO " + state + " is deleted, since the broker has no metadata yet");
  }
}
