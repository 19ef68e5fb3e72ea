package dev.slipway.kubernetes.internal.call.write;

import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.plan.ClusterPlan;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The topics and users whose manual changes a caller has asked to undo.
 *
 * @param users the names of users, or their principals without {@code User:}
 * @param brokers whether the settings of the brokers are named
 */
public record UndoneChanges(Set<String> topics, Set<String> users, boolean brokers) {
  public static final UndoneChanges NONE = new UndoneChanges(Set.of(), Set.of(), false);

  private static final String TOPIC = "topic/";
  private static final String USER = "user/";
  private static final String BROKERS = "brokers";

  /** Returns a copy with further names as users type them, such as {@code topic/orders}. */
  public UndoneChanges with(List<String> names) {
    Set<String> allTopics = new TreeSet<>(topics);
    Set<String> allUsers = new TreeSet<>(users);
    for (String name : names) {
      if (name.matches(TOPIC + "[\\w.-]+")) {
        allTopics.add(name.substring(TOPIC.length()));
      } else if (name.matches(USER + "(User:)?+\\S.*")) {
        allUsers.add(name.substring(USER.length()).replaceFirst("^User:", ""));
      } else if (!name.equals(BROKERS)) {
        throw new IllegalArgumentException(
            Operation.UNDO_MANUAL_CHANGES
                + ": '"
                + PrintableText.of(name)
                + "' (expected: topic/NAME, user/NAME or brokers)"
                + "\n  fix: pass each topic and user on its own, with its whole name, such as topic/orders");
      }
    }
    return new UndoneChanges(allTopics, allUsers, brokers || names.contains(BROKERS));
  }

  /** Returns a copy with further users. */
  public UndoneChanges withUsers(Set<String> others) {
    Set<String> all = new TreeSet<>(users);
    all.addAll(others);
    return new UndoneChanges(topics, all, brokers);
  }

  /** Returns a copy that also has the principals that the named users have in a plan. */
  public UndoneChanges withPrincipalsIn(ClusterPlan plan) {
    return withUsers(UpdateScope.Users.of(users, List.of(plan), Set.of()).principals());
  }

  /** Checks whether a part of Kafka is named. */
  public boolean covers(Subject subject) {
    if (subject instanceof Subject.Topic) {
      return topics.contains(subject.name());
    }
    return subject instanceof Subject.Settings
        ? brokers
        : users.contains(subject.name().replaceFirst("^User:", ""));
  }

  /** Returns the name by which a caller undoes the manual changes of a part of Kafka. */
  public static String nameOf(Subject subject) {
    if (subject instanceof Subject.Topic) {
      return TOPIC + subject.name();
    }
    return subject instanceof Subject.Settings
        ? BROKERS
        : USER + subject.name().replaceFirst("^User:", "");
  }
}
