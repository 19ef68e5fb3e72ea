package dev.slipway.core.internal.protocol;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerSecurity;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A short session with one ZooKeeper server, without watches and reconnects. Each method throws an
 * {@link IOException} if the server refuses a request or doesn't respond in time.
 */
public final class ZooKeeperClient implements Closeable {
  private static final Duration RESPONSE = Duration.ofSeconds(30);
  private static final int MAX_RESPONSE_BYTES = 1 << 26;
  private static final int PASSWORD_BYTES = 16;

  /**
   * The number of requests that are sent before their responses are read. They fit into the buffers
   * of a socket.
   */
  private static final int BATCH = 100;

  private static final int CREATE = 1;
  private static final int DELETE = 2;
  private static final int GET_DATA = 4;
  private static final int SET_DATA = 5;
  private static final int GET_CHILDREN = 8;
  private static final int SYNC = 9;
  private static final int CLOSE = -11;
  private static final int NO_NODE = -101;
  private static final int ANY_VERSION = -1;
  private static final int ALL_PERMISSIONS = 31;

  private final Socket socket;
  private final String chroot;
  private final DataInputStream in;
  private final DataOutputStream out;

  private ZooKeeperClient(Socket socket, String chroot) throws IOException {
    this.socket = socket;
    this.chroot = chroot;
    this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    this.out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
  }

  /**
   * Opens a session that sees all changes so far. All paths are below the chroot, which may be
   * empty.
   */
  public static ZooKeeperClient open(Endpoint server, ListenerSecurity security, String chroot)
      throws IOException {
    Socket socket = KafkaProtocolClient.connect(server, RESPONSE);
    try {
      ZooKeeperClient client =
          new ZooKeeperClient(
              security.encrypts() ? TlsSockets.over(socket, server.host(), security) : socket,
              chroot);
      client.send(connect -> {
        connect.writeInt(0); // protocol version
        connect.writeLong(0); // last transaction
        connect.writeInt(Deadline.toMillis(RESPONSE));
        connect.writeLong(0); // session id
        writeText(connect, "\0".repeat(PASSWORD_BYTES));
        connect.writeBoolean(false); // read-only
      });
      client.receive();
      client.request(SYNC, List.of("/cluster"), (path, request) -> {});
      return client;
    } catch (IOException | RuntimeException e) {
      socket.close();
      throw e;
    }
  }

  /**
   * Returns the data of these znodes and of all below them, by path. Missing znodes are left out.
   */
  public SortedMap<String, String> readTrees(List<String> roots) throws IOException {
    SortedMap<String, String> znodes = new TreeMap<>();
    Arguments noWatch = (path, request) -> request.writeBoolean(false);
    for (List<String> level = roots; !level.isEmpty(); ) {
      request(GET_DATA, level, noWatch)
          .forEach((path, response) -> znodes.put(path, readText(response)));
      List<String> children = new ArrayList<>();
      // A znode that is created between the two requests is left out with its children.
      request(
              GET_CHILDREN,
              level.stream().filter(path -> znodes.containsKey(path)).toList(),
              noWatch)
          .forEach((path, response) -> {
            for (int left = response.getInt(); left > 0; left--) {
              children.add(path + "/" + readText(response));
            }
          });
      level = children;
    }
    return znodes;
  }

  /**
   * Creates persistent znodes that every client may change. The parent of each has to exist or be
   * among them.
   */
  public void create(SortedMap<String, String> znodes) throws IOException {
    int created =
        request(
                CREATE,
                List.copyOf(znodes.keySet()),
                (path, request) -> {
                  String data = znodes.getOrDefault(path, "");
                  if (data.isEmpty()) {
                    // Kafka can't parse empty data, but accepts null.
                    request.writeInt(-1);
                  } else {
                    writeText(request, data);
                  }
                  request.writeInt(1); // ACLs
                  request.writeInt(ALL_PERMISSIONS);
                  writeText(request, "world");
                  writeText(request, "anyone");
                  request.writeInt(0); // persistent
                })
            .size();
    KafkaProtocolClient.require(
        created, znodes.size(), "number of znodes that ZooKeeper has created");
  }

  /** Replaces the data of an existing znode. */
  public void set(String znode, String data) throws IOException {
    int changed =
        request(
                SET_DATA,
                List.of(znode),
                (path, request) -> {
                  writeText(request, data);
                  request.writeInt(ANY_VERSION);
                })
            .size();
    KafkaProtocolClient.require(changed, 1, "number of znodes named " + znode);
  }

  /** Deletes a znode without children, if it exists. */
  public void delete(String znode) throws IOException {
    request(DELETE, List.of(znode), (path, request) -> request.writeInt(ANY_VERSION));
  }

  /** Returns the names of the children of a znode; none if it doesn't exist. */
  public List<String> children(String znode) throws IOException {
    List<String> children = new ArrayList<>();
    for (ByteBuffer response :
        request(GET_CHILDREN, List.of(znode), (path, request) -> request.writeBoolean(false))
            .values()) {
      for (int left = response.getInt(); left > 0; left--) {
        children.add(readText(response));
      }
    }
    return children;
  }

  /** Sends a request for each path, and returns the responses for those that exist. */
  private Map<String, ByteBuffer> request(int operation, List<String> paths, Arguments arguments)
      throws IOException {
    Map<String, ByteBuffer> responses = new LinkedHashMap<>();
    for (int first = 0; first < paths.size(); first += BATCH) {
      List<String> batch = paths.subList(first, Math.min(paths.size(), first + BATCH));
      for (String path : batch) {
        send(request -> {
          request.writeInt(1); // request id; responses come in order
          request.writeInt(operation);
          writeText(request, chroot + path);
          arguments.write(path, request);
        });
      }
      for (String path : batch) {
        ByteBuffer response = receive().position(Integer.BYTES + Long.BYTES);
        int error = response.getInt();
        if (error != NO_NODE) {
          KafkaProtocolClient.require(error, 0, "ZooKeeper's error code for " + chroot + path);
          responses.put(path, response);
        }
      }
    }
    return responses;
  }

  private void send(KafkaProtocolClient.Body body) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    body.write(new DataOutputStream(bytes));
    out.writeInt(bytes.size());
    bytes.writeTo(out);
  }

  private ByteBuffer receive() throws IOException {
    out.flush();
    int size = in.readInt();
    if (size < 2 * Integer.BYTES + Long.BYTES || size > MAX_RESPONSE_BYTES) {
      throw new IOException(
          "the server does not use ZooKeeper's protocol, or uses another security protocol: its response announces "
              + size
              + " bytes");
    }
    byte[] response = new byte[size];
    in.readFully(response);
    return ByteBuffer.wrap(response);
  }

  private static void writeText(DataOutputStream request, String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    request.writeInt(bytes.length);
    request.write(bytes);
  }

  private static String readText(ByteBuffer response) {
    byte[] bytes = new byte[Math.max(0, response.getInt())];
    response.get(bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }

  @Override
  public void close() throws IOException {
    try (socket) {
      send(request -> {
        request.writeInt(1);
        request.writeInt(CLOSE);
      });
      out.flush();
    }
  }

  /** Writes the part of a request that follows the path. */
  private interface Arguments {
    void write(String path, DataOutputStream request) throws IOException;
  }
}
