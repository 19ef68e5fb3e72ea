package dev.slipway.node.internal.warm;

import dev.slipway.core.internal.system.FileTree;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A cluster in the warm server, with the files and ports that end with it. */
final class WarmCluster {
  private final ServedCluster nodes;
  private final Path folder;
  private final List<Path> owned;
  private final List<Closeable> locks = new ArrayList<>();
  private Optional<PortPlaceholders> ports = Optional.empty();
  private Optional<Boolean> hasEndedCleanly = Optional.empty();

  /**
   * Creates a cluster without nodes.
   *
   * @param owned the files to delete at the end, each folder before its lock file
   */
  WarmCluster(ServedCluster.Factory factory, Path log, List<Path> owned) {
    this.nodes = factory.open(log);
    this.folder = log.resolveSibling("");
    this.owned = owned;
  }

  ServedCluster nodes() {
    return nodes;
  }

  Path folder() {
    return folder;
  }

  List<Path> owned() {
    return owned;
  }

  /** Locks a file until the nodes have ended. Meanwhile, no run deletes the folder of the file. */
  synchronized void lock(String name) throws IOException {
    Path file = folder.resolve(name);
    FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    locks.add(channel);
    locks.add(() -> Files.deleteIfExists(file));
    channel.lock();
  }

  /** Releases the ports when the cluster is deleted. */
  synchronized void own(PortPlaceholders reserved) {
    ports = Optional.of(reserved);
  }

  /**
   * Ends the nodes, unless they have ended.
   *
   * @return false if this JVM should host no further cluster
   */
  synchronized boolean endNodes(List<String> obsoleteFolders) {
    if (hasEndedCleanly.isEmpty()) {
      hasEndedCleanly = Optional.of(nodes.end(obsoleteFolders));
      for (Closeable lock : locks) {
        try {
          lock.close();
        } catch (IOException e) {
          // The lock ends with this JVM, and its file with the folder.
        }
      }
    }
    return hasEndedCleanly.get();
  }

  /** Ends the nodes as {@link #endNodes} does, deletes the files and releases the ports. */
  synchronized boolean delete() {
    boolean isClean = endNodes(List.of(folder.toString()));
    try {
      for (Path file : owned) {
        FileTree.delete(file);
      }
    } catch (IOException e) {
      // The lock file stays, by which a later run finds the folder.
    }
    ports.ifPresent(PortPlaceholders::close);
    return isClean;
  }
}
