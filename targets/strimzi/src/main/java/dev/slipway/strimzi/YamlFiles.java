package dev.slipway.strimzi;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Reads resources from a file, or from the YAML files in and below a folder. */
final class YamlFiles {
  private YamlFiles() {}

  static List<Field> read(Path path) {
    try {
      List<Field> resources = new ArrayList<>();
      for (Path file : files(path)) {
        resources.addAll(YamlDocuments.parse(file.toString(), text(file)));
      }
      return resources;
    } catch (IOException e) {
      throw new UncheckedIOException(
          "resources: " + path.toAbsolutePath() + " (expected: a readable file or folder): " + e,
          e);
    }
  }

  private static List<Path> files(Path path) throws IOException {
    if (!Files.isDirectory(path)) {
      return List.of(path);
    }
    try (Stream<Path> all = Files.walk(path)) {
      return all.filter(
              file -> file.toString().matches("(?is).*\\.ya?ml") && Files.isRegularFile(file))
          // This file needs no kind.
          .filter(file -> !String.valueOf(file.getFileName()).startsWith("kustomization."))
          .sorted()
          .toList();
    }
  }

  /** Decodes UTF-8, or UTF-16 with a byte order mark, which Windows PowerShell writes. */
  private static String text(Path file) throws IOException {
    byte[] bytes;
    try (InputStream content = Files.newInputStream(file)) {
      bytes = content.readNBytes(YamlDocuments.MOST_BYTES + 1);
    }
    if (bytes.length > YamlDocuments.MOST_BYTES) {
      throw new IllegalArgumentException(
          file + ": too large (expected: at most " + (YamlDocuments.MOST_BYTES >> 20) + " MiB)");
    }
    boolean isUtf16 =
        bytes.length > 1
            && Set.of(0xFEFF, 0xFFFE)
                .contains(Short.toUnsignedInt(ByteBuffer.wrap(bytes).getShort()));
    Charset charset = isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
    CharBuffer decoded = CharBuffer.allocate(bytes.length);
    boolean isMalformed =
        charset.newDecoder().decode(ByteBuffer.wrap(bytes), decoded, true).isError();
    String text = decoded.flip().toString();
    if (isMalformed) {
      throw new IllegalArgumentException(
          file
              + ", line "
              + YamlDocuments.lineAt(text, text.length())
              + ": a character in another encoding (expected: "
              + charset
              + ")");
    }
    return text;
  }
}
