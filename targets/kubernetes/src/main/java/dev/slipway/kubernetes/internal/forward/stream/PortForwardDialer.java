package dev.slipway.kubernetes.internal.forward.stream;

import dev.slipway.core.internal.text.Quantities;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.fabric8.kubernetes.client.http.WebSocketHandshakeException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Opens streams to ports of pods through the API server, as {@code kubectl port-forward} does. Each
 * stream is a WebSocket on the HTTP connections of the Kubernetes client. This needs the permission
 * to {@code get} {@code pods/portforward}, and in current versions of Kubernetes also to {@code
 * create} it.
 *
 * <p>If no process listens at the port, the stream is opened all the same, and then ends. The
 * writing direction can't be closed alone: the pod detects the end only when the whole stream is
 * closed.
 */
public final class PortForwardDialer implements Dialer {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

  private final HttpClient http;
  private final String pods;
  private final ForwardingErrors errors;
  private volatile Tunnels tunnels = Tunnels.UNKNOWN;

  private PortForwardDialer(HttpClient http, String pods, ForwardingErrors errors) {
    this.http = http;
    this.pods = pods;
    this.errors = errors;
  }

  /**
   * Creates a dialer for the pods of one namespace.
   *
   * @param client the client, which this class does not close; closing it ends all streams
   */
  public static PortForwardDialer of(KubernetesClient client, String namespace) {
    return of(client, namespace, new ForwardingErrors());
  }

  /** Creates a dialer that records why ports can't be reached. */
  public static PortForwardDialer of(
      KubernetesClient client, String namespace, ForwardingErrors errors) {
    String master = client.getMasterUrl().toString();
    return new PortForwardDialer(
        client.getHttpClient(),
        (master.endsWith("/") ? master : master + "/")
            + "api/v1/namespaces/"
            + namespace
            + "/pods/",
        errors);
  }

  @Override
  public ByteStream open(String node, int port) throws IOException {
    try {
      return negotiate(node, port);
    } catch (IOException e) {
      if (!(e instanceof InterruptedIOException)) {
        errors.add(PortForwardStream.name(node, port), e);
      }
      throw e;
    }
  }

  private ByteStream negotiate(String node, int port) throws IOException {
    if (tunnels != Tunnels.REFUSED) {
      try {
        ByteStream stream = open(node, port, SpdyTunnel.NAME, new SpdyTunnel(port));
        tunnels = Tunnels.TAKEN;
        return stream;
      } catch (InvalidRequestException e) {
        // The JDK's client rejects the slash in the name of this subprotocol, as RFC 6455 demands.
        tunnels = Tunnels.REFUSED;
      } catch (RefusedException e) {
        // An API server without this subprotocol responds as if a permission were missing.
        if (tunnels == Tunnels.TAKEN || e.code == 401 || e.code == 404) {
          throw e;
        }
      }
    }
    ByteStream stream = open(node, port, ChannelSubprotocol.NAME, new ChannelSubprotocol());
    tunnels = Tunnels.REFUSED;
    return stream;
  }

  /** Opens a stream with one subprotocol, without trying another one. */
  ByteStream open(String node, int port, String name, Subprotocol subprotocol) throws IOException {
    PortForwardStream stream = new PortForwardStream(node, port, subprotocol, errors);
    CompletableFuture<WebSocket> opening;
    try {
      opening =
          http.newWebSocketBuilder()
              .uri(URI.create(pods + node + "/portforward?ports=" + port))
              .subprotocol(name)
              .connectTimeout(CONNECT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
              .buildAsync(stream);
    } catch (RuntimeException e) {
      throw failure(stream, e);
    }
    try {
      stream.attach(opening.get(CONNECT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
      return stream;
    } catch (ExecutionException e) {
      throw failure(stream, Objects.requireNonNullElse(e.getCause(), e));
    } catch (TimeoutException e) {
      abandon(opening);
      throw new IOException(
          stream
              + ": no response from the API server within "
              + Quantities.duration(CONNECT_TIMEOUT),
          e);
    } catch (InterruptedException e) {
      abandon(opening);
      Thread.currentThread().interrupt();
      InterruptedIOException interrupted = new InterruptedIOException(stream + ": interrupted");
      interrupted.initCause(e);
      throw interrupted;
    }
  }

  private static IOException failure(PortForwardStream stream, Throwable cause) {
    if (cause instanceof WebSocketHandshakeException refused) {
      return new RefusedException(stream, refused.getResponse().code(), cause);
    }
    String message = stream + ": " + cause;
    return cause instanceof IllegalArgumentException
        ? new InvalidRequestException(message, cause)
        : new IOException(message, cause);
  }

  private static void abandon(CompletableFuture<WebSocket> opening) {
    var unused = opening.thenAccept(late -> late.sendClose(PortForwardStream.NORMAL, ""));
  }

  /**
   * The possible results of testing whether the HTTP client and the API server support {@link
   * SpdyTunnel}.
   */
  private enum Tunnels {
    UNKNOWN,
    TAKEN,
    REFUSED
  }

  /** An exception for a response in which the API server refuses to open the stream. */
  private static final class RefusedException extends IOException {
    private final int code;

    RefusedException(PortForwardStream stream, int code, Throwable cause) {
      super(stream + ": " + reason(code), cause);
      this.code = code;
    }

    private static String reason(int code) {
      return switch (code) {
        case 401 -> "the API server does not accept the credentials (401)";
        case 403 -> "no permission to get or create pods/portforward (403)";
        case 404 -> "no such pod (404)";
        default -> "the API server returned " + code;
      };
    }
  }

  /** An exception for a request that the HTTP client refuses to send. */
  private static final class InvalidRequestException extends IOException {
    InvalidRequestException(String message, Throwable cause) {
      super(message, cause);
    }
  }
}
