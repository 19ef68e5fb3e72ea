package dev.slipway.embedded.internal.bundle;

import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.internal.thread.DaemonThreads;
import dev.slipway.embedded.internal.folder.ProcessIdentity;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The folder with the unpacked jars of one bundle.
 *
 * <p>Existing files are read at each start and compared with their checksums, since a crash of the
 * machine can leave files of the right size that are full of zeros. This takes 16 ms for 41 MB,
 * measured on two cores, and 80 ms if the files have not been read since the machine was booted.
 *
 * <p>Each jar is written under another name and then renamed, so that other processes never see a
 * partly written jar. A jar can be replaced while a JVM has it open. The file lock only prevents
 * that several processes do the same work; the result is correct without it.
 */
final class BundleCache {

  private static final Logger LOG = Loggers.of(BundleCache.class);

  private static final String PART_SUFFIX = ".part";

  private static final int BLOCK = 1 << 18;

  private final Path folder;
  private final BundleDescriptor bundle;
  private final Source source;

  /** The origin of the files. */
  interface Source {
    /** Opens a resource; null if it is missing. */
    @Nullable InputStream open(String resource) throws IOException;
  }

  BundleCache(Path cache, BundleDescriptor bundle, Source source) {
    this.folder = cache.toAbsolutePath().resolve(bundle.digest());
    this.bundle = bundle;
    this.source = source;
  }

  Path folder() {
    return folder;
  }

  /** Unpacks missing and damaged files. Writes nothing if all files are intact. */
  void fill() throws IOException {
    if (isComplete()) {
      return;
    }
    Files.createDirectories(folder);
    synchronized (BundleCache.class) {
      try (FileChannel lock =
          FileChannel.open(
              folder.resolve(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
        lockIfPossible(lock);
        removeParts();
        for (BundleDescriptor.Entry entry : bundle.entries()) {
          if (!isWhole(entry)) {
            warnIfDamaged(entry);
            unpack(entry);
          }
        }
      }
    }
  }

  private boolean isComplete() {
    return DaemonThreads.call(() -> bundle.entries().parallelStream().allMatch(this::isWhole));
  }

  private void warnIfDamaged(BundleDescriptor.Entry entry) {
    if (Files.exists(folder.resolve(entry.name()))) {
      LOG.warn(
          "The cached server file {} is damaged, so Slipway unpacks it again",
          folder.resolve(entry.name()));
    }
  }

  private boolean isWhole(BundleDescriptor.Entry entry) {
    Path jar = folder.resolve(entry.name());
    try {
      return Files.isRegularFile(jar)
          && Files.size(jar) == entry.size()
          && QuickChecksum.of(jar) == entry.crc32();
    } catch (IOException unreadable) {
      // The file is then replaced; if that fails, the error is reported there.
      return false;
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The lock lives as long as its channel.
  private static void lockIfPossible(FileChannel channel) throws IOException {
    try {
      channel.lock();
    } catch (OverlappingFileLockException e) {
      // This class may do the same in another class loader of this JVM. Then both do the work.
    }
  }

  /**
   * Deletes partly written files of JVMs that have ended. Files of this JVM may still be in use.
   */
  private void removeParts() throws IOException {
    try (DirectoryStream<Path> parts = Files.newDirectoryStream(folder, "*" + PART_SUFFIX)) {
      for (Path part : parts) {
        if (!part.toString().endsWith(ownPartSuffix())) {
          Files.deleteIfExists(part);
        }
      }
    }
  }

  private static String ownPartSuffix() {
    return "." + ProcessIdentity.nameOfThisJvm() + PART_SUFFIX;
  }

  private void unpack(BundleDescriptor.Entry entry) throws IOException {
    String resource = bundle.folder() + "/" + entry.name();
    // This is no temporary file of the JDK, since only its owner could read it. The cache of a
    // container image is filled by root and read by others.
    Path part = folder.resolve(entry.name() + "." + UUID.randomUUID() + ownPartSuffix());
    try (InputStream in = source.open(resource)) {
      if (in == null) {
        throw new IOException(
            "The server artifact is incomplete: "
                + resource
                + " is in the index but not on the class path");
      }
      long crc32 = copy(in, part);
      if (crc32 != entry.crc32()) {
        throw new IOException(
            "%s: CRC-32 %08x (expected: %08x); the server artifact is damaged, download it again"
                .formatted(resource, crc32, entry.crc32()));
      }
      Files.move(part, folder.resolve(entry.name()), StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(part);
    }
  }

  /** Copies a stream to a file, and returns the checksum of the copied bytes. */
  private static long copy(InputStream in, Path target) throws IOException {
    CRC32 checksum = new CRC32();
    byte[] block = new byte[BLOCK];
    try (OutputStream out =
        Files.newOutputStream(target, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      for (int read = in.read(block); read >= 0; read = in.read(block)) {
        checksum.update(block, 0, read);
        out.write(block, 0, read);
      }
    }
    return checksum.getValue();
  }
}
