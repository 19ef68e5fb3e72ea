package dev.slipway.examples;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.StringWriter;
import java.lang.reflect.InvocationTargetException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary.Failure;

/**
 * A piece of code from the documentation: imports, then statements or a class.
 *
 * @param isJavadoc whether the code may use the imports and declarations of {@link SnippetContext},
 *     and may be members of a test class. The code of a page gets nothing that it doesn't show.
 */
record Snippet(String place, String code, boolean isJavadoc) {
  private static final Pattern DECLARATION =
      Pattern.compile("(?m)^(?:public )?(?:final )?class (\\w+)");
  private static final String CLASS = "DocumentedCode";
  private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();

  /** The file manager of all snippets, which caches the content of the jars on the class path. */
  private static final StandardJavaFileManager FILES =
      COMPILER.getStandardFileManager(null, null, UTF_8);

  /** Compiles and runs the code. */
  void run(Path folder) throws Throwable {
    compile(folder);
    URL[] classPath = {folder.toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(classPath, Snippet.class.getClassLoader())) {
      loader.loadClass(CLASS).getMethod("run").invoke(null);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  /** Compiles and runs the statements, and returns the value of one of their variables. */
  Object evaluate(String variable, Path folder) throws Exception {
    String program =
        "%spublic class %s {%npublic static Object run() throws Exception {%n%sreturn %s;}}"
            .formatted(lines(true), CLASS, lines(false), variable);
    new Snippet(place, program, false).compile(folder);
    URL[] classPath = {folder.toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(classPath, Snippet.class.getClassLoader())) {
      return loader.loadClass(CLASS).getMethod("run").invoke(null);
    }
  }

  /** Checks whether the code is part of a test class. */
  boolean hasTests() {
    return code.contains("@Test");
  }

  /** Checks whether the code would connect to a Kubernetes cluster. */
  boolean callsKubernetes() {
    return code.contains("KubernetesClientBuilder") || code.contains("K3sTarget");
  }

  private boolean hasMembers() {
    return hasTests() || code.contains("@RegisterExtension") || code.contains("public class ");
  }

  /** Compiles the code as a test class and runs its tests. */
  void test(Path folder) throws IOException, ClassNotFoundException {
    compile(folder);
    URL[] classPath = {folder.toUri().toURL()};
    SummaryGeneratingListener summary = new SummaryGeneratingListener();
    try (URLClassLoader loader = new URLClassLoader(classPath, Snippet.class.getClassLoader())) {
      LauncherFactory.create()
          .execute(
              LauncherDiscoveryRequestBuilder.request()
                  .selectors(DiscoverySelectors.selectClass(loader.loadClass(className())))
                  .build(),
              summary);
    }
    for (Failure failure : summary.getSummary().getFailures()) {
      throw new AssertionError(place + " failed", failure.getException());
    }
    if (summary.getSummary().getTestsSucceededCount() == 0) {
      throw new AssertionError(place + " has no test that passed");
    }
  }

  /** Compiles the code. If that fails, the error has the messages of the compiler. */
  void compile(Path folder) throws IOException {
    Files.createDirectories(folder);
    StringWriter messages = new StringWriter();
    boolean compiled =
        COMPILER
            .getTask(
                messages,
                FILES,
                null,
                List.of(
                    "-d",
                    folder.toString(),
                    "-classpath",
                    System.getProperty("java.class.path"),
                    "-proc:none"),
                null,
                List.of(source()))
            .call();
    if (!compiled) {
      throw new AssertionError(place + " does not compile:\n" + messages + "\n" + code);
    }
  }

  private Optional<String> declaredClass() {
    return isJavadoc
        ? Optional.empty()
        : DECLARATION.matcher(code).results().map(found -> found.group(1)).findFirst();
  }

  private String className() {
    return declaredClass().orElse(CLASS);
  }

  private JavaFileObject source() {
    String text = declaredClass().isPresent() ? code : inClass();
    return new SimpleJavaFileObject(
        URI.create("string:///" + className() + ".java"), JavaFileObject.Kind.SOURCE) {
      @Override
      public CharSequence getCharContent(boolean ignoreEncodingErrors) {
        return text;
      }
    };
  }

  private String inClass() {
    String imports = lines(true) + (isJavadoc ? SnippetContext.IMPORTS : "");
    if (isJavadoc && hasMembers()) {
      return "%spublic class %s {%n%s}".formatted(imports, CLASS, lines(false));
    }
    return "%spublic class %s extends %s {%npublic static void run() throws Exception {%n%s}}"
        .formatted(
            imports,
            CLASS,
            (isJavadoc ? SnippetContext.class : Object.class).getName(),
            lines(false));
  }

  private String lines(boolean imports) {
    return new String(code.getBytes(UTF_8), UTF_8)
        .lines()
        .filter(line -> line.startsWith("import ") == imports)
        .collect(Collectors.joining("\n", "", "\n"));
  }
}
