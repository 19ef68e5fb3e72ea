package dev.slipway.kubernetes.internal.call.state;

import dev.slipway.core.internal.copy.MigrationCopies;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.internal.user.PlannedUsers;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.TopicPlan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The names of some topics and users.
 *
 * @param keys the digests of the keys that callers have given their updates
 */
public record Entities(Set<String> topics, Set<String> users, Set<String> keys) {

  public static final Entities NONE = new Entities(Set.of(), Set.of());

  private static final String TOPIC = "topic:";
  private static final String USER = "user:";

  /**
   * The beginning of the word of a key. No topic can have such a name. Earlier versions keep it
   * when they rewrite the state, but drop words of an unknown kind.
   */
  private static final String KEY = TOPIC + "#";

  public Entities(Set<String> topics, Set<String> users) {
    this(topics, users, Set.of());
  }

  /** Returns the identifier of an update with a key. */
  public static Entities ofKey(String digest) {
    return new Entities(Set.of(), Set.of(), Set.of(digest));
  }

  /** Returns those that differ between two specifications. */
  public static Entities between(ClusterSpec before, ClusterSpec after) {
    return new Entities(
        differing(before.kafka().topics(), after.kafka().topics(), TopicSpec::name),
        differing(usersOf(before), usersOf(after), UserSpec::name));
  }

  /** Returns the users that differ between two plans, also those that no specification names. */
  public static Entities usersBetween(ClusterPlan before, ClusterPlan after) {
    return new Entities(
        Set.of(), differing(PlannedUsers.of(before), PlannedUsers.of(after), UserPlan::name));
  }

  /** Returns the paths of the options that differ, besides topics and users. */
  public static List<String> otherDifferences(ClusterSpec before, ClusterSpec after) {
    List<String> paths = new ArrayList<>(MigrationCopies.differences(before, after));
    paths.remove("kafka.topics");
    if (before
        .security()
        .map(MigrationCopies::withoutUsers)
        .equals(after.security().map(MigrationCopies::withoutUsers))) {
      paths.remove("security");
    }
    return paths;
  }

  public static List<UserSpec> usersOf(ClusterSpec spec) {
    return spec.security().map(SecuritySpec::users).orElse(List.of());
  }

  private static <T> Set<String> differing(
      List<T> before, List<T> after, Function<T, String> name) {
    Set<T> same = new HashSet<>(before);
    same.retainAll(new HashSet<>(after));
    return Stream.concat(before.stream(), after.stream())
        .filter(one -> !same.contains(one))
        .map(name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns all that a specification has. */
  public static Entities of(ClusterSpec spec) {
    return new Entities(
        spec.kafka().topics().stream().map(TopicSpec::name).collect(Collectors.toSet()),
        usersOf(spec).stream().map(UserSpec::name).collect(Collectors.toSet()));
  }

  /** Reads the {@link #words()} of an annotation. */
  static Entities of(Collection<String> words) {
    return new Entities(
        Words.after(TOPIC, words.stream().filter(word -> !word.startsWith(KEY)).toList()),
        Words.after(USER, words),
        Words.after(KEY, words));
  }

  /** Returns a new set with a word for each topic, user and key. */
  Set<String> words() {
    return Stream.of(
            topics.stream().map(TOPIC::concat),
            users.stream().map(USER::concat),
            keys.stream().map(KEY::concat))
        .flatMap(words -> words)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  public boolean isEmpty() {
    return topics.isEmpty() && users.isEmpty() && keys.isEmpty();
  }

  public Entities with(Entities others) {
    Set<String> words = words();
    words.addAll(others.words());
    return of(words);
  }

  public Entities without(Entities others) {
    Set<String> words = words();
    words.removeAll(others.words());
    return of(words);
  }

  /** Returns those that are also among the others. */
  public Entities among(Entities others) {
    return without(without(others));
  }

  public List<TopicPlan> topicsIn(ClusterPlan plan) {
    return plan.topics().stream().filter(topic -> topics.contains(topic.name())).toList();
  }

  /** Returns a specification with only these topics and users, which is quick to compare. */
  public ClusterSpec extract(ClusterSpec spec) {
    return ClusterSpec.builder()
        .quorum(spec.quorum())
        .kafka(kafka ->
            spec.kafka().topics().stream()
                .filter(topic -> topics.contains(topic.name()))
                .forEach(kafka.brokers(1)::topic))
        .security(security ->
            usersOf(spec).stream()
                .filter(user -> users.contains(user.name()))
                .forEach(security::user))
        .build();
  }

  /** Returns a copy of a specification in which these topics and users are as in another one. */
  public ClusterSpec copy(ClusterSpec from, ClusterSpec to) {
    ClusterSpec own = extract(from);
    Entities removed = without(of(own));
    ClusterSpec copy = to;
    for (String topic : removed.topics) {
      copy = copy.withoutTopic(topic);
    }
    for (String user : removed.users) {
      copy = copy.withoutUser(user);
    }
    ClusterSpec.Builder builder =
        copy.toBuilder().kafka(kafka -> own.kafka().topics().forEach(kafka::topic));
    if (!usersOf(own).isEmpty()) {
      builder.security(security -> usersOf(own).forEach(security::user));
    }
    return builder.build();
  }

  /** Returns each topic and each user on its own. */
  public Stream<Entities> each() {
    return new Entities(topics, users).words().stream().map(word -> of(Set.of(word)));
  }
}
