package dev.slipway.embedded.internal.process;

import dev.slipway.core.internal.configuration.RunSettings;
import dev.slipway.core.internal.thread.DaemonThreads;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.embedded.internal.bundle.ServerBundle;
import dev.slipway.embedded.internal.folder.ClusterDirectory;
import dev.slipway.embedded.internal.folder.UserTempFolder;
import dev.slipway.embedded.internal.port.PortReservations;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * A child JVM with a server that has a REST API on the loopback address. It ends when it is closed,
 * or with this JVM. Its class-data archive has only classes of the server's own jars, and none of
 * plug-ins.
 */
public final class ServiceProcess implements AutoCloseable {
  private static final Duration INTERVAL = Duration.ofMillis(25);
  private static final Duration RESPONSE_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(1);
  private static final String HEAP = "512m";
  private static final String OUT_OF_MEMORY = "Terminating due to java.lang.OutOfMemoryError";

  private final String name;
  private final ClassDataArchiveMode archiveMode = ClassDataArchiveMode.of(RunSettings.ofProcess());
  private final PortReservations ports = PortReservations.open();
  private final int port = ports.any();
  private final ClusterDirectory folder;
  private final ClassDataArchive archive;
  private final ChildLaunch launch;
  private final Process process;
  private volatile boolean closed;

  /**
   * Launches the JVM, which then waits for {@link #run}.
   *
   * @param owner the class beside which the descriptor of the server's jars is
   * @param options returns the JVM options for the reserved port
   */
  public ServiceProcess(String name, Class<?> owner, IntFunction<List<String>> options) {
    this.name = name;
    ClusterDirectory created = null;
    try {
      ServerBundle bundle = ServerBundle.unpackBeside(owner);
      created = ClusterDirectory.temporary(name);
      created.letNativeLibrariesLoad(
          List.of(UserTempFolder.ofThisUser(), bundle.tempFolderBeside()));
      folder = created;
      archive = ClassDataArchive.of(bundle);
      List<String> jvmOptions = new ArrayList<>(options.apply(port));
      if (archiveMode.uses()) {
        jvmOptions.addAll(archive.jvmOptions());
      }
      launch = new ChildLaunch(name, bundle, folder, HEAP, jvmOptions, failure -> {});
      process = launch.start();
    } catch (IOException | RuntimeException e) {
      ports.close();
      if (created != null) {
        created.close();
      }
      throw new NotReadyException(
          FailureCode.TARGET_UNAVAILABLE,
          "The JVM of " + name + " could not be launched: " + e.getMessage(),
          List.of(),
          e);
    }
  }

  /** Returns the address of the server, without a path. */
  public String url() {
    return "http://127.0.0.1:" + port;
  }

  public Path folder() {
    return folder.path();
  }

  public Path log() {
    return launch.hostLog();
  }

  /** Returns the jars of the server. */
  public List<Path> classPath() {
    return launch.bundle().classPath();
  }

  /**
   * Starts the server, and returns when a path responds with the status 200.
   *
   * @param command the main class and its arguments
   * @throws NotReadyException if the server ends, or doesn't respond in time
   */
  public void run(List<String> command, String healthPath, Duration time) {
    Deadline limit = Deadline.adaptive(time);
    try {
      ProtocolLine.send(
          process, Stream.concat(Stream.of("run", "1"), command.stream()).toArray(String[]::new));
    } catch (IOException e) {
      throw failure("has ended");
    }
    boolean inTime = limit.until(INTERVAL, () -> !process.isAlive() || responds(healthPath, limit));
    checkAlive();
    if (!inTime) {
      throw failure("does not respond within " + time.toSeconds() + " s" + limit.extension());
    }
    // The archive is created after the start, since it would slow the start down.
    if (archiveMode.makes()) {
      archive.makeInBackground();
    }
  }

  /**
   * Checks that the JVM runs.
   *
   * @throws NotReadyException with the reason if it has ended
   */
  public void checkAlive() {
    if (process.isAlive()) {
      return;
    }
    if (closed) {
      throw failure("is closed");
    }
    throw failure(
        lastLogLines().stream().anyMatch(line -> line.contains(OUT_OF_MEMORY))
            ? "has run out of memory (-Xmx" + HEAP + "), and has ended"
            : "has ended with exit code " + process.exitValue());
  }

  public boolean isClosed() {
    return closed;
  }

  public List<String> lastLogLines() {
    return LogTail.of(log());
  }

  private boolean responds(String path, Deadline limit) {
    try {
      return request("GET", path, "", limit.left()).status() == HttpURLConnection.HTTP_OK;
    } catch (IOException starting) {
      return false;
    }
  }

  /**
   * Sends a request.
   *
   * @param json the body; empty for none
   * @throws NotReadyException if there is no response
   */
  public Response request(String method, String path, String json) {
    try {
      return request(method, path, json, RESPONSE_TIMEOUT);
    } catch (IOException e) {
      // The connections of a JVM close before its end is known.
      Deadline.adaptive(EXIT_TIMEOUT).until(INTERVAL, () -> !process.isAlive());
      checkAlive();
      throw failure("does not respond: " + e);
    }
  }

  private Response request(String method, String path, String json, Duration limit)
      throws IOException {
    HttpURLConnection connection =
        (HttpURLConnection) URI.create(url() + path).toURL().openConnection(Proxy.NO_PROXY);
    try {
      connection.setRequestMethod(method);
      connection.setReadTimeout(Deadline.toMillis(limit));
      connection.setRequestProperty("Accept", "application/json");
      if (!json.isEmpty()) {
        connection.setDoOutput(true);
        connection.setRequestProperty("Content-Type", "application/json");
        connection.getOutputStream().write(json.getBytes(StandardCharsets.UTF_8));
      }
      int status = connection.getResponseCode();
      InputStream body =
          status < HttpURLConnection.HTTP_BAD_REQUEST
              ? connection.getInputStream()
              : connection.getErrorStream();
      return new Response(
          status, body == null ? "" : new String(body.readAllBytes(), StandardCharsets.UTF_8));
    } finally {
      connection.disconnect();
    }
  }

  /** Returns an exception with the last lines of the log. */
  public NotReadyException failure(String reason) {
    return new NotReadyException(
        FailureCode.NODES_NOT_READY,
        name + " has failed",
        List.of(new NotReadyException.NodeFailure(name, reason, log().toString(), lastLogLines())));
  }

  @Override
  public void close() {
    closed = true;
    DaemonThreads.call(() -> process.destroyForcibly().onExit().join());
    folder.close();
    ports.close();
  }

  /** The status and the body of a response. */
  public record Response(int status, String body) {
    public boolean isSuccess() {
      return status < HttpURLConnection.HTTP_BAD_REQUEST;
    }
  }
}
