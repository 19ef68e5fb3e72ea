package dev.slipway.kubernetes.internal.call.state;

import dev.slipway.core.internal.text.ShortList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Describes the changes that the state of a cluster has as begun, but not complete. */
public final class UnfinishedChanges {
  private static final int MAX_NAMES = 10;

  private UnfinishedChanges() {}

  public static List<String> of(ClusterState state) {
    List<String> changes = new ArrayList<>();
    state
        .read(StateField.UNFINISHED)
        .ifPresent(begun -> changes.add(begun.isUpdate() ? "an update of nodes" : "a deployment"));
    state
        .read(StateField.RESTART)
        .ifPresent(restart -> add("the restart of ", restart.pods().keySet(), changes));
    Entities pending = state.read(StateField.PENDING).entities();
    add("the update of topics ", pending.topics(), changes);
    add("the update of users ", pending.users(), changes);
    add(
        "the move to other volumes of ",
        state.read(StateField.MOVING_VOLUMES).stream().map(VolumeGoal::set).toList(),
        changes);
    add("the removal of brokers ", state.read(StateField.LEAVING), changes);
    add("the throttled reassignment of topics ", state.read(StateField.THROTTLED), changes);
    return changes;
  }

  private static void add(String lead, Collection<?> names, List<String> changes) {
    if (!names.isEmpty()) {
      changes.add(
          lead + ShortList.of(names.stream().map(String::valueOf).sorted().toList(), MAX_NAMES));
    }
  }
}
