package dev.slipway.core.planning;

import dev.slipway.core.facts.TargetFacts;
import dev.slipway.core.internal.copy.MigrationCopies;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.EntrancePlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.MonitoringPlan;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.planning.internal.address.AddressScheme;
import dev.slipway.core.planning.internal.address.ListenerPlanner;
import dev.slipway.core.planning.internal.check.Checks;
import dev.slipway.core.planning.internal.check.FeatureChecks;
import dev.slipway.core.planning.internal.check.LimitChecks;
import dev.slipway.core.planning.internal.check.SecurityChecks;
import dev.slipway.core.planning.internal.check.VersionChecks;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.planning.internal.quorum.MigratingQuorum;
import dev.slipway.core.planning.internal.quorum.Quorum;
import dev.slipway.core.planning.internal.quorum.WorkloadPlanner;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Creates a plan from a specification and facts, or reports all problems. */
public final class Planner {
  private Planner() {}

  /**
   * Plans a cluster. A pure function: equal arguments give equal plans.
   *
   * @throws InvalidPlanException if the specification has errors; it contains all problems, or only
   *     the exceeded limits of size
   */
  public static ClusterPlan plan(ClusterSpec spec, TargetFacts facts) {
    LimitChecks.require(spec, facts.target());
    Draft draft = Draft.of(spec, facts);
    draft.problems.throwIfErrors(spec.name(), facts.target());
    return draft.plan();
  }

  /**
   * Plans a running cluster whose deployed plan is unknown. All problems, errors first, are added
   * to the warnings of the plan and don't prevent it. A pure function, like {@link #plan}.
   *
   * @param spec the deployed specification; secrets may be masked
   */
  public static ClusterPlan adopt(ClusterSpec spec, TargetFacts facts) {
    return Draft.of(spec, facts).plan();
  }

  /** Returns all problems of a specification, errors first; empty if there are none. */
  public static List<Problem> problems(ClusterSpec spec, TargetFacts facts) {
    return Draft.of(spec, facts).problems.sorted();
  }

  /** A plan before its validation, with the problems that were found. */
  private record Draft(
      PlanningContext inputs,
      Quorum quorum,
      List<ListenerPlan> listeners,
      List<BrokerPlan> brokers,
      ProblemList problems) {

    static Draft of(ClusterSpec spec, TargetFacts facts) {
      PlanningContext inputs = PlanningContext.of(spec, facts);
      AddressScheme addresses = AddressScheme.of(inputs);
      if (spec.migration().isPresent() && inputs.kraft().isPresent()) {
        return migrating(inputs, addresses, spec.migration().get());
      }
      Draft draft = unchecked(inputs, inputs, addresses, Quorum.of(inputs, addresses));
      Checks.run(inputs, draft.quorum, draft.listeners, draft.brokers, draft.problems);
      return draft;
    }

    /**
     * Returns the draft of a phase, with the problems of the clusters before and after the
     * migration.
     */
    private static Draft migrating(
        PlanningContext inputs, AddressScheme addresses, MigrationSpec migration) {
      Draft before = of(MigrationCopies.withoutMigration(inputs.spec()), inputs.facts());
      if (before.inputs.controllers() > 0) {
        return before;
      }
      Draft after =
          of(MigrationCopies.withKraft(inputs.spec(), migration.controllers()), inputs.facts());
      MigratingQuorum quorum =
          new MigratingQuorum(migration.phase(), before.inputs, after.inputs, addresses);
      Draft draft = unchecked(inputs, quorum.brokerInputs(), addresses, quorum);
      Stream.concat(
              before.problems.sorted().stream(),
              after.problems.sorted().stream()
                  .filter(problem -> problem.code() != ProblemCode.KEEPER_CHANGED))
          .forEach(draft.problems::add);
      return draft;
    }

    private static Draft unchecked(
        PlanningContext inputs, PlanningContext ofBrokers, AddressScheme addresses, Quorum quorum) {
      ListenerPlanner listenerPlanner = new ListenerPlanner(ofBrokers, addresses);
      List<ListenerPlan> listeners = listenerPlanner.listeners();
      List<BrokerPlan> brokers =
          new BrokerPlanner(ofBrokers, addresses, listenerPlanner, listeners, quorum).brokers();
      return new Draft(inputs, quorum, listeners, brokers, new ProblemList());
    }

    ClusterPlan plan() {
      List<WorkloadPlan> workloads =
          new WorkloadPlanner(inputs, AddressScheme.of(inputs), listeners, quorum, brokers)
              .workloads();
      Optional<MonitoringPlan> monitoring = MonitoringPlanner.plan(inputs, workloads);
      List<EntrancePlan> exposedPorts = ExposedPortPlanner.exposedPorts(inputs);
      return new ClusterPlan(
          inputs.spec(),
          inputs.facts().target(),
          workloads,
          quorum.plan(),
          brokers,
          listeners,
          exposedPorts,
          topics(),
          new TrafficPlanner(inputs, listeners, quorum, workloads, monitoring, exposedPorts)
              .edges(),
          monitoring,
          MeshPlanner.plan(inputs, listeners, monitoring, exposedPorts),
          Stream.of(
                  FeatureChecks.notes(inputs),
                  VersionChecks.notes(inputs),
                  SecurityChecks.notes(inputs))
              .flatMap(List::stream)
              .toList(),
          problems.sorted());
    }

    private List<TopicPlan> topics() {
      return inputs.spec().kafka().topics().stream().map(this::topic).toList();
    }

    private TopicPlan topic(TopicSpec topic) {
      return new TopicPlan(
          topic.name(),
          topic.partitions(),
          topic.replicas().orElseGet(this::defaultReplicas),
          topic.replicas().isPresent(),
          topic.settings());
    }

    private int defaultReplicas() {
      int replicas =
          Integer.parseInt(
              brokers.get(0).config().value("default.replication.factor").orElseThrow().strip());
      return inputs.isTemporary() ? Math.min(replicas, brokers.size()) : replicas;
    }
  }
}
