package dev.slipway.node.internal.warm;

/**
 * The contacts that nodes have had since their start.
 *
 * @param connections the accepted connections, less those that the nodes have opened. For a whole
 *     cluster, these are the connections of others. ZooKeeper counts only open connections
 * @param transactions the id of ZooKeeper's last transaction, which each session and each write
 *     raises
 */
public record Contacts(long connections, long transactions) {
  public Contacts plus(Contacts more) {
    return new Contacts(connections + more.connections, transactions + more.transactions);
  }
}
