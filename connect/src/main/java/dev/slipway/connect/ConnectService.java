package dev.slipway.connect;

import dev.slipway.core.model.CheckReturnValue;
import dev.slipway.core.target.Deployment;
import dev.slipway.embedded.internal.process.ServiceProcess;
import dev.slipway.testkit.service.ClusterService;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The options of a worker of Kafka Connect. It is an immutable value; each option returns another
 * one.
 */
public final class ConnectService implements ClusterService<KafkaConnect> {
  private static final Duration START = Duration.ofMinutes(2);
  private static final Set<String> OWN = Set.of("bootstrap.servers", "listeners", "plugin.path");

  private final List<Path> plugins;
  private final Map<String, String> settings;

  ConnectService(List<Path> plugins, Map<String, String> settings) {
    this.plugins = plugins;
    this.settings = settings;
  }

  /**
   * Adds an entry to {@code plugin.path}: a folder with a jar or a folder for each plug-in. If
   * unspecified, the worker has only Kafka's own converters, transformations and file connectors.
   *
   * @throws IllegalArgumentException if it is no folder, or has a comma in its path
   */
  @CheckReturnValue
  public ConnectService plugins(Path folder) {
    Path absolute = folder.toAbsolutePath().normalize();
    if (!Files.isDirectory(absolute) || absolute.toString().contains(",")) {
      throw new IllegalArgumentException(
          "plugins: "
              + absolute
              + " (expected: a folder with plug-ins, without a comma in its path)");
    }
    return new ConnectService(
        Stream.concat(plugins.stream(), Stream.of(absolute)).toList(), settings);
  }

  /**
   * Sets a setting of the worker. If unspecified, keys and values are converted as strings, and
   * offsets are committed each second.
   *
   * @throws IllegalArgumentException for the addresses and the path of plug-ins, which Slipway sets
   */
  @CheckReturnValue
  public ConnectService setting(String key, String value) {
    if (OWN.contains(key.strip())) {
      throw new IllegalArgumentException(
          "setting: "
              + key
              + " (expected: none of "
              + new TreeSet<>(OWN)
              + ", which Slipway sets)");
    }
    Map<String, String> all = new TreeMap<>(settings);
    all.put(key.strip(), value);
    return new ConnectService(plugins, all);
  }

  /**
   * Starts a worker that connects with {@link Deployment#clientSettings()}. It creates three topics
   * whose names begin with {@code __slipway_connect}.
   *
   * @throws dev.slipway.core.problem.NotReadyException if it doesn't serve within two minutes
   */
  @Override
  public KafkaConnect start(Supplier<Deployment> cluster) {
    ServiceProcess process =
        new ServiceProcess(
            "connect",
            KafkaConnect.class,
            port ->
                List.of(
                    "-Djava.util.logging.SimpleFormatter.format=%1$tT.%1$tL %4$s %3$s - %5$s%6$s%n"));
    try {
      Path file = process.folder().resolve("worker.properties");
      try (OutputStream out = Files.newOutputStream(file)) {
        worker(cluster.get(), process.url()).store(out, null);
      } catch (IOException e) {
        throw new UncheckedIOException(file + " can't be written", e);
      }
      process.run(
          List.of("org.apache.kafka.connect.cli.ConnectDistributed", file.toString()),
          "/health",
          START);
      return new KafkaConnect(process);
    } catch (RuntimeException e) {
      process.close();
      throw e;
    }
  }

  private Properties worker(Deployment cluster, String url) {
    String id = "__slipway_connect-" + UUID.randomUUID().toString().substring(0, 8);
    Properties worker = new Properties();
    for (String prefix : List.of("", "producer.", "consumer.", "admin.")) {
      cluster
          .clientSettings()
          .forEach((key, value) -> worker.setProperty(prefix + key, value.toString()));
    }
    for (String store : List.of("config", "offset", "status")) {
      worker.setProperty(store + ".storage.topic", id + "-" + store);
      worker.setProperty(store + ".storage.replication.factor", "-1");
    }
    worker.putAll(
        Map.of(
            "group.id",
            id,
            "listeners",
            url,
            "offset.storage.partitions",
            "1",
            "status.storage.partitions",
            "1",
            "key.converter",
            "org.apache.kafka.connect.storage.StringConverter",
            "value.converter",
            "org.apache.kafka.connect.storage.StringConverter",
            "offset.flush.interval.ms",
            "1000",
            "scheduled.rebalance.max.delay.ms",
            "0"));
    // Plug-ins of others may lack the manifests by which Kafka finds its own without a scan.
    worker.setProperty("plugin.discovery", plugins.isEmpty() ? "service_load" : "hybrid_warn");
    if (!plugins.isEmpty()) {
      worker.setProperty(
          "plugin.path", plugins.stream().map(Path::toString).collect(Collectors.joining(",")));
    }
    worker.putAll(settings);
    return worker;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ConnectService service
        && plugins.equals(service.plugins)
        && settings.equals(service.settings);
  }

  @Override
  public int hashCode() {
    return Objects.hash(plugins, settings);
  }
}
