package dev.slipway.kubernetes.internal.forward.stream;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The program of a pod in tests: a server whose behaviour depends on the first byte of a
 * connection. It has to be a single class file.
 */
public final class PodProgram {
  static final int PORT = 7000;
  static final int RESPONSE_SIZE = 100_000;

  private static final AtomicInteger OPEN_CONNECTIONS = new AtomicInteger();
  private static final AtomicLong WRITTEN_BYTES = new AtomicLong();

  private PodProgram() {}

  /** Accepts connections until the process is killed. */
  public static void main(String[] args) throws IOException {
    try (ServerSocket server = new ServerSocket(PORT, 200)) {
      while (true) {
        Socket socket = server.accept();
        new Thread(() -> serve(socket)).start();
      }
    }
  }

  private static void serve(Socket socket) {
    OPEN_CONNECTIONS.incrementAndGet();
    try (socket) {
      InputStream in = socket.getInputStream();
      OutputStream out = socket.getOutputStream();
      switch (in.read()) {
        case 'e' -> in.transferTo(out); // echo
        case 'a' -> out.write(new byte[RESPONSE_SIZE]); // respond and close
        case 'o' -> out.write((OPEN_CONNECTIONS.get() + "\n").getBytes(US_ASCII));
        case 'b' -> out.write((WRITTEN_BYTES.get() + "\n").getBytes(US_ASCII));
        case 'w' -> {
          byte[] bytes = new byte[10_000];
          while (true) {
            out.write(bytes);
            WRITTEN_BYTES.addAndGet(bytes.length);
          }
        }
        case 's' -> Thread.sleep(600_000); // neither reads nor writes
        default -> {}
      }
    } catch (IOException | InterruptedException e) {
      System.out.println(e);
    } finally {
      OPEN_CONNECTIONS.decrementAndGet();
    }
  }
}
