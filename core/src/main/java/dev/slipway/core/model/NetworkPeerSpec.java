package dev.slipway.core.model;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.builder.SpecStyle;
import dev.slipway.core.internal.text.InvalidValueException;
import java.util.Map;
import java.util.Optional;
import org.immutables.value.Value;

/**
 * The pods that NetworkPolicies admit to a port. A pod must match all attributes. Without a
 * namespace or labels of namespaces, pods of every namespace can match.
 */
@Value.Immutable
@SpecStyle
@JsonDeserialize(as = ImmutableNetworkPeerSpec.class)
public abstract class NetworkPeerSpec {
  NetworkPeerSpec() {}

  /** The listener to which a client is admitted. If unspecified, the listener {@code client}. */
  @Format(TextFormat.LISTENER_NAME) public abstract Optional<String> listener();

  /** The namespace of the pods. This requires Kubernetes 1.21. If unspecified, any. */
  @Format(TextFormat.NAMESPACE) public abstract Optional<String> namespace();

  /** The labels that the namespace of the pods must have. If unspecified, none. */
  @Format(keys = TextFormat.LABEL_KEY, value = TextFormat.LABEL_VALUE) public abstract Map<String, String> namespaceLabels();

  /** The labels that the pods must have. If unspecified, none. */
  @Format(keys = TextFormat.LABEL_KEY, value = TextFormat.LABEL_VALUE) public abstract Map<String, String> podLabels();

  @Value.Check
  NetworkPeerSpec check() {
    if (namespace().isEmpty() && namespaceLabels().isEmpty() && podLabels().isEmpty()) {
      throw new InvalidValueException(
          "a client or scraper of the NetworkPolicies",
          "matches all pods",
          "a namespace or a label that selects its pods");
    }
    return Normalizer.normalize(this, ImmutableNetworkPeerSpec.builder());
  }

  /** Returns a new builder of a peer. */
  public static Builder builder() {
    return ImmutableNetworkPeerSpec.builder();
  }

  /**
   * Returns a builder that starts with the content of this value. Attributes that are set replace
   * the existing ones. Entries of maps are added.
   */
  @CheckReturnValue
  public Builder toBuilder() {
    return CopyBuilder.of(this, builder());
  }

  @Override
  public String toString() {
    return SpecPrinter.of("NetworkPeerSpec")
        .optional("listener", listener())
        .optional("namespace", namespace())
        .map("namespaceLabels", namespaceLabels())
        .map("podLabels", podLabels())
        .toString();
  }

  /** Builds {@link NetworkPeerSpec}. */
  public interface Builder {
    /** Sets {@link NetworkPeerSpec#listener()}. */
    Builder listener(String name);

    /** Sets {@link NetworkPeerSpec#namespace()}. */
    Builder namespace(String name);

    /** Adds an entry to {@link NetworkPeerSpec#namespaceLabels()}. */
    Builder namespaceLabel(String key, String value);

    /** Adds an entry to {@link NetworkPeerSpec#podLabels()}. */
    Builder podLabel(String key, String value);

    /** Builds the value. */
    @CheckReturnValue
    NetworkPeerSpec build();
  }
}
