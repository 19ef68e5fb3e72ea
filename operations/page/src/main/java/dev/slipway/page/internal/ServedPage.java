package dev.slipway.page.internal;

import com.sun.net.httpserver.HttpExchange;
import dev.slipway.core.internal.page.PageSource;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.probe.TimeLimit;
import dev.slipway.core.target.ClusterPage;
import dev.slipway.core.target.ClusterStatus;
import dev.slipway.core.target.Deployment;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The page of one cluster: its files, its events and its actions. */
final class ServedPage implements ClusterPage {
  /** The names of the files that may be served. */
  private static final Pattern FILE = Pattern.compile("[a-z]+\\.(html|css|js)");

  private final Deployment deployment;
  private final PageSource source;
  private final NodeActions nodeActions;
  private final StatusView status;
  private final EventStream events = new EventStream();
  private final Holds holds = new Holds(events);
  private final RunningActions actions;
  private final RecordText texts;
  private final LoopbackServer server;
  private @Nullable ClusterPoller poller;

  ServedPage(Deployment deployment, Supplier<ClusterStatus> status) {
    this.deployment = deployment;
    this.source = PageSource.of(status);
    this.texts = new RecordText(deployment);
    this.nodeActions = new NodeActions(deployment, source);
    this.status = new StatusView(deployment, source, nodeActions);
    this.actions = new RunningActions(events, this.status::masked);
    this.server = new LoopbackServer(this::get, this::post, this.status::masked);
  }

  private void get(String path, HttpExchange exchange) throws IOException {
    Matcher file = FILE.matcher(path.isEmpty() ? "index.html" : path);
    if (file.matches()) {
      try (InputStream content = ServedPage.class.getResourceAsStream(file.group())) {
        if (content == null) {
          throw new NoSuchElementException("no such file");
        }
        String type = file.group(1).equals("js") ? "javascript" : file.group(1);
        LoopbackServer.respond(exchange, "text/" + type, content.readAllBytes());
      }
    } else if (path.equals("events")) {
      try {
        events.serve(exchange, this::updatePoller);
      } finally {
        updatePoller();
      }
    } else {
      events.respond(
          exchange, query(path, TopicRequests.fields(exchange.getRequestURI().getRawQuery())));
    }
  }

  private Object query(String path, Map<String, String> query) {
    TopicRequests requests = new TopicRequests(this::newClients, texts);
    return switch (path) {
      case "latest" -> Map.of("records", latest().containing(TopicRequests.text(query)));
      case "records" -> requests.records(query);
      case "record" -> requests.record(query, latest());
      case "topic" -> requests.details(query);
      case "log" -> status.log(query.getOrDefault("node", ""));
      default -> throw new NoSuchElementException("no such file");
    };
  }

  private synchronized LatestRecords latest() {
    return poller == null ? new LatestRecords(texts) : poller.latest();
  }

  private PageClients newClients() {
    return new PageClients(deployment, source);
  }

  private void post(String path, HttpExchange exchange) throws IOException {
    Map<String, Object> result = Map.of();
    switch (path) {
      case "send" -> result = send(exchange.getRequestBody());
      case "verify" -> actions.start("verification", "verify", status::verify);
      case "continue" -> holds.release();
      default -> {
        String action = path.replaceFirst("/.*", "");
        String node = path.substring(path.indexOf('/') + 1);
        actions.start("node " + node, action, nodeActions.find(action, status.find(node)));
      }
    }
    events.respond(exchange, result);
  }

  private Map<String, Object> send(InputStream form) throws IOException {
    if (!nodeActions.isEnabled()) {
      throw new NoSuchElementException("Records can be sent only to the clusters of tests.");
    }
    try (PageClients clients = newClients()) {
      return new RecordSender(clients).send(form);
    }
  }

  /** Starts to read the cluster for the first browser, and stops after the last one. */
  private synchronized void updatePoller() {
    if (!events.hasBrowsers()) {
      if (poller != null) {
        poller.close();
        poller = null;
      }
    } else if (poller == null) {
      poller =
          new ClusterPoller(
              newClients(), new ListenersView(deployment), texts, status, events, this::replace);
    }
  }

  /** Starts to read with new clients. */
  private synchronized void replace(ClusterPoller outdated) {
    if (outdated.equals(poller)) {
      outdated.close();
      poller = null;
      updatePoller();
    }
  }

  @Override
  public String url() {
    return server.url();
  }

  @Override
  public void enableFaults() {
    nodeActions.enable();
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
      actions.close();
    }
  }

  @Override
  public String toString() {
    return url();
  }
}
