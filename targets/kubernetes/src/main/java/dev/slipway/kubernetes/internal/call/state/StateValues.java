package dev.slipway.kubernetes.internal.call.state;

import java.util.Optional;
import java.util.Set;

/** The values that deployments have recorded in the state of a cluster. */
public interface StateValues {
  /** The values of a cluster that has no state. */
  StateValues NONE =
      new StateValues() {
        @Override
        public <T> T read(StateField<T> field) {
          return field.decode(Set.of());
        }
      };

  /** Returns the value of a field. It is empty or false if the state lacks it. */
  <T> T read(StateField<T> field);

  /** Returns the values of a state that may be missing. */
  static StateValues of(Optional<ClusterState> state) {
    return state.<StateValues>map(present -> present).orElse(NONE);
  }

  /** Checks whether a deployment or an update has begun its changes, and hasn't completed them. */
  default boolean isUnfinished() {
    return read(StateField.UNFINISHED).isPresent() || !read(StateField.PENDING).isEmpty();
  }
}
