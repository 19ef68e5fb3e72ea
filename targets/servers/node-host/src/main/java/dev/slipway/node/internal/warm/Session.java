package dev.slipway.node.internal.warm;

import dev.slipway.node.internal.line.Request;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The commands of one connection, with the cluster of its run. One thread executes them. */
final class Session {
  private final WarmServer server;
  private final WarmClusters clusters;
  private final ServedCluster.Factory factory;
  private volatile Terms terms = new Terms("", Duration.ZERO, "");
  private volatile boolean isEnding;
  private long heapBytes;
  private Optional<WarmCluster> cluster = Optional.empty();
  private Optional<Recording> recording = Optional.empty();

  /**
   * The arguments of {@code enter}.
   *
   * @param key the same text for equal clusters
   * @param idleTimeout the time for which the server waits for the next run after this one
   * @param reusedName the name of a reused cluster; empty for other clusters
   */
  record Terms(String key, Duration idleTimeout, String reusedName) {}

  /** The start of a cluster so far. */
  private record Recording(
      Path log, String lock, Map<Path, Optional<String>> files, List<List<String>> requests) {}

  Session(WarmServer server, WarmClusters clusters, ServedCluster.Factory factory) {
    this.server = server;
    this.clusters = clusters;
    this.factory = factory;
  }

  Terms terms() {
    return terms;
  }

  boolean isEnding() {
    return isEnding;
  }

  void accept(Request request) {
    try {
      switch (request.command()) {
        case "enter" -> enter(request);
        case "take" -> take(request);
        case "admit" -> {
          heapBytes = Long.parseLong(request.argument(0));
          request.sendDone(Boolean.toString(clusters.admit(this, heapBytes)));
        }
        case "report" -> request.sendDone(server.report().toArray(String[]::new));
        case "end" -> server.end();
        default -> change(request);
      }
    } catch (IOException | RuntimeException e) {
      request.sendFailure(e);
    }
  }

  private void change(Request request) throws IOException {
    switch (request.command()) {
      case "hold" -> clusters.hold(this, Path.of(request.argument(0)), request.ids(1));
      case "open" -> open(request);
      case "remember" -> remember(request);
      case "forget" -> clusters.forget(this);
      case "reset" -> retireUnless(cluster.orElseThrow().endNodes(request.argumentsFrom(0)));
      case "leave" -> end();
      default -> {
        record(request);
        cluster.orElseThrow().nodes().carryOut(request);
        return;
      }
    }
    request.sendDone();
  }

  private void enter(Request request) {
    terms =
        new Terms(request.argument(0), Duration.parse(request.argument(1)), request.argument(2));
    request.sendDone(server.folder().toString(), text(clusters.enter(this)));
  }

  private static String text(List<Integer> ports) {
    return ports.stream().map(String::valueOf).collect(Collectors.joining(","));
  }

  private void take(Request request) {
    Optional<PreparedCluster> taken = clusters.take(this);
    List<String> fields = new ArrayList<>();
    if (taken.isPresent()) {
      Recipe recipe = taken.get().recipe();
      use(taken.get().cluster(), request);
      fields.addAll(List.of(recipe.folder().toString(), text(recipe.ports())));
      fields.addAll(recipe.summary());
    }
    request.sendDone(fields.toArray(String[]::new));
  }

  private void open(Request request) throws IOException {
    Path log = Path.of(request.argument(0));
    List<Path> owned = request.argumentsFrom(2).stream().map(Path::of).toList();
    WarmCluster opened = new WarmCluster(factory, log, owned);
    use(opened, request);
    opened.lock(request.argument(1));
    recording =
        Optional.of(new Recording(log, request.argument(1), new TreeMap<>(), new ArrayList<>()));
  }

  private void use(WarmCluster own, Request request) {
    cluster = Optional.of(own);
    own.nodes().reportTo(request.responses());
  }

  private void record(Request request) throws IOException {
    if (recording.isPresent()) {
      Recording start = recording.get();
      if (start.files().isEmpty() && request.command().equals("start")) {
        start.files().putAll(Recipe.readFiles(start.log()));
      }
      start.requests().add(request.fields());
    }
  }

  private void remember(Request request) {
    Recording start = recording.orElseThrow();
    recording = Optional.empty();
    clusters.remember(
        this,
        new Recipe(
            start.log(),
            start.files(),
            start.requests(),
            start.lock(),
            request.ids(0),
            request.argumentsFrom(1),
            heapBytes));
  }

  /** Deletes the cluster, and removes the run. */
  void end() {
    isEnding = true;
    try {
      retireUnless(cluster.map(WarmCluster::delete).orElse(true));
    } finally {
      cluster = Optional.empty();
      clusters.leave(this);
    }
  }

  private void retireUnless(boolean isIntact) {
    if (!isIntact) {
      server.retire();
    }
  }
}
