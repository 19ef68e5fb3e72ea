package dev.slipway.examples;

import dev.slipway.testing.Modules;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the code in the documentation and the javadoc of this repository. */
final class DocumentedCode {
  static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

  private static final Pattern JAVADOC_BLOCK =
      Pattern.compile("<pre>\\{@code\\n(.*?)\\n *\\* *}</pre>", Pattern.DOTALL);
  private static final Pattern ANY_JAVADOC_BLOCK = Pattern.compile("<pre");

  private DocumentedCode() {}

  /** Returns the README and all other pages. */
  static List<Document> documents() throws IOException {
    try (Stream<Path> top = Files.list(ROOT);
        Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
      return Stream.of(top, docs, Stream.of(ROOT.resolve("examples/README.md")))
          .flatMap(paths -> paths)
          .filter(path -> path.toString().endsWith(".md"))
          .sorted()
          .map(path -> Document.read(ROOT, path))
          .toList();
    }
  }

  static List<Document.Block> blocks() throws IOException {
    return documents().stream().flatMap(document -> document.blocks().stream()).toList();
  }

  static List<Snippet> javadoc() throws IOException {
    return sources().stream().flatMap(DocumentedCode::inJavadocOf).toList();
  }

  private static Stream<Snippet> inJavadocOf(Path file) {
    return JAVADOC_BLOCK
        .matcher(text(file))
        .results()
        .map(block ->
            new Snippet(
                ROOT.relativize(file).toString().replace(File.separatorChar, '/'),
                block.group(1).replaceAll("(?m)^ *\\* ?", ""),
                true));
  }

  /** Returns files with javadoc blocks in another form than {@link #javadoc} supports. */
  static List<Path> withOtherBlocks() throws IOException {
    return sources().stream()
        .filter(file ->
            JAVADOC_BLOCK.matcher(text(file)).results().count()
                != ANY_JAVADOC_BLOCK.matcher(text(file)).results().count())
        .toList();
  }

  private static List<Path> sources() throws IOException {
    return Modules.product().stream()
        .map(module -> module.resolve("src/main/java"))
        .filter(Files::isDirectory)
        .flatMap(DocumentedCode::files)
        .filter(path -> path.toString().endsWith(".java"))
        .sorted()
        .toList();
  }

  private static Stream<Path> files(Path folder) {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.toList().stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String text(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
