package dev.slipway.page;

import com.sun.net.httpserver.HttpExchange;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.probe.TimeLimit;
import dev.slipway.core.target.ClusterPage;
import dev.slipway.core.target.ClusterStatus;
import dev.slipway.core.target.Deployment;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The page of one cluster: its files, its events and its actions. */
final class ServedPage implements ClusterPage {
  private static final Map<String, String> FILES =
      Map.of("index.html", "text/html", "page.css", "text/css", "page.js", "text/javascript");

  private final Deployment deployment;
  private final StatusView status;
  private final EventStream events = new EventStream();
  private final Holds holds = new Holds(events);
  private final RecordText texts;
  private final LoopbackServer server;
  private @Nullable ClusterPoller poller;

  ServedPage(Deployment deployment, Supplier<ClusterStatus> status) {
    this.deployment = deployment;
    this.texts = new RecordText(deployment);
    this.status = new StatusView(deployment, status);
    this.server = new LoopbackServer(this::get, this::post, this.status::masked);
  }

  private void get(String path, HttpExchange exchange) throws IOException {
    String file = path.isEmpty() ? "index.html" : path;
    String type = FILES.get(file);
    if (type != null) {
      try (InputStream content = ServedPage.class.getResourceAsStream(file)) {
        LoopbackServer.respond(exchange, type, content.readAllBytes());
      }
    } else if (path.equals("events")) {
      try {
        events.serve(exchange, this::updatePoller);
      } finally {
        updatePoller();
      }
    } else if (path.startsWith("log/")) {
      LoopbackServer.respond(
          exchange,
          "text/plain",
          status.log(path.substring("log/".length())).getBytes(StandardCharsets.UTF_8));
    } else {
      events.respond(
          exchange, query(path, TopicRequests.fields(exchange.getRequestURI().getRawQuery())));
    }
  }

  private Object query(String path, Map<String, String> query) {
    TopicRequests requests = new TopicRequests(deployment, texts);
    return switch (path) {
      case "latest" -> Map.of("records", latest().containing(TopicRequests.text(query)));
      case "records" -> requests.records(query);
      case "record" -> requests.record(query, latest());
      case "topic" -> requests.details(query);
      default -> throw new NoSuchElementException("no such file");
    };
  }

  private synchronized LatestRecords latest() {
    return poller == null ? new LatestRecords(texts) : poller.latest();
  }

  private void post(String path, HttpExchange exchange) throws IOException {
    switch (path) {
      case "verify" -> status.verify();
      case "send" -> {
        if (!status.allowsChanges()) {
          throw new NoSuchElementException("Records can be sent only to the clusters of tests.");
        }
        new TopicRequests(deployment, texts).send(exchange.getRequestBody());
      }
      case "continue" -> holds.release();
      default -> status.act(path.replaceFirst("/.*", ""), path.substring(path.indexOf('/') + 1));
    }
    LoopbackServer.respond(exchange, "text/plain", new byte[0]);
  }

  /** Starts to read the cluster for the first browser, and stops after the last one. */
  private synchronized void updatePoller() {
    if (!events.hasBrowsers()) {
      if (poller != null) {
        poller.close();
        poller = null;
      }
    } else if (poller == null) {
      poller = new ClusterPoller(deployment, texts, status, events);
    }
  }

  @Override
  public String url() {
    return server.url();
  }

  @Override
  public void enableFaults() {
    status.enableFaults();
  }

  @Override
  public boolean awaitBrowser(TimeLimit limit) {
    return events.await(events::hasBrowsers, Deadline.exact(limit.left()));
  }

  @Override
  public void hold(String message) {
    holds.hold(message);
  }

  @Override
  public boolean isClosed() {
    return events.isClosed();
  }

  @Override
  public synchronized void close() {
    if (!isClosed()) {
      events.close();
      updatePoller();
      server.close();
    }
  }

  @Override
  public String toString() {
    return url();
  }
}
