package dev.slipway.core.model;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.builder.SpecStyle;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.immutables.value.Value;

/** The rules for scheduling the pods of one kind of node on the nodes of the Kubernetes cluster. */
@Value.Immutable
@SpecStyle
@JsonDeserialize(as = ImmutablePlacementSpec.class)
public abstract class PlacementSpec {
  PlacementSpec() {}

  /**
   * The labels that a Kubernetes node must have. If unspecified, every Kubernetes node is suitable.
   */
  @Format(keys = TextFormat.LABEL_KEY, value = TextFormat.LABEL_VALUE) public abstract Map<String, String> nodeSelector();

  /**
   * The rule for two pods on the same Kubernetes node. If unspecified, {@link
   * AntiAffinity#PREFERRED}.
   */
  @Value.Default
  public AntiAffinity antiAffinity() {
    return AntiAffinity.PREFERRED;
  }

  /** The conditions that a Kubernetes node must all meet. If unspecified, none. */
  public abstract List<NodeRequirement> nodeAffinity();

  /** The topology spread constraint. If unspecified, the scheduler's defaults apply. */
  public abstract Optional<SpreadSpec> spread();

  /** The tolerations of the pods. If unspecified, none. */
  public abstract List<Toleration> tolerations();

  @Value.Check
  PlacementSpec check() {
    return Normalizer.normalize(this, ImmutablePlacementSpec.builder());
  }

  /** Returns a placement without any requirement except the defaults. */
  public static PlacementSpec unspecified() {
    return builder().build();
  }

  /** Returns a new builder of a placement. */
  public static Builder builder() {
    return ImmutablePlacementSpec.builder();
  }

  /**
   * Returns a builder that starts with the content of this value. Attributes that are set replace
   * the existing ones. Elements of lists and entries of maps are added.
   */
  @CheckReturnValue
  public Builder toBuilder() {
    return CopyBuilder.of(this, builder());
  }

  @Override
  public String toString() {
    return SpecPrinter.of("PlacementSpec")
        .map("nodeSelector", nodeSelector())
        .unless(AntiAffinity.PREFERRED, "antiAffinity", antiAffinity())
        .list("nodeAffinity", nodeAffinity())
        .optional("spread", spread())
        .list("tolerations", tolerations())
        .toString();
  }

  /** Builds {@link PlacementSpec}. */
  public interface Builder {
    /** Adds a label to {@link PlacementSpec#nodeSelector()}. */
    Builder nodeSelector(String label, String value);

    /** Sets {@link PlacementSpec#antiAffinity()}. */
    Builder antiAffinity(AntiAffinity antiAffinity);

    /** Adds an element to {@link PlacementSpec#nodeAffinity()}. */
    Builder nodeAffinity(NodeRequirement requirement);

    /** Sets {@link PlacementSpec#spread()}. */
    Builder spread(SpreadSpec spread);

    /** Adds an element to {@link PlacementSpec#tolerations()}. */
    Builder toleration(Toleration toleration);

    /** Builds the value. */
    @CheckReturnValue
    PlacementSpec build();
  }
}
