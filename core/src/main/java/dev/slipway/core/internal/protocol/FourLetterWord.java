package dev.slipway.core.internal.protocol;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.Endpoint;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.regex.Pattern;

/**
 * Sends a four-letter word, a command for monitoring, to a ZooKeeper server.
 *
 * @see <a href="https://zookeeper.apache.org/doc/r3.9.4/zookeeperAdmin.html#sc_4lw">ZooKeeper: the
 *     four letter words</a>
 */
public final class FourLetterWord {
  private static final Pattern NEVER = Pattern.compile("(?!)");
  private static final Pattern STATUS_IS_COMPLETE =
      Pattern.compile("\\nNode count: \\d+\\n|not currently serving requests\\n");

  private FourLetterWord() {}

  /**
   * Requests the status with {@code srvr}, like {@code zkServer.sh status}. Returns when the
   * response has the role and the number of znodes: a forwarded connection may be closed long after
   * the response.
   *
   * @param server the address of the server's client port
   * @param timeout the time limit for connecting, and for each read
   * @throws IOException if there is no response in time
   */
  public static ServerStatus status(Endpoint server, Duration timeout) throws IOException {
    return new ServerStatus(request("srvr", server, timeout, STATUS_IS_COMPLETE));
  }

  /**
   * Opens a connection, sends a command and reads the whole response.
   *
   * @param word the command, such as {@code srvr}; the server must allow it
   * @param server the address of the server's client port
   * @param timeout the time limit for connecting, and for each read
   * @throws IOException if there is no response in time
   */
  public static String ask(String word, Endpoint server, Duration timeout) throws IOException {
    return request(word, server, timeout, NEVER);
  }

  private static String request(String word, Endpoint server, Duration timeout, Pattern complete)
      throws IOException {
    int millis = Deadline.toMillis(timeout);
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(server.host(), server.port()), millis);
      socket.setSoTimeout(millis);
      socket.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
      socket.getOutputStream().flush();
      ByteArrayOutputStream answer = new ByteArrayOutputStream();
      byte[] part = new byte[4096];
      int read = 0;
      while (read >= 0 && !complete.matcher(answer.toString(StandardCharsets.UTF_8)).find()) {
        read = socket.getInputStream().read(part);
        answer.write(part, 0, Math.max(0, read));
      }
      return answer.toString(StandardCharsets.UTF_8);
    }
  }
}
