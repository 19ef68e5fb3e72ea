package dev.slipway.it.arch;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.lang.ArchRule;
import java.util.stream.Stream;

/** The rules by which each call that changes a cluster takes the one way through the Lease. */
final class CallRules {
  private static final String KUBERNETES = "dev.slipway.kubernetes.internal.";
  private static final String CALL = KUBERNETES + "call.Call";
  private static final String LEASE = KUBERNETES + "call.ClusterLease";

  private CallRules() {}

  static Stream<ArchRule> all() {
    return Stream.of(ONE_CLASS_TAKES_THE_LEASE, ONLY_A_CALL_GRANTS_WRITES, GATE_IS_IMMUTABLE);
  }

  static final ArchRule ONE_CLASS_TAKES_THE_LEASE =
      noClasses()
          .that(not(Rules.within(CALL, LEASE)).as("are not Call"))
          .should()
          .accessTargetWhere(
              describe(
                  "takes a Lease",
                  access ->
                      access.getName().equals("leases")
                          || (access.getTargetOwner().getName().equals(LEASE)
                              && access.getName().matches("<init>|take.*"))))
          .because("Call reads the state only when it holds the Lease");

  static final ArchRule ONLY_A_CALL_GRANTS_WRITES =
      noClasses()
          .that(
              not(Rules.within(
                      CALL,
                      KUBERNETES + "call.session.TargetContext",
                      // An embedded cluster has no Lease.
                      KUBERNETES + "engine.EmbeddedUpdate"))
                  .as("are not Call"))
          .should()
          .accessTargetWhere(
              describe(
                  "creates a gate with a Lease",
                  access ->
                      access.getName().equals("under")
                          && access.getTargetOwner().getName().startsWith(KUBERNETES)))
          .because("a Request states the scope and the consent of each write");

  static final ArchRule GATE_IS_IMMUTABLE =
      classes()
          .that()
          .haveNameMatching(
              ".*\\.write\\.(WriteAdmission|HandChanges|Request|RequestedValues|MutableGate)")
          .should()
          .haveOnlyFinalFields()
          .because("no step may change what its call has accepted");
}
