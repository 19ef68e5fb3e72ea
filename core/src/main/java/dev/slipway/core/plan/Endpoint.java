package dev.slipway.core.plan;

import dev.slipway.core.internal.text.PrintableText;

/**
 * A host and a port.
 *
 * @param host a DNS name, an IPv4 or an IPv6 address without brackets
 * @param port 1 to 65535
 */
public record Endpoint(String host, int port) {
  /**
   * Parses an address in the format of {@link #toString}.
   *
   * @throws IllegalArgumentException if the text isn't a valid address
   */
  public static Endpoint parse(String address) {
    int colon = address.lastIndexOf(':');
    try {
      String host = address.substring(0, Math.max(0, colon));
      return new Endpoint(
          host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host,
          Integer.parseInt(address.substring(colon + 1)));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "address: '"
              + PrintableText.of(address)
              + "' (expected: host:port, an IPv6 address in brackets)",
          e);
    }
  }

  /** Returns {@code host:port}, with an IPv6 address in brackets. */
  @Override
  public String toString() {
    return bracketed(host) + ":" + port;
  }

  /** Returns the host in the form that it has before a port, with an IPv6 address in brackets. */
  static String bracketed(String host) {
    return host.indexOf(':') >= 0 ? "[" + host + "]" : host;
  }
}
