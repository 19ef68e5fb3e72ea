package dev.slipway.core.internal.text;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** Converts texts to gzip in Base64, the form of binary data in ConfigMaps and Secrets. */
public final class CompressedText {
  private CompressedText() {}

  /** Compresses a text. */
  public static String encode(String text) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream compressed = new GZIPOutputStream(bytes)) {
      compressed.write(text.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException("a text can't be compressed", e);
    }
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }

  /**
   * Returns the text of a result of {@link #encode}.
   *
   * @throws IOException if it is damaged
   */
  public static String decode(String encoded) throws IOException {
    try (InputStream text =
        new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(encoded)))) {
      return new String(text.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
