package dev.slipway.core.internal.protocol;

import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.internal.text.ControllerErrors;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.core.plan.VoterPlan;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The status of a KRaft quorum at one moment. It is requested from the controllers directly,
 * without brokers or a Kafka client.
 *
 * @param leader the id of the leader; empty if there is none
 * @param behind the ids of members that lag behind the leader: they are down, or still copy the
 *     metadata
 * @param strangers the ids of expected controllers that aren't members of the quorum yet
 * @param others the ids of members that aren't expected and have yet to leave the quorum
 * @param silent the reasons why controllers didn't respond, by id
 */
public record ControllerLook(
    OptionalInt leader,
    List<Integer> behind,
    List<Integer> strangers,
    List<Integer> others,
    Map<Integer, String> silent) {
  /** Creates a status with copies of the collections. */
  public ControllerLook {
    behind = List.copyOf(behind);
    strangers = List.copyOf(strangers);
    others = List.copyOf(others);
    silent = Map.copyOf(silent);
  }

  /**
   * Requests the status from controllers whose listener uses plaintext.
   *
   * @see #at(List, Function, ListenerSecurity, Duration)
   */
  public static ControllerLook at(
      List<VoterPlan> voters, Function<VoterPlan, Optional<Endpoint>> access, Duration limit) {
    return at(voters, access, new ListenerProtocol.Plaintext(), limit);
  }

  /**
   * Requests the status from one controller after the other, until one of them is the leader.
   *
   * @param access returns the address of a controller; empty if it can't be reached
   * @param security the security protocol of the controllers
   * @param limit the time limit for connecting to a controller, and for each response
   */
  public static ControllerLook at(
      List<VoterPlan> voters,
      Function<VoterPlan, Optional<Endpoint>> access,
      ListenerSecurity security,
      Duration limit) {
    Map<Integer, String> silent = new TreeMap<>();
    for (VoterPlan voter : voters) {
      Optional<Endpoint> endpoint = access.apply(voter);
      if (endpoint.isEmpty()) {
        silent.put(voter.id(), "can't be reached");
        continue;
      }
      try {
        Optional<Map<Integer, Boolean>> members =
            DescribeQuorumClient.members(endpoint.get(), security, limit);
        if (members.isPresent()) {
          return led(voter, members.get(), voters, silent);
        }
      } catch (IOException e) {
        silent.put(voter.id(), "does not respond: " + e);
      }
    }
    return new ControllerLook(OptionalInt.empty(), List.of(), List.of(), List.of(), silent);
  }

  private static ControllerLook led(
      VoterPlan leader,
      Map<Integer, Boolean> members,
      List<VoterPlan> voters,
      Map<Integer, String> silent) {
    List<Integer> expected = voters.stream().map(VoterPlan::id).toList();
    return new ControllerLook(
        OptionalInt.of(leader.id()),
        members.keySet().stream().filter(id -> !members.getOrDefault(id, true)).toList(),
        expected.stream().filter(id -> !members.containsKey(id)).toList(),
        members.keySet().stream().filter(id -> !expected.contains(id)).toList(),
        silent);
  }

  /**
   * Checks whether one controller can be stopped.
   *
   * @return the reason if none can: there is no leader, or members lag behind; empty if one can
   */
  public Optional<String> whyNotWhole() {
    if (leader.isEmpty()) {
      return Optional.of(
          "the controllers have no leader"
              + (silent.isEmpty() ? "" : ": " + ControllerErrors.describe(silent)));
    }
    return behind.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "controllers "
                + behind
                + " have not caught up with the active controller "
                + leader.getAsInt());
  }
}
