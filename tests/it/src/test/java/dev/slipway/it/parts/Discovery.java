package dev.slipway.it.parts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Finds tests by JUnit's discovery, without running them. */
final class Discovery {
  private Discovery() {}

  /**
   * Returns the tests of all top-level classes of a module, whatever their names. Static nested
   * classes are left out: tests of extensions run them with launchers of their own.
   */
  static List<DiscoveredMethod> ofModule(Path module) throws IOException, ClassNotFoundException {
    Path sources = module.resolve("src/test/java");
    if (Files.notExists(sources)) {
      return List.of();
    }
    try (URLClassLoader loader = new URLClassLoader(classPath(module), new JUnitClassLoader());
        Stream<Path> files = Files.walk(sources)) {
      List<Class<?>> classes = new ArrayList<>();
      for (Path file : files.toList()) {
        String name = sources.relativize(file).toString().replace(File.separatorChar, '.');
        if (name.endsWith(".java") && !name.endsWith("package-info.java")) {
          classes.add(loader.loadClass(name.substring(0, name.lastIndexOf('.'))));
        }
      }
      return ofClasses(classes);
    }
  }

  static List<DiscoveredMethod> ofClasses(List<Class<?>> classes) {
    List<DiscoveredMethod> tests = new ArrayList<>();
    PostDiscoveryFilter collector =
        descriptor -> {
          if (descriptor.getSource().orElse(null) instanceof MethodSource source) {
            tests.add(DiscoveredMethod.of(descriptor, source));
          }
          return FilterResult.included("collected");
        };
    LauncherFactory.create()
        .discover(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(classes.stream().map(DiscoverySelectors::selectClass).toList())
                .filters(collector)
                // JUnit only warns of a test method that it can't run, such as a private one.
                .configurationParameter(
                    "junit.platform.discovery.issue.severity.critical", "WARNING")
                .configurationParameter("junit.platform.discovery.issue.failure.phase", "discovery")
                .build());
    return tests;
  }

  private static URL[] classPath(Path module) throws IOException {
    Path dependencies = module.resolve("target/test-class-path");
    assertThat(dependencies).as("Maven has to build %s before tests/it", module).exists();
    List<URL> urls = new ArrayList<>();
    urls.add(module.resolve("target/test-classes").toUri().toURL());
    urls.add(module.resolve("target/classes").toUri().toURL());
    for (String entry : Files.readString(dependencies).split(File.pathSeparator, -1)) {
      urls.add(Path.of(entry).toUri().toURL());
    }
    return urls.toArray(URL[]::new);
  }

  /** A parent loader that has only the classes of the JDK and of this JVM's JUnit. */
  private static final class JUnitClassLoader extends ClassLoader {
    JUnitClassLoader() {
      super(getPlatformClassLoader());
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      return name.startsWith("org.junit.") || name.startsWith("org.opentest4j.")
          ? Discovery.class.getClassLoader().loadClass(name)
          : super.findClass(name);
    }
  }
}
