package dev.slipway.it.simulation;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.internal.change.json.JsonLeaves;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A diff with the state from which it was made, to compare it with what a deployment has done. */
record Approval(Simulation simulation, Changes diff, ClusterState before, int restartsBefore) {

  static Approval of(Simulation simulation, KubernetesTarget target, ClusterSpec spec) {
    return new Approval(
        simulation,
        target.diff(spec),
        ClusterState.of(simulation),
        simulation.read(simulation.kubernetes.restarted::size));
  }

  String text() {
    return diff.summary().approval();
  }

  /** Checks that each change since the diff was in it, with its risk. */
  void check() {
    ClusterState after = ClusterState.of(simulation);
    // All settings of a new cluster are in new objects.
    boolean isNew = before.settings().isEmpty();
    after
        .topics()
        .forEach((topic, fields) -> {
          Map<String, String> former = before.topics().get(topic);
          if (former != null) {
            checkFields(topic, former, fields);
          } else if (diff.summary().notCompared().stream()
              .noneMatch(part -> part.startsWith("topics"))) {
            requireStep(topic);
          }
        });
    if (!isNew) {
      checkFields("", before.settings(), after.settings());
      checkRestarts();
    }
    Stream.concat(before.users().stream(), after.users().stream())
        .filter(entry -> before.users().contains(entry) != after.users().contains(entry))
        .forEach(entry -> checkUser(entry, after.users().contains(entry)));
    String version = before.quorum().get("metadata.version");
    if (version != null
        && !version.equals(after.quorum().getOrDefault("metadata.version", version))) {
      requireRisk(Risk.Kind.IRREVERSIBLE, "");
    }
    if (before.objects().stream()
        .anyMatch(
            name -> name.startsWith("PersistentVolumeClaim") && !after.objects().contains(name))) {
      requireRisk(Risk.Kind.DELETES_DATA, "volumes");
    }
  }

  private void checkFields(String topic, Map<String, String> former, Map<String, String> now) {
    for (String field : JsonLeaves.differing(former, now)) {
      // Brokers don't report a secret, so after an interruption only its restarts are known.
      if (field.contains("throttled")
          || (field.startsWith("reporter")
              && diff.summary().specification().isEmpty()
              && diff.summary().restarts() > 0)) {
        continue;
      }
      requireLine(topic, field);
      if (field.equals("partitions")) {
        requireRisk(Risk.Kind.IRREVERSIBLE, topic);
      }
      if (field.endsWith("retention.ms")
          && former.containsKey(field)
          && !(former.get(field) + now.get(field)).contains(" or ")) {
        requireLine(topic, field, former.get(field));
        if (Long.compareUnsigned(
                Long.parseLong(now.getOrDefault(field, inheritedRetention())),
                Long.parseLong(former.get(field)))
            < 0) {
          requireRisk(Risk.Kind.DELETES_DATA, topic + " " + field);
        }
      }
    }
  }

  /** Returns the retention of a topic that has none of its own. */
  private String inheritedRetention() {
    Map<String, String> brokers = ClusterState.of(simulation).settings();
    String hours = brokers.getOrDefault("log.retention.hours", "168");
    String millis =
        brokers.getOrDefault(
            "log.retention.ms",
            hours.contains(" or ")
                ? "0"
                : String.valueOf(Duration.ofHours(Long.parseLong(hours)).toMillis()));
    return millis.contains(" or ") ? "0" : millis;
  }

  private void checkUser(String entry, boolean isAdded) {
    String[] words = entry.split(" ", -1);
    // The way back from TLS first completes the begun stage, which adds the users.
    if (!isAdded
        || !diff.summary()
            .notCompared()
            .contains("users, since a change between plaintext and TLS is unfinished")) {
      requireStep(words[0]);
    }
    if (words[1].equals("ALLOW") && !isAdded) {
      requireRisk(Risk.Kind.INTERRUPTS_CLIENTS, words[0]);
    }
  }

  private void checkRestarts() {
    List<String> all = simulation.read(() -> List.copyOf(simulation.kubernetes.restarted));
    Set<String> restarted = new TreeSet<>(all.subList(restartsBefore, all.size()));
    simulation.require(
        restarted.size() <= diff.summary().restarts(),
        "the diff counts "
            + diff.summary().restarts()
            + " restarts, but these pods have restarted: "
            + restarted);
  }

  private void requireStep(String name) {
    simulation.require(
        diff.changes().stream().anyMatch(change -> change.object().contains(name)),
        "no step of the diff has " + name);
  }

  private void requireLine(String... words) {
    simulation.require(
        diff.explain().lines().anyMatch(line -> Stream.of(words).allMatch(line::contains)),
        "no line of the diff has " + String.join(" ", words).strip());
  }

  private void requireRisk(Risk.Kind kind, String words) {
    simulation.require(
        diff.summary().risks().stream()
            .anyMatch(risk -> risk.kind() == kind && risk.description().contains(words.strip())),
        "the diff lacks the risk " + kind + " for " + words.strip());
  }
}
