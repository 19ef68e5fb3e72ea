package dev.slipway.node.internal.warm;

import dev.slipway.core.internal.system.OperatingSystem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The ports of a cluster that no run reserves. Each port is bound by a socket that never listens.
 * So the kernel does not assign it to programs that request a free port, but a node may listen on
 * it. This must happen before the first node starts, since the kernel refuses it later. It works on
 * Linux only: other systems would not let the node listen.
 */
final class PortPlaceholders {
  private final List<Integer> ports = new ArrayList<>();
  private final List<SocketChannel> held = new ArrayList<>();

  private PortPlaceholders() {}

  /** Reserves so many free ports. */
  static PortPlaceholders any(int count) throws IOException {
    return of(Collections.nCopies(count, 0));
  }

  static PortPlaceholders of(List<Integer> ports) throws IOException {
    PortPlaceholders placeholders = new PortPlaceholders();
    try {
      for (int port : ports) {
        placeholders.bind(port);
      }
    } catch (IOException e) {
      placeholders.close();
      throw e;
    }
    if (!OperatingSystem.isLinux()) {
      placeholders.close();
    }
    return placeholders;
  }

  private void bind(int port) throws IOException {
    SocketChannel placeholder = SocketChannel.open(StandardProtocolFamily.INET);
    held.add(placeholder);
    placeholder.setOption(StandardSocketOptions.SO_REUSEADDR, true);
    placeholder.bind(
        new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), port));
    ports.add(((InetSocketAddress) placeholder.getLocalAddress()).getPort());
  }

  List<Integer> ports() {
    return List.copyOf(ports);
  }

  void close() {
    for (SocketChannel placeholder : held) {
      try {
        placeholder.close();
      } catch (IOException e) {
        // The system closes the socket when this JVM ends.
      }
    }
  }
}
