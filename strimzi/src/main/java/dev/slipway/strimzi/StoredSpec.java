package dev.slipway.strimzi;

import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The specification that was deployed last. It is in a Secret, since variables of pods may be
 * secret.
 */
final class StoredSpec {
  private static final String KEY = "spec.json.gz";

  private StoredSpec() {}

  /** Returns the data of the Secret. */
  static Map<String, String> data(String json) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream compressed = new GZIPOutputStream(bytes)) {
      compressed.write(json.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException("the specification can't be compressed", e);
    }
    return Map.of(KEY, Base64.getEncoder().encodeToString(bytes.toByteArray()));
  }

  static Optional<ClusterSpec> read(ResourceClient client, SpecJson json) {
    return client
        .get(Kind.SECRET, client.names().state())
        .map(
            secret -> {
              try (InputStream text =
                  new GZIPInputStream(
                      new ByteArrayInputStream(
                          Base64.getDecoder().decode(secret.text("/data/" + KEY).orElse(""))))) {
                return json.read(new String(text.readAllBytes(), StandardCharsets.UTF_8));
              } catch (IOException e) {
                throw new ApplyException(
                    FailureCode.STATE_UNREADABLE,
                    client.names().context()
                        + secret
                        + " can't be read (expected: a specification in "
                        + KEY
                        + ")\n  fix: deploy the specification again",
                    e);
              }
            });
  }
}
