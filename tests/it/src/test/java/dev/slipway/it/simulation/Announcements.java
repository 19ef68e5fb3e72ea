package dev.slipway.it.simulation;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Changes.Change;
import dev.slipway.kubernetes.change.Step;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The invariant that a caller makes only the writes that its changes announce, each with its verb
 * and its object.
 *
 * @param deleted the topics that the caller has asked to delete
 * @param settings the own settings of each topic before the call, and under the empty name the
 *     dynamic settings of all brokers
 * @param earlier the writes of the callers before this one
 */
record Announcements(
    Changes diff,
    Set<String> deleted,
    Map<String, Map<String, String>> settings,
    List<Write> earlier) {

  static Announcements of(Changes diff, Simulation simulation, List<Write> earlier) {
    return new Announcements(diff, Set.of(), settings(simulation), List.copyOf(earlier));
  }

  static Map<String, Map<String, String>> settings(Simulation simulation) {
    Map<String, Map<String, String>> settings = new HashMap<>();
    return simulation.read(() -> {
      simulation.kafka.topics.forEach(
          (name, topic) -> settings.put(name, Map.copyOf(topic.settings)));
      settings.put("", Map.copyOf(simulation.kafka.dynamic("")));
      return settings;
    });
  }

  /** The writes that no diff lists, besides the Lease and the notes. */
  private enum Unlisted {
    /** The stored plan. */
    STATE(write ->
        write.resource().equals("configmaps")
            && write.name().endsWith("-slipway")
            && !write.request().equals("DELETE")),
    /** The annotation after which a kubelet updates the mounted Secrets of a pod at once. */
    MOUNTED_SECRETS(
        write -> write.resource().equals("pods") && write.detail().equals("slipway-notes")),
    PROBE_TOPIC(write ->
        write.name().equals(ClusterPlan.PROBE_TOPIC) && !write.request().equals("deleteTopics")),
    PREFERRED_LEADERS(
        write -> write.request().equals("electLeaders") && write.detail().equals("PREFERRED"));

    @SuppressWarnings("ImmutableEnumChecker")
    private final Predicate<Write> matches;

    Unlisted(Predicate<Write> matches) {
      this.matches = matches;
    }
  }

  void check(Simulation simulation, List<Write> writes) {
    unannounced(writes, settings(simulation))
        .forEach(write -> simulation.require(false, "the diff hasn't announced " + write));
  }

  /** Returns the writes that violate the invariant. */
  List<Write> unannounced(List<Write> writes, Map<String, Map<String, String>> settingsAfterwards) {
    boolean isEmpty = NoWork.isEmpty(diff) && deleted.isEmpty();
    return writes.stream()
        .filter(write -> !write.isOfLease() && !write.isNote() && !write.isRequestForPortRange())
        // The diff of a takeover doesn't describe finish(), which stores its progress, too.
        .filter(write -> !write.isOfTakeover())
        .filter(write ->
            isEmpty
                || !(Stream.of(Unlisted.values()).anyMatch(one -> one.matches.test(write))
                    || isListed(write)
                    || keepsValue(write, settingsAfterwards)
                    || isUnreadSharedQuota(write)
                    || followsFromStep(write)
                    || new StagedWrites(diff).contains(write)
                    || followsFromTakeover(write, writes)
                    || endsReload(write)))
        .toList();
  }

  /** Checks for the quota of a client id or of all users, which only Kafka's response shows. */
  private boolean isUnreadSharedQuota(Write write) {
    return write.request().equals("alterClientQuotas")
        && write.name().isEmpty()
        && diff.summary().notCompared().stream().anyMatch(part -> part.contains("users"));
  }

  /** Checks for a setting that a request repeats, or deletes although it is absent. */
  private boolean keepsValue(Write write, Map<String, Map<String, String>> now) {
    return write.request().equals("incrementalAlterConfigs")
        && !write.isOfThrottle()
        && (write.resource().equals("topic") || (write.name().isEmpty() && earlier.contains(write)))
        && Objects.equals(
            settings.getOrDefault(write.name(), Map.of()).get(write.detail()),
            now.getOrDefault(write.name(), Map.of()).get(write.detail()));
  }

  private boolean isListed(Write write) {
    if (write.isOfThrottle()) {
      return has(Action.REMOVE, "Replication throttle", "")
          || hasStep(Step.Kind.DRAIN, Step.Kind.MOVE_VOLUMES)
          || diff.changes().stream()
              .anyMatch(
                  change -> change.object().startsWith("Topic ") && mentions(change, "replicas"));
    }
    if (write.resource().equals("persistentvolumes")) {
      return has(Action.CREATE, "Trial volumes", "") || has(Action.REMOVE, "Trial volumes", "");
    }
    if (Set.of("pods", "persistentvolumeclaims").contains(write.resource())
        && (write.name().isEmpty() || write.name().contains("-trial-"))) {
      // These objects have random names.
      return has(Action.CREATE, "Trial volumes", "")
          || (write.request().equals("DELETE") && has(Action.REMOVE, "Trial volumes", ""))
          || (write.name().isEmpty() && isListedObject(write));
    }
    return switch (write.resource()) {
      case "topic" -> isListedOfTopic(write);
      case "broker" ->
          diff.changes().stream()
              .anyMatch(change ->
                  change.object().equals("all brokers")
                      ? hasStep(Step.Kind.STOP) || mentions(change, write.detail())
                      // A dynamic value would hide the setting for which a broker restarts.
                      : change.action() == Action.RESTART && mentions(change, write.detail()));
      case "user" -> isListedOfUser(write);
      case "cluster" -> isListedOfCluster(write);
      default -> isListedObject(write);
    };
  }

  private boolean isListedObject(Write write) {
    return diff.changes().stream()
        .anyMatch(change -> names(change, write) && hasVerb(change.action(), write));
  }

  private boolean isListedOfTopic(Write write) {
    String topic = "Topic " + write.name();
    return switch (write.request()) {
      case "deleteTopics" -> deleted.contains(write.name());
      case "createTopics" -> has(Action.CREATE, topic, "");
      // A client may have created the topic first.
      default ->
          has(Action.PATCH, topic, write.detail()) || has(Action.CREATE, topic, write.detail());
    };
  }

  private boolean isListedOfUser(Write write) {
    String user = "User:" + write.name();
    return switch (write.request()) {
      case "createAcls" -> has(Action.CREATE, "ACL of " + write.name(), "");
      case "deleteAcls" -> has(Action.REMOVE, "ACL of " + write.name(), "");
      case "alterUserScramCredentials" ->
          write.deletesSetting()
              ? has(Action.REMOVE, user, "password")
              : has(Action.CREATE, user, "password") || has(Action.PATCH, user, "password");
      default ->
          diff.changes().stream()
              .anyMatch(change ->
                  write.name().isEmpty()
                      // The quota is that of all users, or of a client id.
                      ? change.why().matches(".*_(rate|percentage) .*")
                          && !change.object().startsWith("User:")
                      : change.object().equals(user) && !mentions(change, "password"));
    };
  }

  private boolean isListedOfCluster(Write write) {
    return switch (write.request()) {
      case "updateFeatures" -> hasStep(Step.Kind.FINALIZE);
      case "addRaftVoter" -> has(Action.CREATE, "Voter " + write.detail(), "");
      case "removeRaftVoter" -> has(Action.REMOVE, "Voter " + write.detail(), "");
      case "unregisterBroker" ->
          has(Action.REMOVE, "Pod " + Layout.CLUSTER + "-broker-" + write.detail(), "");
      default -> false;
    };
  }

  private boolean hasVerb(Action action, Write write) {
    if (!write.request().equals("DELETE")) {
      // A moving broker is stopped by a patch of its pod.
      return action == Action.CREATE
          || action == Action.PATCH
          || (action == Action.RESTART && hasStep(Step.Kind.MOVE_VOLUMES));
    }
    return action == Action.REMOVE
        || (action == Action.RESTART && write.resource().equals("pods"))
        // Its pods go on running while it gets other claim templates.
        || (action == Action.PATCH && write.resource().equals("statefulsets"));
  }

  /**
   * Checks for a write that a listed step describes as a whole, since its objects are known only
   * later.
   */
  private boolean followsFromStep(Write write) {
    return switch (write.resource()) {
      case "topic" ->
          (write.detail().equals("replicas")
                  && (hasStep(Step.Kind.DRAIN) || has(Action.REMOVE, "Reassignments", "")))
              || (write.request().equals("createTopics") && lacks("topics"));
      // The way back from TLS first completes the begun stage, which adds the users.
      case "user" ->
          hasStep(Step.Kind.UNSECURE)
              && lacks("users, since a change between plaintext and TLS is unfinished")
              && Set.of("createAcls", "alterUserScramCredentials").contains(write.request())
              && !write.deletesSetting();
      case "broker" ->
          write.detail().contains("listener")
              && (hasStep(Step.Kind.ADVERTISE)
                  || (write.detail().endsWith("ssl.keystore.location")
                      && (hasStep(Step.Kind.CREDENTIALS) || lacks("certificates"))));
      // Certificates and files get the addresses that are assigned later.
      case "secrets", "configmaps" ->
          hasStep(Step.Kind.ADVERTISE) && write.request().equals("PATCH");
      // A server that is removed restarts first if it leads. Only the summary counts it.
      case "pods" ->
          write.name().contains("-zookeeper-")
              && diff.summary().restarts()
                  > diff.changes().stream()
                      .filter(change -> change.action() == Action.RESTART)
                      .count();
      default -> false;
    };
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

  private boolean hasStep(Step.Kind... kinds) {
    return diff.steps().stream().map(Step::kind).anyMatch(Set.of(kinds)::contains);
  }

  private boolean followsFromTakeover(Write write, List<Write> writes) {
    // Each attempt repeats the labels. The diff of the first one compares topics and settings with
    // the description of the release, which lacks the changes by hand in this model.
    return writes.stream().anyMatch(Write::isOfTakeover)
        && (write.detail().equals("slipway-notes")
            || (hasStep(Step.Kind.ADOPT)
                && Set.of("topic", "broker").contains(write.resource())
                && !write.request().equals("deleteTopics")));
  }

  private boolean has(Action action, String object, String word) {
    return diff.changes().stream()
        .anyMatch(change ->
            change.action() == action && change.object().equals(object) && mentions(change, word));
  }

  private static boolean mentions(Change change, String word) {
    return word.isEmpty()
        || Pattern.compile("(?<![\\w.])" + Pattern.quote(word) + "(?![\\w.])")
            .matcher(change.why())
            .find();
  }
}
