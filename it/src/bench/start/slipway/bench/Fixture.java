package bench;

import static dev.slipway.dsl.Slipway.cluster;

import dev.slipway.dsl.Sentence;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;

/** Starts three brokers of Slipway, and three ZooKeeper servers unless it uses KRaft. */
final class Fixture {
  private Fixture() {}

  /**
   * Starts the cluster.
   *
   * @param args the cache folder and any of the options {@code process-per-node}, {@code
   *     without-archive}, {@code reused}, {@code secured}, {@code page}, {@code kraft} and {@code
   *     kafka-4.3}
   */
  public static void main(String[] args) {
    List<String> options = List.of(args);
    Start.run(
        () -> {
          EmbeddedTarget target = EmbeddedTarget.create().cacheIn(Path.of(args[0]));
          if (options.contains("process-per-node")) {
            target = target.oneProcessPerNode();
          }
          if (options.contains("without-archive")) {
            target = target.withoutArchive();
          }
          if (options.contains("reused")) {
            target = target.reused();
          }
          boolean four = options.contains("kafka-4.3");
          Sentence nodes =
              (four || options.contains("kraft") ? cluster().kraft() : cluster().zookeeper(3))
                  .kafka(brokers -> brokers.brokers(3).version(four ? "4.3.1" : "3.9.2"));
          EmbeddedDeployment kafka =
              (options.contains("secured")
                      ? nodes.secured(
                          security ->
                              security.user(
                                  "app",
                                  user -> user.produce("first").consume("first").group("first")))
                      : nodes)
                  .deployTo(target);
          if (options.contains("page")) {
            readEvents(URI.create(kafka.page().url()));
          }
          if (System.getProperty("bench.phases") != null) {
            System.err.println(kafka.phases());
          }
          return new Start.Cluster() {
            @Override
            public String bootstrap() {
              return kafka.bootstrapServers();
            }

            @Override
            public Map<String, Object> clientSettings() {
              return options.contains("secured")
                  ? kafka.clientSettings("app")
                  : kafka.clientSettings();
            }

            @Override
            public void close() {
              kafka.close();
            }
          };
        });
  }

  /** Reads the events of the page, as a browser does. */
  private static void readEvents(URI page) throws IOException {
    Socket socket = new Socket(page.getHost(), page.getPort());
    socket
        .getOutputStream()
        .write(
            ("GET "
                    + page.getPath()
                    + "events HTTP/1.0\r\nHost: "
                    + page.getAuthority()
                    + "\r\n\r\n")
                .getBytes(StandardCharsets.UTF_8));
    new Thread(
            new FutureTask<>(
                () -> socket.getInputStream().transferTo(OutputStream.nullOutputStream())))
        .start();
  }
}
