package dev.slipway.kubernetes.internal.call.session;

import dev.slipway.kubernetes.internal.call.state.ClusterState;
import dev.slipway.kubernetes.internal.call.state.StateCodec;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.StateValues;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.call.write.WriteAdmission;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Reads and writes the fields of a cluster's state for one call. They have a field manager of their
 * own, so a deployment doesn't delete them.
 */
public final class StateStore implements StateValues {
  private final KubernetesWriter writer;
  private final ClusterRef cluster;
  private final Optional<AtomicReference<Optional<ClusterState>>> known;

  /**
   * Creates a store.
   *
   * @param known the state as the call has seen it last. It is kept only for one comparison, or
   *     while the Lease is held, since nobody else changes the fields then.
   */
  StateStore(
      KubernetesWriter writer,
      ClusterRef cluster,
      Optional<AtomicReference<Optional<ClusterState>>> known) {
    this.writer = writer;
    this.cluster = cluster;
    this.known = known;
  }

  /** Returns the admission of the call that writes the fields. */
  public WriteAdmission admission() {
    return writer.admission();
  }

  /** Returns the state; empty if the cluster has none yet. */
  public Optional<ClusterState> state() {
    return known.flatMap(AtomicReference::get).or(this::refresh);
  }

  /** Reads the state from the API server. */
  public Optional<ClusterState> refresh() {
    Optional<ClusterState> read =
        cluster.state(writer.client()).map(ClusterState::requireKnownFeatures);
    remember(read);
    return read;
  }

  /**
   * Runs a request that writes the ConfigMap, and returns whether it has a result. Without one, the
   * state is read again when it is next needed, since a failed request may have had its effect.
   */
  public boolean replace(Supplier<Optional<ConfigMap>> request) {
    remember(Optional.empty());
    Optional<ClusterState> written = request.get().map(StateCodec::read);
    remember(written);
    return written.isPresent();
  }

  private void remember(Optional<ClusterState> state) {
    known.ifPresent(last -> last.set(state));
  }

  @Override
  public <T> T read(StateField<T> field) {
    return StateValues.of(state()).read(field);
  }

  /** Adds elements to a field. */
  public <E> void add(StateField<Set<E>> field, Set<E> elements) {
    if (!elements.isEmpty()) {
      Set<E> all = new HashSet<>(read(field));
      all.addAll(elements);
      write(field, all);
    }
  }

  /** Writes a value, unless the state is missing or has it. */
  public <T> void write(StateField<T> field, T value) {
    state()
        .ifPresent(state ->
            StateCodec.patch(state, field, value)
                .ifPresent(patch ->
                    replace(() -> Optional.of(writer.mergeProgress(state.object(), patch)))));
  }
}
