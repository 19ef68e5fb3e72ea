package dev.slipway.kubernetes.internal.call.state;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.problem.NotReadyException.NodeFailure;
import dev.slipway.core.problem.ProvisioningException;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * The failure of an unfinished change, as the state ConfigMap stores it for other processes.
 *
 * @param code the name of a {@link FailureCode}, which may be one of a later version
 * @param steps the titles of the step that failed, and of those after it
 * @param deployment the marker of the deployment that was unfinished at that time
 */
public record LastFailure(
    String code,
    String message,
    boolean isRetryable,
    long epochMillis,
    List<String> steps,
    Set<String> deployment) {
  private static final Logger LOG = Loggers.of(LastFailure.class);
  private static final ObjectReader READER =
      new ObjectMapper()
          .readerFor(LastFailure.class)
          .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);
  private static final ObjectWriter WRITER = new ObjectMapper().writer();
  private static final int MAX_LENGTH = 2_000;
  private static final int END_LENGTH = 500;
  private static final String GAP = " [shortened] ";

  /**
   * Returns the record of a failure.
   *
   * @param state the state in which it is stored
   */
  public static LastFailure of(
      ProvisioningException failure, List<String> steps, ClusterState state, Instant now) {
    return new LastFailure(
        failure.code().name(),
        shortened(withoutLogs(failure)),
        failure.isRetryable(),
        now.toEpochMilli(),
        steps,
        StateCodec.words(state.object(), StateField.UNFINISHED));
  }

  static Optional<LastFailure> of(Set<String> words) {
    try {
      return Optional.ofNullable(
          READER.readValue(URLDecoder.decode(words.iterator().next(), StandardCharsets.UTF_8)));
    } catch (JsonProcessingException | IllegalArgumentException e) {
      LOG.warn("The last failure in the state of a cluster can't be read: {}", e.getMessage());
      return Optional.empty();
    }
  }

  Set<String> words() {
    try {
      return Set.of(URLEncoder.encode(WRITER.writeValueAsString(this), StandardCharsets.UTF_8));
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException("The last failure can't be written as JSON.", e);
    }
  }

  /** Returns the beginning of a long message and its end, which has the fix. */
  static String shortened(String message) {
    if (message.length() <= MAX_LENGTH) {
      return message;
    }
    return message.substring(0, MAX_LENGTH - END_LENGTH - GAP.length())
        + GAP
        + message.substring(message.length() - END_LENGTH);
  }

  /**
   * Returns the message without the quoted logs of pods, which an account that reads ConfigMaps may
   * not be allowed to read. A message can quote those of its causes.
   */
  static String withoutLogs(ProvisioningException failure) {
    String message = String.valueOf(failure.getMessage());
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof NotReadyException notReady) {
        for (NodeFailure node : notReady.failures()) {
          NodeFailure withoutLog =
              new NodeFailure(node.node(), node.reason(), node.log(), List.of());
          message = message.replace(node.toString(), withoutLog.toString());
        }
      }
    }
    return message;
  }

  public FailureCode knownCode() {
    return Stream.of(FailureCode.values())
        .filter(known -> known.name().equals(code))
        .findFirst()
        .orElse(FailureCode.OTHER);
  }
}
