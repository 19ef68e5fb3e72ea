package dev.slipway.strimzi.internal.deploying;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.slipway.core.internal.admin.Retentions;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.change.detail.ValueChange;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Resource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Gives topics values of their own before a default of the brokers gets stricter. A topic whose own
 * values change thus keeps all its records until the last step, which applies its resource.
 */
final class RetentionOrder {
  /** The stored word for a stricter default that the brokers may not have yet. */
  private static final String PENDING = "stricter-default";

  /**
   * A suffix that Kafka ignores. The topic operator sets no value whose text equals the one that
   * the topic inherits, so such a topic would follow the new default.
   */
  private static final String OTHER_SPELLING = " ";

  private final ManualChanges changes;
  private final ConfigChange brokers;

  /** The settings of topics whose defaults may get stricter. */
  private final List<String> stricter;

  private final boolean isNeeded;

  RetentionOrder(ManualChanges changes) {
    this.changes = changes;
    this.brokers = changes.brokers();
    List<String> changed =
        Retentions.OF_TOPICS.stream()
            .filter(name -> Retentions.deletesRecords(brokers.effective(name, brokers)))
            .toList();
    boolean hasStarted = changes.difference().observed().hasStarted();
    this.stricter = hasStarted && isPending() ? Retentions.OF_TOPICS : changed;
    this.isNeeded = hasStarted && !stricter.isEmpty();
  }

  /** Checks whether the operator hasn't carried out a stricter default that still applies. */
  private boolean isPending() {
    Resource kafka = brokers.present();
    return !Completion.of(kafka, Optional.of(kafka)).equals(Completion.DONE)
        && Retentions.OF_TOPICS.stream().noneMatch(brokers::changes)
        && changes.request().continues(PENDING);
  }

  boolean isNeeded() {
    return isNeeded;
  }

  /**
   * Returns the words from which the next deployment continues this one.
   *
   * @param hasDefaults whether the {@code Kafka} resource is applied
   */
  Set<String> words(boolean hasDefaults) {
    if (!isNeeded
        && changes.difference().obsolete(Kind.USER).isEmpty()
        && Stream.of(Kind.KAFKA, Kind.TOPIC, Kind.USER)
            .allMatch(kind -> changes.difference().changed(kind).isEmpty())) {
      return Set.of();
    }
    List<Delta> listed = new ArrayList<>();
    changes.configs().forEach(change -> listed.addAll(change.replaced()));
    for (ConfigChange topic : topics()) {
      interim(topic).keySet().forEach(name -> listed.add(topic.effective(name, brokers)));
    }
    List<Delta> made =
        Retentions.OF_TOPICS.stream()
            .filter(name -> hasDefaults)
            .map(name -> brokers.effective(name, brokers))
            .toList();
    Set<String> words = new TreeSet<>(changes.request().words(listed, made));
    (hasDefaults ? changes.topics().stream() : changes.configs())
        .forEach(change -> words.addAll(change.words()));
    if (isNeeded) {
      words.add(PENDING);
    }
    return Collections.unmodifiableSet(words);
  }

  /** Returns the existing topics, also those that leave the specification with their values. */
  private List<ConfigChange> topics() {
    Stream<ConfigChange> leaving =
        changes.difference().obsolete(Kind.TOPIC).stream()
            .map(topic -> new ConfigChange(topic, topic.withoutState(), Set.of(), List.of()));
    return isNeeded ? Stream.concat(changes.topics().stream(), leaving).toList() : List.of();
  }

  /** Returns the values that a topic gets first: longer specified ones, and former defaults. */
  private Map<String, String> interim(ConfigChange topic) {
    Map<String, String> values = new TreeMap<>();
    boolean isChanged = Retentions.OF_TOPICS.stream().anyMatch(topic::changes);
    if (!isChanged && Topics.isUnmanaged(topic.present())) {
      return values;
    }
    for (String name : Retentions.OF_TOPICS) {
      Delta effective = topic.effective(name, brokers);
      boolean isRaised =
          topic.changes(name)
              && topic.after().containsKey(name)
              && !Retentions.deletesRecords(effective);
      String value = (isRaised ? effective.after() : effective.before()).orElseThrow();
      boolean isOwn = isChanged || topic.before().containsKey(name);
      if (isOwn
          && stricter.contains(name)
          && Retentions.isStricter(name, Retentions.inherited(name, brokers.after()), value)) {
        values.put(name, value + OTHER_SPELLING);
      } else if (isRaised) {
        values.put(name, value);
      }
    }
    return values;
  }

  /** Returns the steps of a deployment with this one, which precedes that of the operator. */
  List<ChangeStep> addTo(List<ChangeStep> others) {
    List<ChangeItem> items = new ArrayList<>();
    for (ConfigChange topic : topics()) {
      interim(topic).forEach((name, value) -> items.add(item(topic, name, value.strip())));
    }
    List<ChangeStep> steps = new ArrayList<>(others);
    if (!items.isEmpty()) {
      Set<Step.Kind> later = Set.of(Step.Kind.OPERATOR, Step.Kind.TOPICS, Step.Kind.REMOVE);
      long earlier = steps.stream().takeWhile(step -> !later.contains(step.kind())).count();
      steps.add((int) earlier, new ChangeStep(Step.Kind.SETTINGS, "topics", items));
    }
    return steps;
  }

  private static ChangeItem item(ConfigChange topic, String name, String value) {
    String before = topic.before().get(name);
    return ChangeItem.of(
        Action.PATCH,
        ChangeSubject.topic(topic.subject().name()),
        before != null && SettingValues.areSame(name, before, value)
            ? ChangeReason.DESCRIBED.of(name + " is set again, since the topic may only inherit it")
            : ValueChange.of(Delta.of(topic.subject(), name, before, value)));
  }

  /**
   * Applies those values, and waits until Kafka has them. Other changes of these topics follow at
   * the end, since they may need the new brokers.
   *
   * @throws ApplyException if the operator refuses such a topic
   * @throws NotReadyException if the time is over
   */
  void protectTopics(
      ResourceClient client, RequestExecutor requests, ProgressTracker tracker, boolean force) {
    List<Supplier<Resource>> writes = new ArrayList<>();
    for (ConfigChange topic : topics()) {
      Map<String, String> values = interim(topic);
      if (!values.isEmpty()) {
        ObjectNode json = topic.desired().json().deepCopy();
        json.withObject("/metadata/annotations").remove(Ownership.APPLIED);
        json.set("spec", topic.present().json().path("spec").deepCopy());
        values.forEach(json.withObject("/spec/config")::put);
        boolean takesOver = !Collections.disjoint(values.keySet(), topic.present().foreignFields());
        writes.add(() -> client.apply(new Resource(Kind.TOPIC, json), force || takesOver, false));
      }
    }
    if (!writes.isEmpty()) {
      await(requests.atOnce(writes), client, tracker);
    }
  }

  private static void await(List<Resource> topics, ResourceClient client, ProgressTracker tracker) {
    tracker.report(
        "topics",
        "waiting until these topics have their own retention, before the default changes: "
            + ShortList.of(topics.stream().map(Resource::topicName).toList(), 20));
    try (ClusterWatch watch = ClusterWatch.open(client, Kind.TOPIC)) {
      Supplier<Completion> progress =
          () -> Completion.of(topics.stream().map(topic -> progress(topic, watch)));
      watch.await(tracker.left(), () -> progress.get().state() != Completion.State.WAITING);
      new RetentionChecks(client.names()).requireSet(progress.get());
    }
  }

  private static Completion progress(Resource topic, ClusterWatch watch) {
    Optional<Resource> current = watch.current(topic);
    if (Topics.isUnmanaged(topic)) {
      return new Completion(Completion.State.REFUSED, topic + " isn't managed");
    }
    return current.filter(now -> now.is("Unmanaged")).isPresent()
        ? Completion.waiting(topic + " isn't managed yet")
        : Completion.of(topic, current);
  }
}
