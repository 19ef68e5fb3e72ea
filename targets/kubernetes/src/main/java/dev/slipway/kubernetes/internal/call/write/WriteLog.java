package dev.slipway.kubernetes.internal.call.write;

import dev.slipway.core.internal.admin.Retentions;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.internal.write.KafkaWrite;
import dev.slipway.core.plan.ClusterPlan;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The changes that the admitted requests of a call have made. Its texts have no values, and so no
 * secret.
 */
public final class WriteLog {

  private static final int MAX_NAMES = 5;

  private final Map<String, Set<String>> names = new LinkedHashMap<>();
  private final Set<Delta> deletingRecords = new HashSet<>();

  /** The deletions of the settings that the call has written with the value that they had. */
  private final Set<Delta> unchanged = new HashSet<>();

  private Runnable listener = () -> {};

  /** Sets an action that runs for each further change. Notes of progress are no changes. */
  public synchronized void onChange(Runnable action) {
    listener = action;
  }

  synchronized void add(String verb, HasMetadata object) {
    add(verb + " " + object.getKind(), object.getMetadata().getName());
  }

  /** Returns the effective changes that have deleted records. */
  synchronized Set<Delta> deletingRecords() {
    return Set.copyOf(deletingRecords);
  }

  /** Checks for the deletion of a value that has only protected a topic during the call. */
  synchronized boolean restoresDefault(Delta change) {
    return unchanged.contains(change);
  }

  synchronized void add(KafkaWrite write) {
    write.effective().stream().filter(Retentions::deletesRecords).forEach(deletingRecords::add);
    write.deltas().stream()
        .filter(delta -> delta.before().isPresent() && delta.before().equals(delta.after()))
        .forEach(delta ->
            unchanged.add(
                Delta.of(delta.subject(), delta.path(), delta.before().orElse(null), null)));
    switch (write.kind()) {
      case VALUES -> write.deltas().forEach(this::add);
      case FEATURES -> add("raise", "feature versions");
      case UNCLEAN_ELECTION -> add("elect", "leaders that are not in sync");
      case ZNODES -> add("change", "znodes");
      case GROUP_OFFSETS -> add("set", "offsets of groups");
      case CLIENT_SETTINGS -> add("change", "settings of groups or client metrics");
      // These follow from other changes.
      case ROLES -> {}
    }
  }

  private void add(Delta delta) {
    Subject subject = delta.subject();
    if (subject instanceof Subject.Settings) {
      add("change broker setting", delta.path());
    } else if (!(subject instanceof Subject.Topic)) {
      add("change", subject.name());
    } else if (!subject.name().equals(ClusterPlan.PROBE_TOPIC)) {
      boolean isWhole = delta.path().equals(Subject.Topic.WHOLE);
      add(
          !isWhole ? "change topic" : delta.after().isPresent() ? "create topic" : "delete topic",
          subject.name());
    }
  }

  private void add(String action, String name) {
    names.computeIfAbsent(action, first -> new LinkedHashSet<>()).add(PrintableText.escaped(name));
    listener.run();
  }

  /**
   * Returns a text for each kind of change, such as {@code create topic a, b}, and forgets them.
   */
  public synchronized List<String> drain() {
    List<String> texts = new ArrayList<>();
    names.forEach(
        (action, own) -> texts.add(action + " " + ShortList.of(List.copyOf(own), MAX_NAMES)));
    names.clear();
    return texts;
  }
}
