package dev.slipway.node.internal.warm;

import dev.slipway.node.internal.line.EventWriter;
import dev.slipway.node.internal.line.Request;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The nodes of one cluster in the warm server. */
public interface ServedCluster {
  /** The creator of clusters without nodes. */
  interface Factory {
    /** Adds a cluster, whose messages that belong to no node go to the log. */
    ServedCluster open(Path log);
  }

  /** Begins to execute a request, and responds to it later. */
  void carryOut(Request request);

  /** Sends the failures of nodes to a run from now on. */
  void reportTo(EventWriter run);

  /** Returns the contacts of all nodes; empty if a node doesn't serve. */
  Optional<Contacts> contacts();

  /** Ends all nodes. Returns false if this JVM should host no further cluster. */
  boolean end(List<String> obsoleteFolders);
}
