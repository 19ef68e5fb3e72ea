package dev.slipway.strimzi.internal.deploying;

import dev.slipway.core.internal.text.CompressedText;
import dev.slipway.core.internal.user.RemovedCertificate;
import dev.slipway.core.json.MalformedSpecException;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.render.origin.StateLocation;
import dev.slipway.kubernetes.internal.render.origin.StateVersion;
import dev.slipway.strimzi.internal.rendering.StrimziPlanner;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Names;
import dev.slipway.strimzi.internal.resource.Resource;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The specification that was deployed last. It is in a Secret, since variables of pods may be
 * secret.
 */
public final class StoredSpec {
  private static final String KEY = "spec.json.gz";

  private static final String REQUESTED = "requested-values.gz";

  private static final String REMOVED = "removed-certificates.gz";

  private StoredSpec() {}

  /**
   * The readable content of the Secret.
   *
   * @param requested the words of an unfinished deployment; empty if its build stores none
   */
  record State(Optional<ClusterSpec> spec, Optional<Set<String>> requested) {}

  /**
   * Returns the data of the Secret.
   *
   * @param requested the words for the requested changes that the resources may still lack
   * @param removed the certificates of removed users
   */
  static Map<String, String> data(
      String json, Set<String> requested, Set<RemovedCertificate> removed) {
    Map<String, String> data = new TreeMap<>();
    data.put(KEY, CompressedText.encode(json));
    data.put(REQUESTED, CompressedText.encode(String.join(" ", new TreeSet<>(requested))));
    if (!removed.isEmpty()) {
      data.put(
          REMOVED,
          CompressedText.encode(
              removed.stream()
                  .map(RemovedCertificate::word)
                  .sorted()
                  .collect(Collectors.joining(" "))));
    }
    return data;
  }

  /** Reads the certificates of removed users. */
  static Set<RemovedCertificate> removedCertificates(ResourceClient client) {
    return client
        .get(Kind.SECRET, client.names().state())
        .flatMap(secret -> secret.text("/data/" + REMOVED))
        .stream()
        .flatMap(encoded -> words(encoded).stream())
        .flatMap(word -> RemovedCertificate.of(word).stream())
        .collect(Collectors.toSet());
  }

  /**
   * Reads the specification; empty if none is stored.
   *
   * @throws ApplyException if the Secret is damaged, or is a copy with another name or namespace
   */
  public static Optional<ClusterSpec> read(ResourceClient client, SpecJson json) {
    return client
        .get(Kind.SECRET, client.names().state())
        .map(secret -> read(secret, client, json));
  }

  private static ClusterSpec read(Resource secret, ResourceClient client, SpecJson json) {
    StateLocation location =
        new StateLocation(secret.kind().word(), client.names().namespace(), secret.name());
    try {
      ClusterSpec spec = json.read(CompressedText.decode(secret.text("/data/" + KEY).orElse("")));
      Names original = Names.of(spec);
      location.requireOriginal(original.cluster(), original.namespace(), original.state());
      return spec;
    } catch (MalformedSpecException e) {
      throw StateVersion.failure(location, secret.annotation(StateVersion.ANNOTATION), e);
    } catch (IOException e) {
      throw new ApplyException(
          FailureCode.STATE_UNREADABLE,
          client.names().context()
              + secret
              + " can't be read, since its key "
              + KEY
              + " holds no valid specification.\n  fix: deploy the specification again",
          e);
    }
  }

  /**
   * Reads the Secret. An unreadable one has no content, and a deployment replaces it.
   *
   * @throws ApplyException if it is a copy with another name or namespace
   */
  static State readState(ResourceClient client, SpecJson json) {
    Optional<Resource> secret = client.get(Kind.SECRET, client.names().state());
    try {
      return new State(
          secret.map(found -> read(found, client, json)),
          secret.flatMap(found -> found.text("/data/" + REQUESTED)).map(StoredSpec::words));
    } catch (MalformedSpecException ofAnotherVersion) {
      // The location of such a specification is unknown.
    } catch (ApplyException e) {
      if (e.code() != FailureCode.STATE_UNREADABLE) {
        throw e;
      }
    }
    return new State(Optional.empty(), Optional.empty());
  }

  private static Set<String> words(String encoded) {
    try {
      return Set.copyOf(List.of(CompressedText.decode(encoded).split(" ", -1)));
    } catch (IOException damaged) {
      // Without the words, every longer retention and every denial stays.
      return Set.of();
    }
  }

  /** Plans a stored specification with the version and the id that the operator reports. */
  public static ClusterPlan plan(ResourceClient client, ClusterSpec spec) {
    Optional<Resource> kafka = client.get(Kind.KAFKA, spec.name());
    return StrimziPlanner.plan(
        spec,
        client.api(),
        kafka.flatMap(found -> found.text("/status/kafkaVersion")),
        kafka.flatMap(found -> found.text("/status/clusterId")));
  }
}
