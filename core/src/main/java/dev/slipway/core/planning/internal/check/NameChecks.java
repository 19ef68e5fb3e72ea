package dev.slipway.core.planning.internal.check;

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
    cluster(inputs, problems);
    listeners(inputs.spec().listeners(), problems);
  }

  private static void cluster(PlanningContext inputs, ProblemList problems) {
    String name = inputs.spec().name();
    int most = name.length() <= FITS_ALWAYS ? FITS_ALWAYS : mostCharacters(inputs);
    if (name.length() > most) {
      problems.error(
          ProblemCode.NAME_TOO_LONG,
          "name",
          name,
          "at most " + most + " characters, since longer names are derived from it",
          "shorten it");
    }
  }

  /** Returns the maximum length of the cluster's name with which all derived names are valid. */
  private static int mostCharacters(PlanningContext inputs) {
    ResourceNames names = inputs.names();
    int own = inputs.spec().name().length();
    int set =
        ResourceNames.STATEFUL_SET_LENGTH
            - longest(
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
                        longest(
                            names.clientService(NodeRole.ZOOKEEPER),
                            names.clientService(NodeRole.BROKER),
                            names.node(NodeRole.BROKER, lastBroker))),
                    inputs.spec().listeners().stream()
                        .filter(listener -> TextSyntax.isListener(listener.name()))
                        .mapToInt(listener -> service(inputs, lastBroker, listener).length()))
                .max()
                .orElse(0)
            + own;
    return Math.max(1, Math.min(set, service));
  }

  /** Returns the longest name of a Service that exposes a listener. */
  static String service(PlanningContext inputs, int broker, ListenerSpec listener) {
    ExposureNeeds needs = inputs.needs().of(listener.name()).orElseThrow();
    if (needs.bootstrapHost().isPresent()) {
      return ExposureServices.ofBootstrap(inputs.names(), listener.name(), needs);
    }
    return ExposureServices.ofBroker(inputs.names(), listener.name(), needs, broker)
        .filter(service -> !needs.machineOfOwn())
        .orElseGet(() -> inputs.names().externalService(broker, listener.name()));
  }

  private static int longest(String... names) {
    return List.of(names).stream().mapToInt(String::length).max().orElse(0);
  }

  private static void listeners(List<ListenerSpec> listeners, ProblemList problems) {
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
            "name it: expose(\"partners\", ...)");
      }
    }
  }
}
