package dev.slipway.it.simulation;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Changes.Change;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.change.Step;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The invariant that a caller makes only the writes that its diff has announced.
 *
 * @param settings the own settings of each topic at the time of the diff, and under the empty name
 *     the dynamic settings of all brokers
 * @param earlier the writes of the callers before this one
 */
record Announcements(Changes diff, Map<String, Map<String, String>> settings, List<Write> earlier) {
  static Announcements of(Changes diff, Simulation simulation, List<Write> earlier) {
    return new Announcements(diff, settings(simulation), List.copyOf(earlier));
  }

  private static Map<String, Map<String, String>> settings(Simulation simulation) {
    Map<String, Map<String, String>> settings = new HashMap<>();
    return simulation.read(
        () -> {
          simulation.kafka.topics.forEach(
              (name, topic) -> settings.put(name, Map.copyOf(topic.settings)));
          settings.put("", Map.copyOf(simulation.kafka.dynamic("")));
          return settings;
        });
  }

  /** The writes that no diff lists. */
  private enum Unlisted {
    LEASE(Write::isOfLease),
    /** The stored plan, annotations and files from which the next call continues this one. */
    PROGRESS(
        write ->
            (write.resource().matches("configmaps|secrets|persistentvolumeclaims")
                    && write.detail().equals("slipway-notes"))
                || (write.resource().equals("configmaps") && write.name().endsWith("-slipway"))
                || write.isOfTakeover()),
    /** The registrations and votes of nodes that an interrupted deployment has added or removed. */
    MEMBERS(write -> write.request().matches("unregisterBroker|(add|remove)RaftVoter")),
    /** The annotation after which a kubelet updates the mounted Secrets of a pod at once. */
    MOUNTED_SECRETS(
        write -> write.resource().equals("pods") && write.detail().equals("slipway-notes")),
    PORT_RANGE(Write::isRequestForPortRange),
    PROBE_TOPIC(write -> write.name().equals(ClusterPlan.PROBE_TOPIC)),
    PREFERRED_LEADERS(
        write -> write.request().equals("electLeaders") && write.detail().equals("PREFERRED"));

    @SuppressWarnings("ImmutableEnumChecker")
    private final Predicate<Write> matches;

    Unlisted(Predicate<Write> matches) {
      this.matches = matches;
    }
  }

  void check(Simulation simulation, Caller caller) {
    Map<String, Map<String, String>> now = settings(simulation);
    for (Write write : caller.parts) {
      simulation.require(
          Stream.of(Unlisted.values()).anyMatch(unlisted -> unlisted.matches.test(write))
              || isListed(write)
              || keepsValue(write, now)
              || followsFromStep(write)
              || followsFromOtherWrite(write, caller)
              || endsReload(write),
          "the diff hasn't announced " + write);
    }
  }

  /** Checks for a setting that a request repeats, or deletes although it is absent. */
  private boolean keepsValue(Write write, Map<String, Map<String, String>> now) {
    return write.request().equals("incrementalAlterConfigs")
        && (write.resource().equals("topic") || (write.name().isEmpty() && earlier.contains(write)))
        && Objects.equals(
            settings.getOrDefault(write.name(), Map.of()).get(write.detail()),
            now.getOrDefault(write.name(), Map.of()).get(write.detail()));
  }

  private boolean isListed(Write write) {
    return switch (write.resource()) {
      case "topic" ->
          has(
              change ->
                  change.object().equals("Topic " + write.name())
                      && (change.action() == Changes.Action.CREATE
                          || change.why().contains(write.detail())));
      case "broker" ->
          has(
              change ->
                  change.object().equals("all brokers")
                      ? hasStep(Step.Kind.STOP) || change.why().contains(write.detail())
                      // A dynamic value would hide the setting for which a broker restarts.
                      : change.action() == Changes.Action.RESTART
                          && change.why().contains(write.detail()));
      case "user" ->
          has(
              change ->
                  Set.of("ACL of " + write.name(), "User:" + write.name())
                      .contains(change.object()));
      case "cluster" -> write.request().equals("updateFeatures") && hasStep(Step.Kind.FINALIZE);
      default -> has(change -> names(change, write));
    };
  }

  /**
   * Checks for a write that a listed step describes as a whole, since its objects are known only
   * later.
   */
  private boolean followsFromStep(Write write) {
    boolean isStaged =
        hasStep(
            Step.Kind.REPEAT,
            Step.Kind.MIGRATE,
            Step.Kind.FINISH,
            Step.Kind.UNSECURE,
            Step.Kind.ADOPT);
    return switch (write.resource()) {
      case "topic" ->
          (write.detail().equals("replicas") && hasStep(Step.Kind.DRAIN))
              || (write.request().equals("createTopics") && lacks("topics"));
      case "user" -> false;
      case "broker" ->
          write.detail().contains("listener")
              && (isStaged
                  || hasStep(Step.Kind.ADVERTISE)
                  || (write.detail().endsWith("ssl.keystore.location")
                      && (hasStep(Step.Kind.CREDENTIALS) || lacks("certificates"))));
      case "cluster" -> write.request().equals("returnToZooKeeper") && hasStep(Step.Kind.MIGRATE);
      case "persistentvolumeclaims" ->
          isStaged
              && (!write.request().equals("DELETE") || diff.summary().has(Risk.Kind.DELETES_DATA));
      case "namespaces" -> false;
      // Certificates and files get the addresses that are assigned later.
      case "secrets", "configmaps" ->
          isStaged || (hasStep(Step.Kind.ADVERTISE) && write.request().equals("PATCH"));
      // A server that is removed restarts first if it leads. Only the summary counts it.
      case "pods" ->
          isStaged
              || (write.name().contains("-zookeeper-")
                  && diff.summary().restarts()
                      > diff.changes().stream()
                          .filter(change -> change.action() == Changes.Action.RESTART)
                          .count());
      default -> isStaged;
    };
  }

  /** Checks for a write that belongs to another one of this or an earlier caller. */
  private boolean followsFromOtherWrite(Write write, Caller caller) {
    if (caller.parts.stream().anyMatch(Write::isOfTakeover)) {
      // Each attempt repeats the labels. The diff of the first one compares topics and settings
      // with the description of the release, which lacks the changes by hand in this model.
      return write.detail().equals("slipway-notes")
          || (hasStep(Step.Kind.ADOPT) && Set.of("topic", "broker").contains(write.resource()));
    }
    // The files list the members of the quorum.
    return write.resource().equals("configmaps")
        && write.request().equals("PATCH")
        && write.name().matches(".*-(broker|controller)")
        && Stream.concat(earlier.stream(), caller.parts.stream())
            .anyMatch(Unlisted.MEMBERS.matches);
  }

  /** Checks for the deletion of a key store's path that an interrupted reload has left. */
  private boolean endsReload(Write write) {
    return write.deletesSetting()
        && write.detail().endsWith("ssl.keystore.location")
        && earlier.contains(
            new Write(write.request(), write.resource(), write.name(), write.detail()));
  }

  /** Checks whether the diff says that it hasn't compared a part. */
  private boolean lacks(String part) {
    return diff.summary().notCompared().stream().anyMatch(text -> text.contains(part));
  }

  private static boolean names(Change change, Write write) {
    String kind = change.object().replaceFirst(" .*", "").toLowerCase(Locale.ROOT);
    return write.resource().startsWith(kind.replaceFirst("y$", ""))
        && (write.name().isEmpty()
            || change.object().replaceFirst(".*[ /]", "").equals(write.name()));
  }

  private boolean has(Predicate<Change> which) {
    return diff.changes().stream().anyMatch(which);
  }

  private boolean hasStep(Step.Kind... kinds) {
    return diff.steps().stream().map(Step::kind).anyMatch(Set.of(kinds)::contains);
  }
}
