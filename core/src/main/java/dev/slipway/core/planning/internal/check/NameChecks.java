package dev.slipway.core.planning.internal.check;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.advice.Options;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.plan.CompanionPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.planning.internal.input.ExposureServices;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.planning.internal.input.ResourceNames;
import dev.slipway.core.planning.internal.input.TextSyntax;
import dev.slipway.core.problem.ProblemCode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Checks the length of the cluster's name, and the names of listeners for reserved and duplicate
 * ones.
 */
public final class NameChecks {
  /**
   * The length up to which a cluster's name is always valid. The names derived from it can't become
   * too long, since names of listeners and numbers of brokers are limited, too.
   */
  private static final int FITS_ALWAYS = 30;

  // These names would collide with those of other ports or listeners.
  private static final Set<String> LISTENERS_TAKEN = Set.of("client", "internal");

  private NameChecks() {}

  static void run(PlanningContext inputs, ProblemList problems) {
    checkCluster(inputs, problems);
    checkListeners(inputs.spec().listeners(), problems);
  }

  private static void checkCluster(PlanningContext inputs, ProblemList problems) {
    String name = inputs.spec().name();
    int max = name.length() <= FITS_ALWAYS ? FITS_ALWAYS : maxCharacters(inputs);
    if (name.length() > max) {
      problems.error(
          ProblemCode.NAME_TOO_LONG,
          "name",
          name,
          "at most " + max + " characters, since longer names are derived from it",
          "shorten the name of the cluster");
    }
  }

  /** Returns the maximum length of the cluster's name with which all derived names are valid. */
  private static int maxCharacters(PlanningContext inputs) {
    ResourceNames names = inputs.names();
    int own = inputs.spec().name().length();
    int set =
        ResourceNames.STATEFUL_SET_LENGTH
            - maxLength(
                names.workload(NodeRole.ZOOKEEPER),
                names.workload(NodeRole.BROKER),
                inputs.kraft().isPresent() ? names.workload(NodeRole.CONTROLLER) : "",
                inputs.monitoring().flatMap(MonitoringSpec::prometheus).isPresent()
                    ? names.monitoringWorkload(CompanionPlan.Role.PROMETHEUS)
                    : "")
            + own;
    int lastBroker = inputs.brokers() - 1;
    int service =
        ResourceNames.LABEL_LENGTH
            - IntStream.concat(
                    IntStream.of(
                        maxLength(
                            names.clientService(NodeRole.ZOOKEEPER),
                            names.clientService(NodeRole.BROKER),
                            names.node(NodeRole.BROKER, lastBroker))),
                    inputs.spec().listeners().stream()
                        .filter(listener ->
                            listener.hasExposure() && TextSyntax.isListener(listener.name()))
                        .mapToInt(listener -> service(inputs, lastBroker, listener).length()))
                .max()
                .orElse(0)
            + own;
    return Math.max(1, Math.min(set, service));
  }

  /** Returns the longest name of a Service that exposes a listener. */
  static String service(PlanningContext inputs, int broker, ListenerSpec listener) {
    ExposureNeeds needs = inputs.needs().of(listener.name()).orElseThrow();
    if (needs.hasBootstrapService()) {
      return ExposureServices.ofBootstrap(inputs.names(), listener.name(), needs);
    }
    return ExposureServices.ofBroker(inputs.names(), listener.name(), needs, broker)
        .filter(service -> !needs.machineOfOwn())
        .orElseGet(() -> inputs.names().externalService(broker, listener.name()));
  }

  private static int maxLength(String... names) {
    return List.of(names).stream().mapToInt(String::length).max().orElse(0);
  }

  private static void checkListeners(List<ListenerSpec> listeners, ProblemList problems) {
    Set<String> seen = new HashSet<>();
    for (ListenerSpec listener : listeners) {
      String name = listener.name();
      String place = "listeners[" + name + "].name";
      if (LISTENERS_TAKEN.contains(name)) {
        problems.error(
            ProblemCode.LISTENER_NAME,
            place,
            name,
            "another name than client and internal, which every cluster has",
            "rename the listener");
      }
      if (!seen.add(name)) {
        problems.error(
            ProblemCode.LISTENER_DUPLICATE,
            place,
            name,
            "a unique name for each listener",
            "give the listener another name, as in " + Option.EXPOSE.with("partners", Options.ANY));
      }
    }
  }
}
