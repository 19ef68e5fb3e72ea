package dev.slipway.strimzi.internal.reading;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Searches files in UTF-8, or in UTF-16 with a byte order mark, which Windows PowerShell writes.
 */
final class FileText {

  private static final int CHUNK = 8192;

  /** The end of a chunk that is searched again with the next one. */
  private static final int OVERLAP = 512;

  private static final Pattern API_VERSION =
      Pattern.compile(
          "apiVersion[\"']?\\s*:\\s*(&\\S{1,64}\\s+)?[\"']?[a-z]+\\.strimzi\\.io\\\\?/");
  private static final Pattern ENTITY_KIND =
      Pattern.compile("kind[\\\\\"']*\\s*[:=]\\s*[\\\\\"']*Kafka(Topic|User)\\b");

  private FileText() {}

  static boolean namesEntityKind(String text) {
    return ENTITY_KIND.matcher(text).find();
  }

  static boolean hasApiVersion(Path file) throws IOException {
    return has(file, API_VERSION);
  }

  static boolean hasEntityKind(Path file) throws IOException {
    return has(file, ENTITY_KIND);
  }

  /** Searches a file of any size. The search ends where the file is binary. */
  private static boolean has(Path file, Pattern mark) throws IOException {
    if (!Files.isRegularFile(file)) {
      return false;
    }
    try (InputStream content = Files.newInputStream(file)) {
      String text = "";
      for (byte[] chunk = content.readNBytes(CHUNK);
          chunk.length > 0;
          chunk = content.readNBytes(CHUNK)) {
        String added = new String(chunk, StandardCharsets.ISO_8859_1);
        // The marks have only ASCII, to which UTF-16 adds zeros.
        text = text.substring(Math.max(0, text.length() - OVERLAP)) + added.replace("\0", "");
        if (mark.matcher(text).find()) {
          return true;
        }
        if (added.contains("\0\0\0")) {
          return false;
        }
      }
      return false;
    }
  }
}
