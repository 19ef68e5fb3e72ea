package dev.slipway.it.simulation;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;

/**
 * The invariant that a principal that was locked out by hand reads again only if a caller has
 * accepted exactly that. It knows the model's authorizer, and no diff.
 */
final class AccessJudge {

  private static final List<String> PRINCIPALS =
      List.of("User:billing", "User:reports", "User:shipping");

  private final Simulation simulation;
  private final KafkaModel kafka;
  private final Set<AclBinding> denials = new HashSet<>();

  /** The denials whose end the running call has accepted. */
  private final Set<AclBinding> accepted = new HashSet<>();

  /** Whether the running call has asked to turn security off. */
  private boolean endsSecurity;

  AccessJudge(Simulation simulation) {
    this.simulation = simulation;
    this.kafka = simulation.kafka;
  }

  /** Notes a denial by hand, if all brokers enforce it. */
  void deny(AclBinding denial) {
    if (!endsSecurity
        && kafka.processes(ServerProcess::isBroker).stream()
            .allMatch(broker -> broker.file.containsKey("authorizer.class.name"))) {
      denials.add(denial);
    }
  }

  /**
   * Notes that the running call turns security off, which also ends the denials added meanwhile.
   */
  void endSecurity() {
    endsSecurity = true;
    denials.clear();
  }

  /** Notes the end of some denials, by hand or with the volumes of the cluster. */
  void lift(Predicate<AclBinding> which) {
    denials.removeIf(which);
  }

  /** Notes that the running call may end the lock-outs of some principals. */
  void accept(Predicate<String> principals) {
    denials.stream().filter(acl -> principals.test(acl.entry().principal())).forEach(accepted::add);
  }

  /** Notes the end of a call. A denial that it has left counts again. */
  void end() {
    denials.removeIf(acl -> accepted.contains(acl) && !kafka.acls.contains(acl));
    accepted.clear();
    endsSecurity = false;
  }

  void check() {
    for (AclBinding denial : denials) {
      for (String principal : PRINCIPALS) {
        for (String topic : kafka.topics.keySet()) {
          simulation.require(
              accepted.contains(denial)
                  || !ModelAuthorizer.denies(denial, principal, AclOperation.READ, topic)
                  || kafka.brokers().stream()
                      .noneMatch(
                          one -> kafka.authorizer(one).allows(principal, AclOperation.READ, topic)),
              principal + " was locked out, and reads again");
        }
      }
    }
  }
}
