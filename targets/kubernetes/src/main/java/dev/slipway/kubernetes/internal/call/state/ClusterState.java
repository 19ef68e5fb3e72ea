package dev.slipway.kubernetes.internal.call.state;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.json.MalformedSpecException;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.render.OwnerObject;
import dev.slipway.kubernetes.internal.render.SecretSource;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The stored state of a cluster: its specification, its plan, and the progress of its changes. It
 * is immutable, and {@link StateCodec} creates it.
 */
public final class ClusterState implements StateValues {
  private final ConfigMap object;

  /**
   * The specification with masked secrets. It is parsed once, since it can have thousands of
   * topics.
   */
  private final Map<SpecJson, Optional<ClusterSpec>> masked = new ConcurrentHashMap<>();

  ClusterState(ConfigMap object) {
    this.object = object;
  }

  /** Returns the ConfigMap, as it was read or rendered. */
  public ConfigMap object() {
    return object;
  }

  @Override
  public <T> T read(StateField<T> field) {
    return field.decode(StateCodec.words(object, field));
  }

  /** Returns the version of the ConfigMap, which each write replaces. */
  public String version() {
    return object.getMetadata().getResourceVersion();
  }

  /** Returns an identifier of the specification, which contains no secrets. */
  public String digest() {
    return UUID.nameUUIDFromBytes(
            object.getData().getOrDefault(OwnerObject.SPEC, "").getBytes(StandardCharsets.UTF_8))
        .toString();
  }

  /** Throws unless this build knows each feature that the state uses. */
  public ClusterState requireKnownFeatures() {
    StateCodec.requireKnownFeatures(object);
    return this;
  }

  /**
   * Returns the specification; empty if the ConfigMap has none.
   *
   * @param secrets the source of the secrets; those that may not be read are masked
   * @throws MalformedSpecException if it is of another version, or needs a missing artifact
   * @throws ApplyException if the state is a copy, or needs a later version of Slipway
   */
  public Optional<ClusterSpec> spec(SpecJson json, SecretSource secrets) {
    requireKnownFeatures();
    return OwnerObject.spec(object, json, secrets);
  }

  /** Returns the specification with masked secrets; empty if it is missing or malformed. */
  public Optional<ClusterSpec> maskedSpec(SpecJson json) {
    return masked.computeIfAbsent(
        json,
        first -> {
          try {
            return spec(json, SecretSource.none());
          } catch (MalformedSpecException ofAnotherVersion) {
            return Optional.empty();
          }
        });
  }

  /**
   * Checks that the specification can be read. Otherwise a deployment would treat the existing
   * cluster as missing.
   */
  public void requireReadable(String cluster, SpecJson json) {
    try {
      var unused = maskedSpec(json).or(() -> spec(json, SecretSource.none()));
    } catch (MalformedSpecException e) {
      throw new ApplyException(
          FailureCode.STATE_UNREADABLE,
          "Cluster '"
              + cluster
              + "': the deployed specification can't be read; nothing was changed: "
              + e.getMessage()
              + "\n  fix: use the version and the modules of Slipway that deployed the cluster",
          e);
    }
  }

  /**
   * Returns the plan that belongs to the specification of this state.
   *
   * @param facts provides the facts for a new plan, if none was stored
   */
  public ClusterPlan plan(
      ClusterSpec spec,
      SpecJson json,
      SecretSource secrets,
      Function<ClusterSpec, KubernetesFacts> facts) {
    return storedPlan(spec, json, secrets).orElseGet(() -> Planner.adopt(spec, facts.apply(spec)));
  }

  /** Returns the plan that was deployed; empty if this state doesn't have it. */
  public Optional<ClusterPlan> storedPlan(ClusterSpec spec, SpecJson json, SecretSource secrets) {
    // Objects that were exported before their Services had ports contain an incomplete plan.
    return OwnerObject.plan(object, spec, json, secrets).filter(ClusterPlan::complete);
  }

  /**
   * Checks whether a failure was recorded for the deployment that is unfinished now, or for none.
   */
  public boolean isCurrent(LastFailure failure) {
    return failure.deployment().equals(StateCodec.words(object, StateField.UNFINISHED));
  }
}
