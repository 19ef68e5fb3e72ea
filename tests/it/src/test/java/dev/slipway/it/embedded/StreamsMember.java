package dev.slipway.it.embedded;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * A member of a group of Kafka Streams (KIP-1071). The clients on the class path are those of Kafka
 * 3.9, which don't support such groups, so this class encodes the request {@code
 * StreamsGroupHeartbeat} itself.
 */
final class StreamsMember {
  private static final int STREAMS_GROUP_HEARTBEAT = 88;
  private static final int NOT_COORDINATOR = 16;
  private static final int NULL = 0;
  private static final int EMPTY = 1;
  private static final int NO_TAGS = 0;
  private static final int JOIN = 0;
  private static final int LEAVE = -1;

  private final String bootstrap;
  private final String group;
  private final String member = UUID.randomUUID().toString();

  private StreamsMember(String bootstrap, String group) {
    this.bootstrap = bootstrap;
    this.group = group;
  }

  /**
   * Joins a group with a topology that reads one topic, and leaves it.
   *
   * @return the error code of the broker; 0 for none
   */
  static int joinAndLeave(String bootstrap, String group, String topic) throws IOException {
    StreamsMember member = new StreamsMember(bootstrap, group);
    int error = member.heartbeat(JOIN, topic);
    return error == 0 ? member.heartbeat(LEAVE, topic) : error;
  }

  private int heartbeat(int epoch, String topic) throws IOException {
    int error = NOT_COORDINATOR;
    for (String server : bootstrap.split(",", -1)) {
      int colon = server.lastIndexOf(':');
      try (Socket socket =
          new Socket(server.substring(0, colon), Integer.parseInt(server.substring(colon + 1)))) {
        byte[] request = request(epoch, topic);
        DataOutputStream out = new DataOutputStream(socket.getOutputStream());
        out.writeInt(request.length);
        out.write(request);
        error = errorCode(new DataInputStream(socket.getInputStream()));
      }
      if (error != NOT_COORDINATOR) {
        return error;
      }
    }
    return error;
  }

  private static int errorCode(DataInputStream response) throws IOException {
    response.readInt(); // Length.
    response.readInt(); // Correlation id.
    response.readByte(); // Tags of the header.
    response.readInt(); // Throttle time.
    return response.readShort();
  }

  private byte[] request(int epoch, String topic) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeShort(STREAMS_GROUP_HEARTBEAT);
    out.writeShort(0); // Version.
    out.writeInt(1); // Correlation id.
    out.writeShort(-1); // No client id.
    out.writeByte(NO_TAGS);

    write(out, group);
    write(out, member);
    out.writeInt(epoch);
    out.writeInt(0); // Epoch of endpoints.
    out.writeByte(NULL); // Instance id.
    out.writeByte(NULL); // Rack.
    boolean joins = epoch == JOIN;
    out.writeInt(joins ? 60_000 : -1); // Rebalance timeout.
    if (joins) {
      writeTopology(out, topic);
    } else {
      out.writeByte(-1);
    }
    int tasks = joins ? EMPTY : NULL;
    out.writeByte(tasks); // Active.
    out.writeByte(tasks); // Standby.
    out.writeByte(tasks); // Warm-up.
    if (joins) {
      write(out, "process-" + member);
    } else {
      out.writeByte(NULL);
    }
    out.writeByte(-1); // User endpoint.
    out.writeByte(tasks); // Client tags.
    out.writeByte(NULL); // Task offsets.
    out.writeByte(NULL); // Task end offsets.
    out.writeBoolean(false); // Shutdown of the application.
    out.writeByte(NO_TAGS);
    return bytes.toByteArray();
  }

  private static void writeTopology(DataOutputStream out, String topic) throws IOException {
    out.writeByte(1); // The topology is present.
    out.writeInt(0); // Epoch.
    out.writeByte(1 + 1); // One subtopology.
    write(out, "0");
    out.writeByte(1 + 1); // One source topic.
    write(out, topic);
    out.writeByte(EMPTY); // Regular expressions of source topics.
    out.writeByte(EMPTY); // Changelog topics.
    out.writeByte(EMPTY); // Repartition sinks.
    out.writeByte(EMPTY); // Repartition sources.
    out.writeByte(EMPTY); // Copartition groups.
    out.writeByte(NO_TAGS); // Tags of the subtopology.
    out.writeByte(NO_TAGS); // Tags of the topology.
  }

  /** Writes a compact string of less than 127 bytes. */
  private static void write(DataOutputStream out, String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    out.writeByte(bytes.length + 1);
    out.write(bytes);
  }
}
