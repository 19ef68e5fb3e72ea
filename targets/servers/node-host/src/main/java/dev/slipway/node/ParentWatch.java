package dev.slipway.node;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.node.internal.line.EventWriter;
import dev.slipway.node.internal.line.Line;
import dev.slipway.node.internal.line.Request;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;

/**
 * Reads commands of the parent, and ends this JVM at the end of the input. Only the parent has the
 * other end of the pipe, so the end of the input means that the parent has ended, for whatever
 * reason.
 *
 * <p>Commands for the end of this JVM (owned files, the parent's exit) are executed on the reading
 * thread. All other commands are queued, so that they can't delay the detection of the end.
 */
final class ParentWatch {

  private static final Duration CHECK_INTERVAL = Duration.ofMillis(2);

  private final InputStream in;
  private final OwnedFiles owned = new OwnedFiles();
  private final EventWriter events;
  private final BlockingQueue<Request> requests;

  /**
   * Creates the reader without starting it.
   *
   * @param events the writer of responses to the parent
   */
  ParentWatch(InputStream in, EventWriter events, BlockingQueue<Request> requests) {
    this.in = in;
    this.events = events;
    this.requests = requests;
  }

  void start(String... linesBefore) {
    for (String line : linesBefore) {
      take(Line.fields(line));
    }
    Thread thread = new Thread(this::watch, "parent-watch");
    thread.setDaemon(true);
    thread.start();
  }

  private void watch() {
    try (BufferedReader lines =
        new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        take(Line.fields(line));
      }
    } catch (IOException brokenPipe) {
      // A broken pipe is handled in the same way as the end of the input.
    } finally {
      // This is in a finally block: whatever fails here, a child without a connection to its parent
      // must end.
      end(() -> {});
    }
  }

  /**
   * Ends this JVM when the exiting parent has deleted a file. A shell kills it, since HotSpot would
   * wait 300 ms for the threads of the servers, and the parent as long for this JVM.
   */
  private void endWithout(Path file) {
    try {
      Process killer =
          new ProcessBuilder("/bin/sh", "-c", "read end; kill -9 " + ProcessHandle.current().pid())
              .start();
      if (Deadline.never().until(CHECK_INTERVAL, () -> Files.notExists(file))) {
        end(killer.getOutputStream());
      }
    } catch (IOException noShell) {
      // This JVM ends after its parent.
    }
  }

  private synchronized void end(Closeable last) {
    try (last) {
      owned.deleteAtExit();
    } catch (IOException e) {
      // This JVM ends by itself.
    } finally {
      Runtime.getRuntime().halt(0);
    }
  }

  private void take(List<String> command) {
    switch (command.get(0)) {
      case "own", "own-empty" -> owned.add(command);
      case "in" ->
          requests.add(new Request(command.subList(2, command.size()), events.in(command.get(1))));
      case "end-without" ->
          new Thread(() -> endWithout(Path.of(command.get(1))), "parent-exit").start();
      default -> requests.add(new Request(command, events));
    }
  }
}
