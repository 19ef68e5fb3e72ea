package dev.slipway.embedded;

import dev.slipway.core.model.KafkaSpec;
import dev.slipway.embedded.internal.bundle.ServerBundle;
import dev.slipway.embedded.internal.bundle.ServerCatalog;
import dev.slipway.embedded.internal.process.ClassDataArchive;
import java.nio.file.Path;
import java.util.List;

/**
 * A program that calls {@link EmbeddedTarget#prepareArchive(String)} for each Kafka server on the
 * class path, for building images of machines that run tests. Without arguments, it also creates
 * the archives of Kafka Connect and the schema registry, if they are on the class path. Run it with
 * the JDK of the tests.
 */
public final class PrepareArchive {
  private static final List<String> SERVICES =
      List.of("dev.slipway.connect.KafkaConnect", "dev.slipway.registry.SchemaRegistry");

  private PrepareArchive() {}

  /**
   * Unpacks the server jars, creates their class-data archives, and prints the path of each.
   *
   * @param args the folder for {@link EmbeddedTarget#cacheIn}, if unspecified the user's cache;
   *     then the version of Kafka, if unspecified all versions, oldest first
   */
  public static void main(String[] args) {
    EmbeddedTarget target =
        args.length == 0
            ? EmbeddedTarget.create()
            : EmbeddedTarget.create().cacheIn(Path.of(args[0]));
    List<String> versions =
        args.length < 2 ? ServerCatalog.of(List.of()).kafkaVersions() : List.of(args[1]);
    // Without a server, the attempt names the missing artifact.
    for (String version : versions.isEmpty() ? List.of(KafkaSpec.DEFAULT_VERSION) : versions) {
      System.out.println(target.prepareArchive(version));
    }
    // Services always use the user's cache.
    if (args.length == 0) {
      SERVICES.forEach(PrepareArchive::prepareService);
    }
  }

  private static void prepareService(String className) {
    try {
      Class<?> owner = Class.forName(className, false, PrepareArchive.class.getClassLoader());
      System.out.println(ClassDataArchive.of(ServerBundle.unpackBeside(owner)).make());
    } catch (ClassNotFoundException unused) {
      // The tests don't have this service.
    }
  }
}
