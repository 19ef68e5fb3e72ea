package dev.slipway.kubernetes.internal.engine.review;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Reason;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.model.PatchOperation;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.kubernetes.internal.call.changeset.KafkaChanges;
import dev.slipway.kubernetes.internal.call.changeset.OptionChanges;
import dev.slipway.kubernetes.internal.change.detail.Cause;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeValue;
import dev.slipway.kubernetes.internal.change.detail.FieldPath;
import dev.slipway.kubernetes.internal.change.detail.OptionChange;
import dev.slipway.kubernetes.internal.change.detail.ValueChange;
import dev.slipway.kubernetes.internal.change.json.JsonLeaves;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The options in which two specifications differ. */
public final class SpecChanges {
  private static final ObjectReader TREES = new ObjectMapper().reader();

  private static final FieldPath TOPICS = FieldPath.of("kafka", "topics");
  private static final FieldPath PATCHES = FieldPath.of("patches");
  private static final FieldPath LISTENERS = FieldPath.of("listeners");
  private static final FieldPath ALERT_AFTER = FieldPath.of("monitoring", "prometheus", "patience");

  /** The lists of which an added or removed element is one change. */
  private static final List<FieldPath> LISTS =
      List.of(TOPICS, FieldPath.of("security", "users"), LISTENERS);

  /** The options whose type is a duration. */
  static final Set<FieldPath> DURATIONS =
      Set.of(
          FieldPath.of("kafka", "pod", "gracePeriod"),
          FieldPath.of("quorum", "pod", "gracePeriod"),
          FieldPath.of("migration", "controllers", "pod", "gracePeriod"),
          FieldPath.of("monitoring", "prometheus", "retention"),
          FieldPath.of("monitoring", "prometheus", "interval"),
          ALERT_AFTER);

  /** The options that the line of an added part has. */
  private static final List<FieldPath> OUTLINED =
      List.of(
          LISTENERS,
          FieldPath.of("mesh", "kind"),
          FieldPath.of("monitoring", "nodes"),
          FieldPath.of("monitoring", "dashboards"),
          FieldPath.of("monitoring", "prometheus", "storage", "kind"),
          FieldPath.of("monitoring", "prometheus", "storage", "size"));

  private final Map<FieldPath, ChangeValue> before;
  private final Map<FieldPath, ChangeValue> after;

  /** The options that differ, with their secrets. */
  private final List<ValueChange> options;

  /** The optional parts that only one specification has. */
  private final List<OptionChange.OfPart> parts = new ArrayList<>();

  private final Map<FieldPath, ChangeValue> defaults;

  /** Compares the deployed specification with the next one. */
  public SpecChanges(ClusterSpec deployed, ClusterSpec next, SpecJson json) {
    boolean areEqual = deployed.equals(next);
    before = areEqual ? Map.of() : leaves(deployed, json);
    after = areEqual ? Map.of() : leaves(next, json);
    Map<FieldPath, String> former = SpecOutline.optionalParts(deployed);
    SpecOutline.optionalParts(next)
        .forEach((path, outline) -> {
          if (former.remove(path) == null) {
            parts.add(new OptionChange.OfPart(path, true, outline, List.of()));
          }
        });
    former.keySet().forEach(path -> parts.add(new OptionChange.OfPart(path, false, "", List.of())));
    defaults =
        parts.isEmpty()
            ? Map.of()
            : leaves(
                ClusterSpec.builder()
                    .quorum(next.quorum())
                    .kafka(kafka -> kafka.brokers(1))
                    .security(SecuritySpec.builder().build())
                    .monitoring(MonitoringSpec.builder().consumerLag().prometheus().build())
                    .build(),
                json);
    options =
        JsonLeaves.changes(before, after).stream().filter(option -> !isUnknown(option)).toList();
  }

  /**
   * Returns the entries of a map in the next specification; none if the specifications are equal.
   */
  Map<String, String> entriesAfter(FieldPath map) {
    return after.entrySet().stream()
        .filter(leaf -> leaf.getKey().size() == map.size() + 1 && leaf.getKey().startsWith(map))
        .collect(Collectors.toMap(leaf -> leaf.getKey().name(-1), leaf -> leaf.getValue().text()));
  }

  private static Map<FieldPath, ChangeValue> leaves(ClusterSpec spec, SpecJson json) {
    try {
      Map<FieldPath, ChangeValue> leaves =
          JsonLeaves.byPath(TREES.readTree(json.write(spec)).path("spec"));
      for (FieldPath path : DURATIONS) {
        leaves.computeIfPresent(
            path, (same, value) -> new ChangeValue(value.text(), ChangeValue.Type.DURATION));
      }
      leaves.keySet().removeIf(path -> path.startsWith(PATCHES));
      spec.patches().stream()
          .collect(
              Collectors.groupingBy(
                  patch -> PATCHES.element(patch.kind() + "/" + patch.name()),
                  Collectors.flatMapping(
                      patch -> patch.operations().stream().map(PatchOperation::toString),
                      Collectors.joining("; "))))
          .forEach((path, operations) -> leaves.put(path, ChangeValue.of(operations)));
      return leaves;
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(
          "Slipway can't read the JSON that it wrote for the specification. Please report this bug.",
          e);
    }
  }

  /** Checks whether an option is a secret whose deployed value can't be read. */
  private static boolean isUnknown(ValueChange option) {
    return isSecret(option.path())
        && option.after().isPresent()
        && option.before().filter(value -> Secrets.isMasked(value.text())).isPresent();
  }

  private static boolean isSecret(FieldPath path) {
    return (path.name(-3).equals("pod") && path.name(-2).equals("environment"))
        || (path.name(-2).equals("settings") && Secrets.isSecret(path.name(-1)));
  }

  private static ValueChange masked(ValueChange option) {
    return option.maskedIf(isSecret(option.path()));
  }

  /**
   * Returns the options that differ. A topic, user or listener that only one of them has is one
   * line.
   */
  public OptionChanges changes() {
    return changes(topic -> false);
  }

  /** Returns the options, and says which added topics aren't among those that Kafka creates. */
  public OptionChanges changesWith(List<Delta> inKafka) {
    Set<String> created =
        inKafka.stream()
            .filter(KafkaChanges::createsTopic)
            .map(delta -> delta.subject().name())
            .collect(Collectors.toSet());
    return changes(topic -> !created.contains(topic));
  }

  private OptionChanges changes(Predicate<String> topicExists) {
    return new OptionChanges(
        Stream.<OptionChange>concat(
                parts.stream().filter(part -> !isInPart(part.path())),
                options.stream()
                    .filter(option -> !followsFromPart(option) && !isNameOfListener(option.path()))
                    .map(option -> line(option, topicExists))
                    .distinct())
            .toList(),
        options.stream().map(SpecChanges::masked).toList());
  }

  private boolean isInPart(FieldPath path) {
    return parts.stream()
        .anyMatch(part -> path.size() > part.path().size() && path.startsWith(part.path()));
  }

  /** Checks whether the line of an added or removed part says enough about one of its options. */
  private boolean followsFromPart(ValueChange option) {
    FieldPath path = option.path();
    return isInPart(path)
        && (option.after().isEmpty()
            || option.after().get().equals(defaults.get(path))
            || OUTLINED.stream().anyMatch(path::startsWith));
  }

  /** Checks for the name of a secured listener, which the paths of its other options have. */
  private static boolean isNameOfListener(FieldPath path) {
    return path.is("security", "listeners", path.name(2), "name");
  }

  private OptionChange line(ValueChange option, Predicate<String> topicExists) {
    Optional<ValueChange> element = element(option.path());
    if (element.isEmpty()) {
      FieldPath path =
          option.path().equals(ALERT_AFTER)
              ? ALERT_AFTER.first(2).property("alertAfter")
              : option.path();
      return new OptionChange.OfValue(masked(option).at(path), List.of());
    }
    FieldPath path = element.get().path();
    boolean isAdded = element.get().after().isPresent();
    List<Cause> consequences = new ArrayList<>();
    if (path.startsWith(TOPICS) && !isAdded) {
      consequences.add(ChangeReason.TOPIC_STAYS.of());
    } else if (path.startsWith(TOPICS) && topicExists.test(path.name(-1))) {
      consequences.add(ChangeReason.TOPIC_EXISTS.of());
    }
    return new OptionChange.OfPart(path, isAdded, "", List.copyOf(consequences));
  }

  /**
   * Returns the topic, user or listener of an option, with its name as the value, if only one
   * specification has it.
   */
  private Optional<ValueChange> element(FieldPath option) {
    return LISTS.stream()
        .filter(list -> option.startsWith(list) && option.isElement(list.size()))
        .findFirst()
        .map(list -> option.first(list.size() + 1))
        .map(path ->
            new ValueChange(
                ValueChange.Kind.FIELD,
                path,
                Optional.ofNullable(before.get(path.property("name"))),
                Optional.ofNullable(after.get(path.property("name")))))
        .filter(element -> element.before().isPresent() != element.after().isPresent());
  }

  /**
   * Returns a delta for each option, and one for each topic, user or listener that is added or
   * removed. The values aren't masked.
   */
  public List<Delta> deltas() {
    return deltas(options.stream());
  }

  /** Returns the deltas of one option of the cluster, such as {@code mesh}, and of those in it. */
  List<Delta> deltasOf(String name) {
    List<Delta> deltas = deltas(options.stream().filter(option -> option.path().startsWith(name)));
    // A part without options has no values.
    return deltas.isEmpty() ? List.of(Delta.of(new Subject.Options(), name, null, null)) : deltas;
  }

  private List<Delta> deltas(Stream<ValueChange> some) {
    return some.map(option -> element(option.path()).orElse(option))
        .map(option ->
            new Delta(
                new Subject.Options(),
                option.path().toString(),
                option.before().map(ChangeValue::text),
                option.after().map(ChangeValue::text),
                Reason.DIFFERS))
        .distinct()
        .toList();
  }
}
