package dev.slipway.kubernetes.internal.call.session;

import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.WaitLimit;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.utils.URLUtils;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The first request of an operation. Later requests are repeated for minutes, since an API server
 * can restart. One that has never responded more likely has a wrong address.
 */
public final class ApiServerContact {
  private static final WaitLimit LIMIT = WaitLimit.adaptive(Duration.ofSeconds(7));

  /** The statuses with which a proxy reports that it can't reach the server. */
  private static final Set<Integer> OF_PROXY = Set.of(502, 504);

  private static final Pattern VERSION = Pattern.compile("\"gitVersion\":\\s*\"([^\"]+)\"");

  private ApiServerContact() {}

  /**
   * Waits for a response of the API server, whatever its status.
   *
   * @throws ApplyException if there is none within seven seconds
   */
  public static void require(KubernetesClient client) {
    require(client, LIMIT);
  }

  /**
   * Returns the time of the API server; empty if its response has none.
   *
   * @throws ApplyException if there is no response within seven seconds
   */
  public static Optional<Instant> serverTime(KubernetesClient client) {
    return require(client, LIMIT).time();
  }

  /** Waits for a response, and repeats a failed request only within the limit of the operation. */
  static FirstResponse require(KubernetesClient client, WaitLimit ofOperation) {
    Deadline deadline = LIMIT.start();
    boolean isShorter = ofOperation.duration().compareTo(LIMIT.duration()) < 0;
    return require(client, deadline, isShorter ? ofOperation.start() : deadline);
  }

  static FirstResponse require(KubernetesClient client, Deadline deadline, Deadline retries) {
    // The retries of the client would hide the cause for 20 s. The copy shares its connections.
    HttpClient http =
        client
            .getHttpClient()
            .newBuilder()
            .tag(
                new RequestConfigBuilder(client.getConfiguration().getRequestConfig())
                    .withRequestRetryBackoffLimit(0)
                    .build())
            .build();
    String address = client.getMasterUrl().toString();
    try {
      return retries.retryRequest(
          () -> request(http, address, deadline), cause -> !isUntrusted(cause));
    } catch (ExecutionException e) {
      if (Thread.currentThread().isInterrupted()) {
        throw new NotReadyException(
            FailureCode.INTERRUPTED, "the wait for the API server was interrupted", List.of(), e);
      }
      throw failure(address, PrintableText.of(ApiServerError.rootCause(e).toString()), e);
    } catch (TimeoutException e) {
      throw failure(
          address,
          "no response within " + deadline.limit().toSeconds() + " s" + deadline.extension(),
          e);
    }
  }

  private static FirstResponse request(HttpClient http, String address, Deadline deadline)
      throws ExecutionException, TimeoutException {
    CompletableFuture<HttpResponse<String>> response =
        http.sendAsync(
            http.newHttpRequestBuilder().uri(URLUtils.join(address, "version")).build(),
            String.class);
    try {
      HttpResponse<String> received = deadline.await(response);
      int status = received.code();
      if (OF_PROXY.contains(status)) {
        throw new ExecutionException(new IOException("a proxy returns the status " + status));
      }
      return new FirstResponse(
          VERSION
              .matcher(String.valueOf(received.body()))
              .results()
              .map(found -> found.group(1))
              .findFirst(),
          received.headers("Date").stream().findFirst().flatMap(ApiServerContact::time));
    } finally {
      response.cancel(true);
    }
  }

  /** Checks whether the server has an untrusted certificate. Another attempt would fail too. */
  private static boolean isUntrusted(@Nullable Throwable failure) {
    return failure != null
        && (failure instanceof CertificateException || isUntrusted(failure.getCause()));
  }

  private static ApplyException failure(String address, String reason, Exception cause) {
    return new ApplyException(
        FailureCode.API_SERVER_ERROR,
        "API server "
            + address
            + " can't be reached: "
            + reason
            + "\n  fix: check the current context of your kubeconfig, and that 'kubectl version' reaches this address",
        cause);
  }

  private static Optional<Instant> time(String header) {
    try {
      return Optional.of(DateTimeFormatter.RFC_1123_DATE_TIME.parse(header, Instant::from));
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }

  /** The version and the time of the API server, as far as its response has them. */
  record FirstResponse(Optional<String> version, Optional<Instant> time) {}
}
