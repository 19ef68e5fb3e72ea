package dev.slipway.node;

import dev.slipway.node.internal.line.EventWriter;
import dev.slipway.node.internal.line.Request;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * The main class of a child JVM with a server beside a cluster. It ends with its parent, which
 * sends one request with the server's main class and arguments.
 */
final class ServiceHost {
  private ServiceHost() {}

  /**
   * Runs the server.
   *
   * @param args the lines with the files to delete
   */
  public static void main(String[] args) throws InterruptedException, ReflectiveOperationException {
    Signals.ignoreInterrupt();
    BlockingQueue<Request> requests = new LinkedBlockingQueue<>();
    new ParentWatch(System.in, EventWriter.to(System.out), requests).start(args);
    System.setOut(System.err);
    Request request = requests.take();
    Class.forName(request.argument(0))
        .getMethod("main", String[].class)
        .invoke(null, (Object) request.argumentsFrom(1).toArray(String[]::new));
  }
}
