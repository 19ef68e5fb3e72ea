package dev.slipway.dsl;

import com.sun.source.util.JavacTask;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.exposure.NodePortPerBroker;
import dev.slipway.mesh.istio.Istio;
import dev.slipway.mesh.osm.OpenServiceMesh;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.NullMarked;

/** Compiles an expression as users would write it, with the class path of the test. */
final class Snippet {
  private static final String FRAME =
      """
      import static dev.slipway.dsl.Slipway.*;
      import static dev.slipway.exposure.Exposures.nodePortPerBroker;
      import static dev.slipway.mesh.istio.Istio.istio;
      import static dev.slipway.mesh.osm.OpenServiceMesh.OSM;

      class Snippet {
        Object result = %s;
      }
      """;

  private Snippet() {}

  /** Returns the messages of the compiler, each on one line and without package names. */
  static List<String> errors(String expression) {
    JavaCompiler compiler =
        Objects.requireNonNull(ToolProvider.getSystemJavaCompiler(), "a JDK is needed");
    DiagnosticCollector<JavaFileObject> found = new DiagnosticCollector<>();
    try (StandardJavaFileManager files =
        compiler.getStandardFileManager(found, Locale.ROOT, null)) {
      List<String> options = List.of("-proc:none", "-classpath", classPath());
      JavacTask task =
          (JavacTask)
              compiler.getTask(null, files, found, options, null, List.of(new Source(expression)));
      // Parses and analyzes the expression without writing a class.
      Iterable<? extends Element> analyzed = task.analyze();
      Objects.requireNonNull(analyzed, "nothing analyzed");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return found.getDiagnostics().stream()
        .filter(diagnostic -> diagnostic.getKind() == Diagnostic.Kind.ERROR)
        .map(diagnostic -> diagnostic.getMessage(Locale.ROOT))
        .map(message -> message.replaceAll("\\s+", " ").replaceAll("(?:[a-z]+\\.)+(?=[A-Z])", ""))
        .toList();
  }

  /** Returns only the necessary jars, since a compiler reads all that it gets. */
  private static String classPath() {
    return Stream.of(
            Slipway.class,
            NodePortPerBroker.class,
            Istio.class,
            OpenServiceMesh.class,
            ClusterSpec.class,
            NullMarked.class)
        .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
        .map(place -> Path.of(URI.create(place.toString())).toString())
        .collect(Collectors.joining(File.pathSeparator));
  }

  private static final class Source extends SimpleJavaFileObject {
    private final String text;

    private Source(String expression) {
      super(URI.create("string:///Snippet.java"), Kind.SOURCE);
      this.text = FRAME.formatted(expression);
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
      return text;
    }
  }
}
