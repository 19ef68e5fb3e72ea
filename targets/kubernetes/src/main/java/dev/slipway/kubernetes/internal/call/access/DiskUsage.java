package dev.slipway.kubernetes.internal.call.access;

import dev.slipway.kubernetes.internal.call.session.ApiServerError;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.ExecWatch;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Measures a folder with {@code du} in the container of a running node. */
final class DiskUsage {
  private static final Pattern KIBIBYTES = Pattern.compile("(\\d{1,15})\\s.*", Pattern.DOTALL);

  private DiskUsage() {}

  /** Returns the bytes that a folder uses. */
  static long of(KubernetesClient client, Pod pod, String folder, Duration limit)
      throws IOException {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    try (ExecWatch du =
        client
            .pods()
            .resource(pod)
            .inContainer(pod.getSpec().getContainers().get(0).getName())
            .writingOutput(output)
            .writingError(errors)
            .exec("du", "-sk", folder)) {
      // The exit code is 1 for lost+found, and for a file that is deleted meanwhile.
      du.exitCode().get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the call was interrupted");
    } catch (TimeoutException e) {
      throw new IOException("du hasn't ended within the time limit", e);
    } catch (ExecutionException | KubernetesClientException e) {
      throw new IOException(ApiServerError.message(e), e);
    }
    Matcher size = KIBIBYTES.matcher(output.toString(StandardCharsets.UTF_8));
    if (!size.matches()) {
      throw new IOException("du has failed: " + errors.toString(StandardCharsets.UTF_8).strip());
    }
    return Long.parseLong(size.group(1)) * 1024;
  }
}
