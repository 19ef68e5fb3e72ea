package dev.slipway.connect;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.slipway.core.probe.TimeLimit;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.embedded.internal.process.ServiceProcess;
import dev.slipway.testkit.service.ClusterService;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A distributed worker of Kafka Connect in a child JVM. It is safe for use by several threads.
 *
 * <pre>{@code
 * try (KafkaConnect connect = KafkaConnect.service().start(() -> deployment)) {
 *   connect.run("source", Map.of("connector.class", "FileStreamSource", "file", "in.txt", "topic", "lines"));
 * }
 * }</pre>
 */
public final class KafkaConnect implements ClusterService.Server {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final Duration INTERVAL = Duration.ofMillis(50);

  private final ServiceProcess process;
  private final ObjectMapper json = new ObjectMapper();

  KafkaConnect(ServiceProcess process) {
    this.process = process;
  }

  /** Returns the options of a worker with defaults. */
  public static ConnectService service() {
    return new ConnectService(List.of(), Map.of());
  }

  /** Returns the address of the REST API. */
  public String url() {
    return process.url();
  }

  /** Returns the log file of the worker. */
  public Path log() {
    return process.log();
  }

  /**
   * Creates a connector or replaces its settings, and waits like {@link #awaitRunning}.
   *
   * @param settings the settings, whose values are converted to texts
   * @throws IllegalArgumentException if the worker refuses them
   */
  public void run(String connector, Map<String, ?> settings) {
    ObjectNode body = json.createObjectNode();
    settings.forEach((key, value) -> body.put(key, String.valueOf(value)));
    change("PUT", connector, "/config", body.toString());
    awaitRunning(connector);
  }

  /**
   * Waits until a connector has tasks, and all of them run. A task can still fail later, so call it
   * again after a test has sent its records.
   *
   * @throws dev.slipway.core.problem.NotReadyException if the connector or a task has failed, with
   *     its error, or if they don't run within a minute
   */
  public void awaitRunning(String connector) {
    TimeLimit limit = TimeLimit.in(LIMIT);
    while (true) {
      JsonNode status = parsed(process.request("GET", path(connector) + "/status", "").body());
      List<JsonNode> parts = new ArrayList<>(List.of(status.path("connector")));
      status.path("tasks").forEach(parts::add);
      for (JsonNode part : parts) {
        if (part.path("state").asText().equals("FAILED")) {
          throw new NotReadyException(
              "Connector '"
                  + connector
                  + "'"
                  + (part.has("id") ? ", task " + part.path("id") : "")
                  + " has failed: "
                  + part.path("trace").asText(),
              List.of());
        }
      }
      if (parts.size() > 1
          && parts.stream().allMatch(part -> part.path("state").asText().equals("RUNNING"))) {
        return;
      }
      if (!limit.sleep(INTERVAL)) {
        throw process.failure(
            "connector '"
                + connector
                + "' doesn't run within "
                + LIMIT.toSeconds()
                + " s: "
                + status);
      }
    }
  }

  /**
   * Deletes a connector. Its offsets stay.
   *
   * @throws IllegalArgumentException if there is none with this name
   */
  public void delete(String connector) {
    change("DELETE", connector, "", "");
  }

  private void change(String method, String connector, String resource, String body) {
    TimeLimit limit = TimeLimit.in(LIMIT);
    ServiceProcess.Response response;
    do {
      response = process.request(method, path(connector) + resource, body);
      // The worker refuses changes during a rebalance.
    } while (response.status() == HttpURLConnection.HTTP_CONFLICT && limit.sleep(INTERVAL));
    if (response.status() >= HttpURLConnection.HTTP_BAD_REQUEST) {
      throw new IllegalArgumentException(
          "Connector '"
              + connector
              + "': "
              + parsed(response.body()).path("message").asText(response.body()));
    }
  }

  private static String path(String connector) {
    return "/connectors/"
        + URLEncoder.encode(connector, StandardCharsets.UTF_8).replace("+", "%20");
  }

  private JsonNode parsed(String body) {
    try {
      return json.readTree(body);
    } catch (JsonProcessingException e) {
      return json.createObjectNode().put("message", body);
    }
  }

  /** Ends the worker at once, and deletes its files. */
  @Override
  public void close() {
    process.close();
  }
}
