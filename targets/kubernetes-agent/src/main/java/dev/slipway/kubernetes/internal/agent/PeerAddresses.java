package dev.slipway.kubernetes.internal.agent;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The addresses of the other nodes, from the files of the brokers. */
final class PeerAddresses {

  static final String SUFFIX = ".properties";
  private static final int CONNECTION_MILLIS = 1_000;
  private static final int ZOOKEEPER_PORT = 2181;

  /** The addresses of the other brokers' inter-broker listeners, by id. */
  final Map<Integer, String> brokers = new HashMap<>();

  /** The addresses of the ZooKeeper servers. */
  final List<String> servers;

  /** The addresses of the controllers. Some may lead to this node. */
  final List<String> controllers;

  /** Reads the files in the folder of this broker's file. */
  PeerAddresses(CatchUpAgent agent, Path file) throws IOException {
    String listener = agent.setting("inter.broker.listener.name") + "://";
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(file.resolveSibling("."), "*" + SUFFIX)) {
      for (Path other : files) {
        if (!other.endsWith(file.getFileName())) {
          Map<String, String> settings = CatchUpAgent.read(other);
          for (String entry : settings.getOrDefault("advertised.listeners", "").split(",", -1)) {
            if (entry.startsWith(listener)) {
              brokers.put(CatchUpAgent.id(settings), entry.substring(listener.length()));
            }
          }
        }
      }
    }
    // A chroot follows the servers.
    servers = addresses(agent.setting("zookeeper.connect").split("/", -1)[0]);
    controllers =
        addresses(
            agent.setting("controller.quorum.bootstrap.servers")
                + ","
                + agent.setting("controller.quorum.voters"));
  }

  /** Returns the entries of a list, without the id that precedes a voter. */
  private static List<String> addresses(String list) {
    return Stream.of(list.split(",", -1))
        .map(entry -> entry.substring(entry.indexOf('@') + 1).strip())
        .filter(entry -> !entry.isEmpty())
        .collect(Collectors.toList());
  }

  /** Looks up an address. Only those of ZooKeeper may lack their port. */
  static InetSocketAddress resolve(String address) {
    int colon = address.lastIndexOf(':');
    return colon <= address.lastIndexOf(']')
        ? new InetSocketAddress(address, ZOOKEEPER_PORT)
        : new InetSocketAddress(
            address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
  }

  static Socket connect(String address) throws IOException {
    Socket socket = new Socket();
    try {
      socket.connect(resolve(address), CONNECTION_MILLIS);
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /** Checks whether an address accepts a connection. */
  static boolean isOpen(String address) {
    try (Socket socket = connect(address)) {
      return socket.isConnected();
    } catch (IOException down) {
      return false;
    }
  }
}
