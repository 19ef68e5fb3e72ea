package dev.slipway.core.internal.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Decodes the files of users: UTF-8, or UTF-16, which Windows PowerShell writes. The text has no
 * byte order marks, with which each of several concatenated files may begin.
 */
public final class UserText {
  public static final int MAX_BYTES = 32 << 20;

  private static final int CHUNK = 8192;
  private static final Pattern LINE_BREAK = Pattern.compile("\\r\\n?|\\n");

  /** The replacement of malformed bytes. No text has this character. */
  private static final char MALFORMED = '\uFFFF';

  private UserText() {}

  /** Thrown for a byte that the encoding of its file doesn't allow. */
  public static final class EncodingException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private EncodingException(String name, int line, Charset charset) {
      super(
          name
              + ", line "
              + line
              + ": The file has a character in another encoding.\n  fix: save the file as "
              + (charset.equals(StandardCharsets.UTF_8) ? "UTF-8" : "UTF-16"));
    }
  }

  /**
   * Returns the text of a file.
   *
   * @throws IllegalArgumentException if the file is too large, or has another encoding
   */
  public static CharSequence read(Path file) throws IOException {
    long size = Files.size(file);
    requireSize(file.toString(), size);
    try (InputStream content = Files.newInputStream(file)) {
      return decode(file.toString(), content, (int) size);
    }
  }

  /** Returns the text of a properties file, whose own standard is ISO 8859-1. */
  public static String ofProperties(String name, InputStream content) throws IOException {
    byte[] bytes = content.readNBytes(MAX_BYTES + 1);
    requireSize(name, bytes.length);
    try {
      return decode(name, new ByteArrayInputStream(bytes), bytes.length).toString();
    } catch (EncodingException older) {
      return new String(bytes, StandardCharsets.ISO_8859_1);
    }
  }

  /** Returns the number of the line that has a character, from 1. */
  public static int lineAt(CharSequence text, int index) {
    return 1 + (int) LINE_BREAK.matcher(text).region(0, index).results().count();
  }

  private static CharSequence decode(String name, InputStream bytes, int size) throws IOException {
    PushbackInputStream content = new PushbackInputStream(bytes, 2);
    Charset charset = charset(content);
    Reader reader =
        new InputStreamReader(
            content,
            charset
                .newDecoder()
                .onMalformedInput(CodingErrorAction.REPLACE)
                .replaceWith(String.valueOf(MALFORMED)));
    StringBuilder text = new StringBuilder(size);
    char[] chunk = new char[CHUNK];
    for (int count = reader.read(chunk); count >= 0; count = reader.read(chunk)) {
      for (int i = 0; i < count; i++) {
        if (chunk[i] == MALFORMED) {
          throw new EncodingException(name, lineAt(text, text.length()), charset);
        }
        if (chunk[i] != '\uFEFF' || (!text.isEmpty() && text.charAt(text.length() - 1) != '\n')) {
          text.append(chunk[i]);
        }
      }
      // A pipe has no size.
      requireSize(name, text.length());
    }
    return text;
  }

  /** Recognizes UTF-16 by its byte order mark, or by the zero in a Latin character. */
  private static Charset charset(PushbackInputStream content) throws IOException {
    byte[] start = content.readNBytes(2);
    content.unread(start);
    if (start.length < 2) {
      return StandardCharsets.UTF_8;
    }
    int first = Byte.toUnsignedInt(start[0]);
    int second = Byte.toUnsignedInt(start[1]);
    if ((first == 0xFE && second == 0xFF) || (first == 0 && second != 0)) {
      return StandardCharsets.UTF_16BE;
    }
    return (first == 0xFF && second == 0xFE) || (first != 0 && second == 0)
        ? StandardCharsets.UTF_16LE
        : StandardCharsets.UTF_8;
  }

  private static void requireSize(String name, long size) {
    if (size > MAX_BYTES) {
      throw new IllegalArgumentException(
          name
              + ": too large (expected: at most "
              + (MAX_BYTES >> 20)
              + " MiB)\n  fix: check that this is the right file, and remove what Slipway need not read");
    }
  }
}
