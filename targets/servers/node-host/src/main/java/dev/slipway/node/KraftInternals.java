package dev.slipway.node;

import java.lang.reflect.Field;
import kafka.raft.KafkaRaftManager;
import kafka.server.KafkaRaftServer;
import kafka.server.SharedServer;

/** Accesses the parts that the broker and the controller of a KRaft node share, by reflection. */
final class KraftInternals {
  private KraftInternals() {}

  static SharedServer shared(KafkaRaftServer server) throws ReflectiveOperationException {
    Field field = KafkaRaftServer.class.getDeclaredField("sharedServer");
    field.setAccessible(true);
    return (SharedServer) field.get(server);
  }

  /**
   * Ends the node's part in the quorum at once. A leader would wait five seconds for a successor.
   */
  static void leaveQuorum(KafkaRaftServer server) throws ReflectiveOperationException {
    KafkaRaftManager<?> raft = shared(server).raftManager();
    if (raft != null) {
      raft.client().shutdown(0).exceptionally(noSuccessor -> null).join();
    }
  }
}
