package dev.slipway.node.internal.warm;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.Optional;

/** The socket of the warm server, in a folder that only its user can enter. */
final class SocketFile {
  private final Path path;
  private final ServerSocketChannel channel;
  private final Optional<Object> identity;

  SocketFile(Path path) throws IOException {
    this.path = path;
    this.channel =
        ServerSocketChannel.open(StandardProtocolFamily.UNIX)
            .bind(UnixDomainSocketAddress.of(path));
    this.identity = identity();
  }

  SocketChannel accept() throws IOException {
    return channel.accept();
  }

  /**
   * Checks whether the file still belongs to this JVM. A run that got no response may have launched
   * another server with the same path.
   */
  boolean isOwn() {
    return channel.isOpen() && identity.isPresent() && identity().equals(identity);
  }

  private Optional<Object> identity() {
    try {
      BasicFileAttributes attributes =
          Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
      // Files of Windows have no key.
      return Optional.of(
          Objects.requireNonNullElse(attributes.fileKey(), attributes.creationTime()));
    } catch (IOException gone) {
      return Optional.empty();
    }
  }

  /** Deletes the file, so that the next run launches another server. Connections stay open. */
  synchronized void close() {
    try (channel) {
      if (isOwn()) {
        Files.delete(path);
      }
    } catch (IOException e) {
      System.err.println(path + " could not be removed: " + e);
    }
  }
}
