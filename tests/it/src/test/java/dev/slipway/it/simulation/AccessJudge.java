package dev.slipway.it.simulation;

import dev.slipway.core.model.ClusterSpec;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;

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

  /** The ALLOW ACLs of the specified users after the last finished deployment. */
  private final Set<AclBinding> granted = new HashSet<>();

  /** The granted ACLs that were removed by hand. */
  private final Set<AclBinding> revoked = new HashSet<>();

  /** The principals whose revoked ACLs the running call may restore. */
  private Predicate<String> mayRestore = principal -> true;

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

  /** Notes that some ACLs are removed by hand. */
  void revoke(Predicate<AclBinding> which) {
    granted.stream().filter(which).forEach(revoked::add);
  }

  /** Notes that the running call may restore the ALLOW ACLs of only some principals. */
  void restoreOnly(Predicate<String> principals) {
    mayRestore = principals;
  }

  /** Notes that the stored specification no longer tells which ACLs some principals have had. */
  void forgetGrants(Predicate<String> principals) {
    granted.removeIf(acl -> principals.test(acl.entry().principal()));
    revoked.retainAll(granted);
  }

  /** Notes that a deployment has created all ACLs of a specification. */
  void finish(ClusterSpec spec) {
    List<String> users =
        spec.security().stream()
            .flatMap(security -> security.users().stream())
            .map(user -> "User:" + user.name())
            .toList();
    kafka.acls.stream()
        .filter(acl -> acl.entry().permissionType() == AclPermissionType.ALLOW)
        .filter(acl -> users.contains(acl.entry().principal()))
        .forEach(granted::add);
  }

  /** Notes the end of a call. A denial that it has left counts again. */
  void end() {
    denials.removeIf(acl -> accepted.contains(acl) && !kafka.acls.contains(acl));
    accepted.clear();
    endsSecurity = false;
    mayRestore = principal -> true;
  }

  void check() {
    checkDenials();
    List<AclBinding> restored = revoked.stream().filter(kafka.acls::contains).toList();
    restored.forEach(revoked::remove);
    restored.stream()
        .map(acl -> acl.entry().principal())
        .filter(mayRestore.negate())
        .forEach(principal ->
            simulation.require(
                !readsOnlyBy(principal, restored),
                principal + " had lost its ACLs, and reads again"));
  }

  /** Checks whether a principal can read a topic that it couldn't read without some ACLs. */
  private boolean readsOnlyBy(String principal, List<AclBinding> acls) {
    List<AclBinding> others = kafka.acls.stream().filter(acl -> !acls.contains(acl)).toList();
    for (ServerProcess broker : kafka.brokers()) {
      ModelAuthorizer with = kafka.authorizer(broker);
      ModelAuthorizer without = new ModelAuthorizer(others, with.settings());
      for (String topic : kafka.topics.keySet()) {
        if (with.allows(principal, AclOperation.READ, topic)
            && !without.allows(principal, AclOperation.READ, topic)) {
          return true;
        }
      }
    }
    return false;
  }

  private void checkDenials() {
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
