package dev.slipway.mesh.istio.internal;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The revisions of a mesh and their tags. Pods can use either to join. The class sends no requests.
 *
 * <p>All methods are pure functions.
 *
 * @see <a href="https://istio.io/latest/docs/setup/upgrade/canary/#stable-revision-labels">Istio:
 *     stable revision labels</a>
 */
final class IstioRevisions {
  static final String TAG = "istio.io/tag";

  /**
   * The revision of a control plane without an explicit one, and the tag that selects the default
   * control plane.
   */
  static final String DEFAULT = "default";

  private final IstioState observed;
  private final Map<String, String> tags = new TreeMap<>();

  IstioRevisions(IstioState observed) {
    this.observed = observed;
    Stream.of(observed.tags(), observed.injectors())
        .flatMap(seen -> seen.value().stream())
        .flatMap(List::stream)
        .filter(labels -> labels.containsKey(TAG))
        .forEach(labels ->
            tags.putIfAbsent(labels.get(TAG), labels.getOrDefault(IstioLabels.REVISION, DEFAULT)));
  }

  /** Returns the revision for a tag, or the given value if it is not a tag. */
  String meant(String word) {
    return tags.getOrDefault(word, word);
  }

  /** Checks whether the value could be a tag that the client has no permission to read. */
  boolean mayBeHiddenTag(String word) {
    return !observed.injectors().visible() && !tags.containsKey(word);
  }

  /** Returns the control planes with a revision or tag, or all if none is given. */
  List<IstioState.ControlPlane> controlPlanes(Optional<String> revision) {
    return observed.controlPlanes().value().orElse(List.of()).stream()
        .filter(there -> revision.map(this::meant).map(there.revision()::equals).orElse(true))
        .toList();
  }

  /** Returns the revisions and tags that pods can use, in order. */
  Set<String> known() {
    TreeSet<String> known = new TreeSet<>(tags.keySet());
    observed.injectors().value().orElse(List.of()).stream()
        .map(labels -> labels.getOrDefault(IstioLabels.REVISION, DEFAULT))
        .forEach(known::add);
    return known;
  }
}
