package dev.slipway.kubernetes.spi;

import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.plan.NodeRole;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The objects and pod settings that an exposure, a mesh or monitoring adds to a cluster.
 * Contributions that contradict each other, or contradict the cluster's own objects, are refused by
 * a {@link ContributionException}.
 *
 * @param objects additional objects; each has the {@linkplain RenderContext#labels() labels} by
 *     which Slipway finds it later, and is in a namespace of the cluster
 * @param workloads the additions to the pods of each kind of node
 */
public record Contribution(
    List<HasMetadata> objects, Map<NodeRole, WorkloadContribution> workloads) {
  private static final Contribution NONE = new Contribution(List.of(), Map.of());

  /** Copies the collections. */
  public Contribution {
    objects = List.copyOf(objects);
    Map<NodeRole, WorkloadContribution> byRole = new EnumMap<>(NodeRole.class);
    byRole.putAll(workloads);
    workloads = Collections.unmodifiableMap(byRole);
  }

  /** Returns an empty contribution. */
  public static Contribution none() {
    return NONE;
  }

  /** Creates a contribution that consists of objects only. */
  public static Contribution of(Stream<? extends HasMetadata> objects) {
    return new Contribution(objects.<HasMetadata>map(object -> object).toList(), Map.of());
  }

  /**
   * Returns a copy with these additions to the pods of one kind of node. They replace earlier
   * additions to that kind.
   */
  @CheckReturnValue
  public Contribution with(NodeRole role, WorkloadContribution added) {
    Map<NodeRole, WorkloadContribution> more = new EnumMap<>(NodeRole.class);
    more.putAll(workloads);
    more.put(role, added);
    return new Contribution(objects, more);
  }

  /** Returns the additions to the pods of one kind of node. */
  public WorkloadContribution to(NodeRole role) {
    return workloads.getOrDefault(role, WorkloadContribution.none());
  }
}
