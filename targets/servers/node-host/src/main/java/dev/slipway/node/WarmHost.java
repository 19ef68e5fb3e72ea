package dev.slipway.node;

import dev.slipway.node.internal.line.Line;
import dev.slipway.node.internal.warm.WarmServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** The main class of the warm server. */
final class WarmHost {
  private WarmHost() {}

  /**
   * Serves runs until the server is no longer needed.
   *
   * @param args lines {@code own} and {@code own-empty} with the server's files, and last a line
   *     with the socket, the folder, the id of the build's process or nothing, and the files to
   *     lock
   */
  public static void main(String[] args) throws IOException {
    Signals.ignoreInterrupt();
    OwnedFiles owned = new OwnedFiles();
    Stream.of(args).limit(args.length - 1L).map(Line::fields).forEach(owned::add);
    List<String> terms = Line.fields(args[args.length - 1]);
    HostJvm jvm = HostJvm.setUp();
    new WarmServer(
            new WarmServer.Terms(
                Path.of(terms.get(0)),
                Path.of(terms.get(1)),
                terms.get(2).isEmpty()
                    ? OptionalLong.empty()
                    : OptionalLong.of(Long.parseLong(terms.get(2))),
                terms.stream().skip(3).map(Path::of).toList()),
            log -> new ClusterThreads(jvm, log),
            waiting -> {
              waiting.forEach(owned::add);
              owned.deleteAtExit();
            })
        .run();
  }
}
