package dev.slipway.registry;

import dev.slipway.core.target.Deployment;
import dev.slipway.embedded.internal.process.ServiceProcess;
import dev.slipway.testkit.service.ClusterService;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apiguardian.api.API;

/**
 * Apicurio Registry in a child JVM. It keeps its schemas in memory, and needs no credentials. It is
 * safe for use by several threads.
 */
public final class SchemaRegistry implements ClusterService.Server {
  private static final String API = "/apis/ccompat/v6";
  private static final Duration START = Duration.ofMinutes(2);

  private final ServiceProcess process;
  private final AvroDecoder decoder;

  private SchemaRegistry(ServiceProcess process) {
    this.process = process;
    this.decoder =
        new AvroDecoder(
            id ->
                Optional.of(process.request("GET", API + "/schemas/ids/" + id, ""))
                    .filter(response -> response.status() == HttpURLConnection.HTTP_OK)
                    .map(ServiceProcess.Response::body));
  }

  /** Returns the service that starts a registry beside the cluster of a test. */
  public static ClusterService<SchemaRegistry> service() {
    return new Service();
  }

  /**
   * Starts a registry, which needs no cluster.
   *
   * @throws dev.slipway.core.problem.NotReadyException if it doesn't serve within two minutes
   */
  public static SchemaRegistry start() {
    ServiceProcess process =
        new ServiceProcess(
            "schema-registry",
            SchemaRegistry.class,
            port ->
                List.of(
                    "-Dquarkus.http.host=127.0.0.1",
                    "-Dquarkus.http.port=" + port,
                    "-Djava.util.logging.manager=org.jboss.logmanager.LogManager"));
    try {
      process.run(List.of("io.quarkus.runner.GeneratedMain"), API + "/subjects", START);
      return new SchemaRegistry(process);
    } catch (RuntimeException e) {
      process.close();
      throw e;
    }
  }

  /** Returns the address of the API that Confluent's clients use. */
  public String url() {
    return process.url() + API;
  }

  /** Returns the log file of the registry. */
  public Path log() {
    return process.log();
  }

  /** Returns {@link #url()} as {@code schema.registry.url}. */
  @Override
  public Map<String, String> clientSettings() {
    return Map.of("schema.registry.url", url());
  }

  /** Returns an Avro value in Confluent's wire format as JSON. */
  @Override
  public Optional<String> decode(byte[] bytes) {
    return decoder.decode(bytes);
  }

  /** Ends the registry at once, and deletes its files. */
  @Override
  public void close() {
    process.close();
  }

  private record Service() implements ClusterService<SchemaRegistry> {
    @Override
    public SchemaRegistry start(Supplier<Deployment> cluster) {
      return SchemaRegistry.start();
    }
  }
}
