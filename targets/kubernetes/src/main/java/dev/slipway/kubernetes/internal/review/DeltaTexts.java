package dev.slipway.kubernetes.internal.review;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.model.Secrets;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Changes.Change;
import dev.slipway.kubernetes.internal.json.JsonLeaves;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Prints deltas. Secrets are masked. */
public final class DeltaTexts {
  private DeltaTexts() {}

  /** Returns a text such as {@code retention.ms -1 → 3600000}. */
  public static String of(Delta delta) {
    return delta.path()
        + " "
        + JsonLeaves.change(
            delta.before().orElse(null),
            delta.after().orElse(null),
            Secrets.isSecret(delta.path()));
  }

  /** Returns one text for each topic, by its name. */
  public static Map<String, String> ofTopics(List<Delta> deltas) {
    Map<String, String> topics = new TreeMap<>();
    for (Delta delta : deltas) {
      if (delta.subject() instanceof Subject.Topic topic) {
        topics.merge(
            topic.name(),
            delta.path().equals(Subject.Topic.WHOLE)
                ? "it is new, with " + delta.after().orElseThrow()
                : of(delta),
            (first, next) -> first + ", " + next);
      }
    }
    return topics;
  }

  /** Returns a change for each ACL, password and quota. */
  public static List<Change> ofUsers(List<Delta> deltas) {
    List<Change> changes = new ArrayList<>();
    for (Delta delta : deltas) {
      Action action =
          delta.before().isEmpty()
              ? Action.CREATE
              : delta.after().isEmpty() ? Action.REMOVE : Action.PATCH;
      if (delta.subject() instanceof Subject.Acl entry) {
        changes.add(
            new Change(
                action,
                "ACL of " + entry.acl().user(),
                delta.after().or(delta::before).orElseThrow()));
      } else if (delta.subject() instanceof Subject.Password user) {
        changes.add(
            new Change(
                action, user.name(), action == Action.PATCH ? "other password" : "password"));
      } else if (delta.subject() instanceof Subject.Quotas entity) {
        changes.add(new Change(Action.PATCH, entity.name(), of(delta)));
      }
    }
    return changes;
  }
}
