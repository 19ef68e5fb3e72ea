package dev.slipway.node;

import dev.slipway.core.internal.protocol.FourLetterWord;
import dev.slipway.core.internal.protocol.ServerStatus;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.node.internal.warm.Contacts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;
import javax.security.sasl.SaslException;
import org.apache.zookeeper.server.DatadirCleanupManager;
import org.apache.zookeeper.server.ServerConfig;
import org.apache.zookeeper.server.ZooKeeperServerMain;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import org.apache.zookeeper.util.ServiceUtils;
import org.jspecify.annotations.Nullable;

/**
 * A ZooKeeper server: a member of an ensemble, or a standalone server, depending on its
 * configuration.
 */
final class ZooKeeperServer implements HostedServer {

  /**
   * The system property that allows a server without data to vote. A setting of the same name in
   * the configuration file has precedence.
   */
  private static final String VOTES_WITHOUT_DATA = "zookeeper.db.autocreate";

  private static final Pattern CONTACTS =
      Pattern.compile("(?s)Connections: (\\d+).*Zxid: 0x(\\p{XDigit}+)");

  private final Path config;
  private volatile int clientPort;
  private volatile @Nullable AutoCloseable running;

  /**
   * Creates a server without starting it.
   *
   * @param exit called when a server tries to end the JVM
   */
  ZooKeeperServer(Path config, IntConsumer exit) {
    this.config = config;
    ServiceUtils.setSystemExitProcedure(exit::accept);
  }

  @Override
  public void run(Runnable started) throws Exception {
    System.getProperties().putIfAbsent(VOTES_WITHOUT_DATA, "false");
    QuorumPeerConfig parsed = new QuorumPeerConfig();
    parsed.parse(config.toString());
    clientPort =
        Optional.ofNullable(parsed.getClientPortAddress())
            .map(InetSocketAddress::getPort)
            .orElse(0);
    DatadirCleanupManager cleanup =
        new DatadirCleanupManager(
            parsed.getDataDir(),
            parsed.getDataLogDir(),
            parsed.getSnapRetainCount(),
            parsed.getPurgeInterval());
    cleanup.start();
    try {
      run(parsed, started);
    } finally {
      cleanup.shutdown();
      endSenders();
    }
  }

  /**
   * Ends the threads by which this server has sent to its followers. A leader that shuts down can
   * lose the packet that ends one (3.9.6, LearnerHandler.shutdown), which then keeps the server in
   * the heap.
   */
  private static void endSenders() {
    Thread[] threads = new Thread[2 * Thread.activeCount()];
    int count = Thread.enumerate(threads);
    for (int i = 0; i < count; i++) {
      if (threads[i].getName().startsWith("Sender-")) {
        threads[i].interrupt();
      }
    }
  }

  private void run(QuorumPeerConfig parsed, Runnable started) throws Exception {
    if (parsed.isDistributed()) {
      Member member = new Member(started);
      running = member;
      member.run(parsed);
    } else {
      ServerConfig standalone = new ServerConfig();
      standalone.readFrom(parsed);
      Standalone server = new Standalone(started);
      running = server;
      server.runFromConfig(standalone);
    }
  }

  /** {@inheritDoc} The connection of this request is not counted. */
  @Override
  public Optional<Contacts> contacts() {
    try {
      ServerStatus status =
          FourLetterWord.status(new Endpoint("127.0.0.1", clientPort), Duration.ofSeconds(5));
      return CONTACTS
          .matcher(status.answer())
          .results()
          .findFirst()
          .map(found ->
              new Contacts(
                  Long.parseLong(found.group(1)) - 1,
                  HexFormat.fromHexDigitsToLong(found.group(2))));
    } catch (IOException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  @Override
  public void stop() throws Exception {
    AutoCloseable server = running;
    if (server != null) {
      server.close();
    }
  }

  /** A member of an ensemble, which calls back when it has started, and can be shut down. */
  private static final class Member extends QuorumPeerMain implements AutoCloseable {

    private final Runnable started;
    private volatile @Nullable QuorumPeer peer;

    Member(Runnable started) {
      this.started = started;
    }

    void run(QuorumPeerConfig parsed) throws Exception {
      try {
        runFromConfig(parsed);
      } catch (Exception | Error e) {
        // The client port is bound before the peer starts, and a peer that fails leaves it bound.
        close();
        throw e;
      }
    }

    @Override
    protected QuorumPeer getQuorumPeer() throws SaslException {
      QuorumPeer created =
          new QuorumPeer() {
            @Override
            public synchronized void start() {
              super.start();
              started.run();
            }
          };
      peer = created;
      return created;
    }

    @Override
    public void close() {
      QuorumPeer created = peer;
      if (created != null) {
        created.shutdown();
      }
    }
  }

  private static final class Standalone extends ZooKeeperServerMain implements AutoCloseable {

    private final Runnable started;

    Standalone(Runnable started) {
      this.started = started;
    }

    @Override
    protected void serverStarted() {
      started.run();
    }

    @Override
    public void close() {
      shutdown();
    }
  }
}
