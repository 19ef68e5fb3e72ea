package dev.slipway.admin.internal.request;

import dev.slipway.core.internal.loading.ContextLoader;
import dev.slipway.core.problem.OldLibraryException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.security.CodeSource;
import java.util.Properties;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.DescribeTopicsResult;

/** The user's version of kafka-clients on the class path. */
public final class ClientLibrary {
  /** The oldest supported version of kafka-clients, the first that describes topics by name. */
  public static final String MIN_VERSION = "3.1.0";

  private ClientLibrary() {}

  /**
   * Creates a client while this thread's context class loader can load Kafka's classes.
   *
   * @throws OldLibraryException if kafka-clients are older than {@link #MIN_VERSION}
   */
  public static <T> T create(Supplier<T> client) {
    require();
    return ContextLoader.seeing(DescribeTopicsResult.class, client);
  }

  /** Checks the version of kafka-clients, to prevent a linkage error in a later operation. */
  public static void require() {
    requireRecent(DescribeTopicsResult.class, ClientLibrary::version);
  }

  /** Reads the version from the jar. Kafka's class for this is in another package from 4.4 on. */
  public static String version() {
    Properties properties = new Properties();
    try (InputStream file =
        DescribeTopicsResult.class.getResourceAsStream("/kafka/kafka-version.properties")) {
      if (file != null) {
        properties.load(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("the version of kafka-clients can't be read", e);
    }
    return properties.getProperty("version", "unknown");
  }

  /**
   * Checks for a method instead of the version, because some distributions have their own version
   * numbers.
   */
  static void requireRecent(Class<?> result, Supplier<String> version) {
    try {
      result.getMethod("allTopicNames");
    } catch (NoSuchMethodException e) {
      throw new OldLibraryException(
          "org.apache.kafka:kafka-clients",
          version.get(),
          MIN_VERSION,
          place(result),
          "use a later version of the library, which may differ from the version of the brokers");
    }
  }

  private static String place(Class<?> type) {
    CodeSource source = type.getProtectionDomain().getCodeSource();
    return source == null ? "an unknown location" : String.valueOf(source.getLocation());
  }
}
