package dev.slipway.node;

import java.lang.reflect.Field;
import kafka.raft.KafkaRaftManager;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.server.SharedServer;
import org.apache.kafka.common.utils.Time;
import scala.Option;

/**
 * Creates a KRaft node, and accesses the parts that its broker and its controller share, by
 * reflection.
 */
final class KraftInternals {
  private KraftInternals() {}

  static KafkaRaftServer create(KafkaConfig config) throws ReflectiveOperationException {
    return KafkaRelease.isAtLeast(3, 5)
        ? new KafkaRaftServer(config, Time.SYSTEM)
        : KafkaRaftServer.class
            .getConstructor(KafkaConfig.class, Time.class, Option.class)
            .newInstance(config, Time.SYSTEM, Option.empty());
  }

  static SharedServer shared(KafkaRaftServer server) throws ReflectiveOperationException {
    return (SharedServer) field(server, "sharedServer");
  }

  static Object field(KafkaRaftServer server, String name) throws ReflectiveOperationException {
    Field field = KafkaRaftServer.class.getDeclaredField(name);
    field.setAccessible(true);
    return field.get(server);
  }

  static IllegalStateException moved(ReflectiveOperationException e) {
    return new IllegalStateException(
        "Slipway can't run this version of Kafka, whose internal API has changed ("
            + e
            + ").\n  fix: use another version of Kafka, or a later version of Slipway",
        e);
  }

  /**
   * Ends the node's part in the quorum at once. A leader would wait five seconds for a successor.
   * Kafka 3.3 does wait, since its shutdown fails after this call.
   */
  static void leaveQuorum(KafkaRaftServer server) throws ReflectiveOperationException {
    KafkaRaftManager<?> raft = KafkaRelease.isAtLeast(3, 4) ? shared(server).raftManager() : null;
    if (raft != null) {
      raft.client().shutdown(0).exceptionally(noSuccessor -> null).join();
    }
  }
}
