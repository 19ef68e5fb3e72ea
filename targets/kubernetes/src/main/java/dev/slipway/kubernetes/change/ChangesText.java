package dev.slipway.kubernetes.change;

import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.internal.warning.WarningTexts;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject.Part;
import dev.slipway.kubernetes.internal.change.detail.DetailedList;
import dev.slipway.kubernetes.internal.change.detail.Essentials;
import dev.slipway.kubernetes.internal.change.detail.OptionChange;
import dev.slipway.kubernetes.internal.change.detail.RiskDetails;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Renders changes for a review, with the most important parts first. Long lists are shortened,
 * except for the {@link Essentials}.
 */
final class ChangesText {

  /** The steps that their changes alone don't describe. */
  private static final Set<Step.Kind> STAGES =
      Set.of(
          Step.Kind.ADOPT,
          Step.Kind.CROSS,
          Step.Kind.DRAIN,
          Step.Kind.FINALIZE,
          Step.Kind.FINISH,
          Step.Kind.MIGRATE,
          Step.Kind.REPEAT,
          Step.Kind.UNSECURE);

  private static final Set<Step.Kind> IN_KAFKA =
      Set.of(
          Step.Kind.SETTINGS,
          Step.Kind.SECURITY,
          Step.Kind.ADVERTISE,
          Step.Kind.DELETE_TOPICS,
          Step.Kind.ELECT);

  private final Changes changes;
  private final Summary summary;
  private final List<ChangeLine> lines;
  private final ChangeLines renderer = new ChangeLines();

  ChangesText(Changes changes) {
    this.changes = changes;
    this.summary = changes.summary();
    List<ChangeLine> all =
        changes.steps().stream().map(ChangeLine::of).flatMap(List::stream).toList();
    Set<ChangeSubject> created =
        all.stream()
            .filter(line -> line.action() == Action.CREATE)
            .map(ChangeLine::subject)
            .collect(Collectors.toSet());
    this.lines = all.stream().filter(line -> !fillsNewSecret(line, created)).toList();
  }

  private static boolean fillsNewSecret(ChangeLine line, Set<ChangeSubject> created) {
    return line.step() == Step.Kind.CREDENTIALS
        && line.action() == Action.PATCH
        && created.contains(line.subject());
  }

  String render() {
    String warnings = section("Warnings", WarningTexts.of(changes.warnings()).stream());
    String kept =
        section("Manual changes that are kept", summary.keptLines().map(line -> "= " + line));
    if (changes.isEmpty() && summary.notCompared().isEmpty()) {
      return ("nothing to change\n\n" + kept + warnings).strip();
    }
    String sections =
        section(
                "A deployment would be refused",
                renderer.withReasons(lines.stream().filter(ChangesText::isRefused)))
            + section("Risks", risks())
            + section(
                "Not compared, so a deployment may change more",
                summary.notCompared().stream().map(part -> "? " + part))
            + section("Specification", options())
            + section("Restarts", restarts())
            + section(
                "Stages",
                changes.steps().stream()
                    .filter(step -> STAGES.contains(step.kind()))
                    .filter(step -> ChangeLine.of(step).stream().noneMatch(ChangesText::isRefused))
                    .flatMap(this::stage))
            + section("Kafka", renderer.withReasons(accepted(IN_KAFKA::contains)))
            + section(
                "Kubernetes",
                renderer.ofObjects(
                    accepted(kind ->
                        kind != Step.Kind.RESTART
                            && !STAGES.contains(kind)
                            && !IN_KAFKA.contains(kind))));
    return sections
        + kept
        + warnings
        + totals()
        + (renderer.hasOmitted() ? " " + Operation.EXPLAIN + " has the full list." : "");
  }

  private static String section(String title, Stream<String> lines) {
    String text = lines.map(line -> "  " + line + "\n").collect(Collectors.joining());
    return text.isEmpty() ? "" : title + "\n" + text + "\n";
  }

  private static boolean isRefused(ChangeLine line) {
    return line.action() == Action.REFUSE;
  }

  private Stream<ChangeLine> accepted(Predicate<Step.Kind> kinds) {
    return lines.stream().filter(line -> kinds.test(line.step()) && !isRefused(line));
  }

  /** Returns each consequence, and below it the parts of the cluster that it concerns. */
  private Stream<String> risks() {
    List<Risk> risks = summary.risks();
    Optional<List<RiskDetails>> details = DetailedList.details(risks, RiskDetails.class);
    return IntStream.range(0, risks.size())
        .mapToObj(index ->
            details
                .map(all -> new Risk(risks.get(index).kind(), description(all.get(index))))
                .orElse(risks.get(index)))
        .map(risk -> "! " + risk);
  }

  /** Puts each part on a line of its own, unless all fit into one. */
  private static String description(RiskDetails risk) {
    String joined = String.join(", ", risk.parts());
    List<String> parts =
        joined.isEmpty() || joined.length() > ChangeLines.MAX_WIDTH
            ? risk.parts()
            : List.of(joined);
    return risk.consequence()
        + parts.stream().map(part -> "\n      " + part).collect(Collectors.joining());
  }

  /** Returns the options with the signs of their actions. Lines without details have no sign. */
  private Stream<String> options() {
    return DetailedList.details(summary.specification(), OptionChange.class)
        .map(options ->
            ChangeLines.groups(options.stream(), OptionChange::group)
                .flatMap(
                    similar -> renderer.first(similar, Essentials::include, OptionChange::signed)))
        .orElseGet(summary.specification()::stream);
  }

  private Stream<String> restarts() {
    Set<ChangeSubject> restarting =
        accepted(Step.Kind.RESTART::equals).map(ChangeLine::subject).collect(Collectors.toSet());
    long listed =
        accepted(Step.Kind.RESTART::equals).count()
            + accepted(Step.Kind.MOVE_VOLUMES::equals)
                .filter(
                    line -> line.action() == Action.RESTART && !restarting.contains(line.subject()))
                .count();
    long later = summary.restarts() - listed;
    return Stream.concat(
        changes.steps().stream().flatMap(this::restarts),
        later > 0
            ? Stream.of(
                "Restart up to "
                    + Quantities.count(later, listed > 0 ? "more pod" : "pod")
                    + " later in the deployment.")
            : Stream.empty());
  }

  private Stream<String> restarts(Step step) {
    if (mayRestartByOperator(step)) {
      return Stream.of(
          "The Strimzi operator restarts pods, one at a time, if the change requires it.");
    }
    long moving =
        step.changes().stream().filter(change -> change.action() == Action.RESTART).count();
    if (step.kind() == Step.Kind.MOVE_VOLUMES && moving > 0) {
      return Stream.of(
          "Restart "
              + Quantities.count(moving, "pod")
              + (moving > 1 ? ", one at a time," : "")
              + " to "
              + step.title()
              + ".");
    }
    return step.kind() == Step.Kind.RESTART
            && ChangeLine.of(step).stream().noneMatch(ChangesText::isRefused)
        ? RestartLines.of(step, renderer)
        : Stream.empty();
  }

  private static boolean mayRestartByOperator(Step step) {
    return step.kind() == Step.Kind.OPERATOR
        && step.changes().stream().anyMatch(change -> change.action() == Action.PATCH);
  }

  private Stream<String> stage(Step step) {
    return Stream.concat(
        Stream.of(step.heading()),
        renderer.withReasons(ChangeLine.of(step).stream()).map(line -> "  " + line));
  }

  private String totals() {
    List<String> parts =
        new ArrayList<>(
            List.of(
                count(Action.CREATE) + " to add",
                count(Action.PATCH) + " to change",
                count(Action.REMOVE) + " to remove"));
    if (changes.steps().stream().noneMatch(ChangesText::mayRestartByOperator)) {
      parts.add(
          Quantities.count(
                  summary.restarts() > 0 ? summary.restarts() : count(Action.RESTART), "pod")
              + " to restart"
              + (restartsRepeatedly() ? " (some more than once)" : ""));
    }
    if (count(Action.REFUSE) > 0) {
      parts.add(count(Action.REFUSE) + " refused");
    }
    if (!summary.risks().isEmpty()) {
      parts.add(Quantities.count(summary.risks().size(), "risk"));
    }
    if (!summary.kept().isEmpty()) {
      parts.add(summary.kept().size() + " kept");
    }
    return "Total: " + String.join(", ", parts) + ".";
  }

  /** Checks whether a later stage restarts brokers that another step restarts, too. */
  private boolean restartsRepeatedly() {
    return changes.steps().stream()
            .filter(step ->
                ChangeLine.of(step).stream()
                    .anyMatch(
                        line -> line.action() == Action.RESTART && hasBrokers(line.subject())))
            .count()
        > 1;
  }

  private static boolean hasBrokers(ChangeSubject subject) {
    return subject instanceof ChangeSubject.Node node
        ? node.role() == NodeRole.BROKER
        : List.of(Part.NODES, Part.BROKERS, Part.MIGRATING_BROKERS).stream()
            .anyMatch(subject::equals);
  }

  private long count(Action action) {
    return lines.stream().filter(line -> line.action() == action).count();
  }
}
