package dev.slipway.it.settings;

import dev.slipway.testing.NestedJars;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;

/** The jars of Kafka 4.3 from its bundle, in a separate class loader beside those of Kafka 3.9. */
public final class NewerKafka implements AutoCloseable {
  private static final NestedJars JARS = new NestedJars("4.3.1");

  private final URLClassLoader loader;

  private NewerKafka(URLClassLoader loader) {
    this.loader = loader;
  }

  /**
   * Unpacks the jars.
   *
   * @param folder an empty folder
   */
  public static NewerKafka in(Path folder) throws IOException {
    List<URL> urls = new ArrayList<>();
    for (String name : JARS.names()) {
      Path jar = folder.resolve(name);
      try (InputStream nested = JARS.open(name)) {
        Files.copy(nested, jar);
      }
      urls.add(jar.toUri().toURL());
    }
    for (Class<?> type : List.of(KafkaTables.class, ClassReader.class, ClassNode.class)) {
      urls.add(type.getProtectionDomain().getCodeSource().getLocation());
    }
    return new NewerKafka(
        new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()));
  }

  /** Returns a table of Kafka's settings. */
  String table(String name) {
    return call(KafkaTables.class.getName(), name).toString();
  }

  /**
   * Parses a configuration like a starting node.
   *
   * @throws IllegalArgumentException if the configuration is invalid
   */
  public void read(Properties settings) {
    call("kafka.server.KafkaConfig", "fromProps", settings);
  }

  private Object call(String type, String name, Object... arguments) {
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(loader);
    try {
      Class<?>[] types = new Class<?>[arguments.length];
      for (int i = 0; i < types.length; i++) {
        types[i] = arguments[i].getClass();
      }
      Method method = loader.loadClass(type).getDeclaredMethod(name, types);
      method.setAccessible(true);
      return method.invoke(null, arguments);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(
          type + "." + name + ": " + Objects.requireNonNullElse(e.getCause(), e), e);
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }

  @Override
  public void close() {
    try {
      loader.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
