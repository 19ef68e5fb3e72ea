package dev.slipway.page.internal;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.slipway.core.internal.thread.DaemonThreads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;

/**
 * An HTTP server on the loopback address. Any website can send requests there, so each needs the
 * token and the server's own host and origin.
 */
final class LoopbackServer implements AutoCloseable {
  private static final String HOST = "127.0.0.1";
  private static final int TOKEN_BYTES = 16;

  private final Map<String, Handler> handlers;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(DaemonThreads.factory("slipway-page"));
  private final HttpServer server;
  private final String prefix;
  private final int port;
  private final UnaryOperator<String> mask;

  /**
   * Handles a request for a path below the token. It throws a {@link NoSuchElementException} for an
   * unknown one.
   */
  interface Handler {
    void handle(String path, HttpExchange exchange) throws IOException;
  }

  LoopbackServer(Handler get, Handler post, UnaryOperator<String> mask) {
    this.mask = mask;
    byte[] token = new byte[TOKEN_BYTES];
    new SecureRandom().nextBytes(token);
    prefix = "/" + HexFormat.of().formatHex(token) + "/";
    handlers = Map.of("GET", get, "POST", post);
    server = DaemonThreads.call(LoopbackServer::bind);
    port = server.getAddress().getPort();
    server.createContext("/", this::handle);
    server.setExecutor(threads);
    // The server's own thread is a daemon only if the starting one is.
    CompletableFuture.runAsync(server::start, threads).join();
  }

  @SuppressWarnings("AddressSelection") // The link has this address.
  private static HttpServer bind() {
    try {
      return HttpServer.create(new InetSocketAddress(HOST, 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(
          "The cluster's page can't start, since no port of " + HOST + " can be opened", e);
    }
  }

  String url() {
    return "http://" + HOST + ":" + port + prefix;
  }

  private void handle(HttpExchange exchange) throws IOException {
    Headers headers = exchange.getResponseHeaders();
    headers.set(
        "Content-Security-Policy",
        "default-src 'self'; img-src data:; frame-ancestors 'none'; require-trusted-types-for 'script'");
    headers.set("X-Content-Type-Options", "nosniff");
    headers.set("Referrer-Policy", "same-origin");
    headers.set("Cache-Control", "no-store");
    String path = exchange.getRequestURI().getRawPath();
    Handler handler = handlers.get(exchange.getRequestMethod());
    try {
      if (!isPermitted(path, exchange.getRequestHeaders())) {
        fail(
            exchange,
            HttpURLConnection.HTTP_FORBIDDEN,
            "Use the whole link that was printed, with its host and its last slash.");
      } else if (handler == null) {
        fail(exchange, HttpURLConnection.HTTP_BAD_METHOD, "Use GET or POST.");
      } else {
        handler.handle(path.substring(prefix.length()), exchange);
      }
    } catch (RuntimeException e) {

      fail(
          exchange,
          e instanceof NoSuchElementException
              ? HttpURLConnection.HTTP_NOT_FOUND
              : HttpURLConnection.HTTP_CONFLICT,
          mask.apply(String.valueOf(e.getMessage())));
    } finally {
      exchange.close();
    }
  }

  private boolean isPermitted(String path, Headers request) {
    String host = String.valueOf(request.getFirst("Host")).toLowerCase(Locale.ROOT);
    String origin = request.getFirst("Origin");
    return MessageDigest.isEqual(
            prefix.getBytes(StandardCharsets.UTF_8),
            Arrays.copyOf(path.getBytes(StandardCharsets.UTF_8), prefix.length()))
        && (host.equals(HOST + ":" + port) || host.equals("localhost:" + port))
        && (origin == null || origin.equals("http://" + host));
  }

  static void respond(HttpExchange exchange, String type, byte[] body) throws IOException {
    send(exchange, HttpURLConnection.HTTP_OK, type, body);
  }

  private static void fail(HttpExchange exchange, int status, String reason) throws IOException {
    send(exchange, status, "text/plain", reason.getBytes(StandardCharsets.UTF_8));
  }

  /** Sends a response. After an empty body, the caller may write more. */
  private static void send(HttpExchange exchange, int status, String type, byte[] body)
      throws IOException {
    exchange.getResponseHeaders().set("Content-Type", type + "; charset=utf-8");
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
