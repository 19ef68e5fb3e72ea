package dev.slipway.kubernetes.change;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.slipway.core.internal.warning.WarningTexts;
import dev.slipway.core.problem.Problem;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The steps that change a cluster to match its specification, with reasons.
 *
 * @param steps in the order in which they are carried out
 * @param summary the changed options, the restarts and the risks
 * @param warnings the planner's warnings about the specification. They are no changes, so {@link
 *     #isEmpty()} and the approval don't depend on them.
 */
@JsonIgnoreProperties(value = "empty", allowGetters = true)
public record Changes(List<Step> steps, Summary summary, List<Problem> warnings) {
  /** Copies the lists. */
  public Changes {
    steps = List.copyOf(steps);
    warnings = List.copyOf(warnings);
  }

  /** Returns the changes of all steps, one for each object that differs. */
  public List<Change> changes() {
    return steps.stream().flatMap(step -> step.changes().stream()).toList();
  }

  /** Checks whether there are no steps. Parts in {@link Summary#notCompared()} may still differ. */
  public boolean isEmpty() {
    return steps.isEmpty();
  }

  /**
   * Returns the steps with their risks and changes, and the warnings, as a self-contained HTML
   * page, for a pull request or a runbook.
   */
  public String toHtml() {
    return ChangesPage.of(this);
  }

  /**
   * Returns the {@linkplain #toString() text for a review} as Markdown, with a heading and the
   * approval, for a comment on a pull request. Names and values are never read as markup.
   */
  public String toMarkdown() {
    return ChangesMarkdown.of(this);
  }

  /**
   * Returns the text for a review: risks, changed options, restarts, objects, warnings and totals.
   * Long lists are shortened; {@link #explain()} has all their entries. Users, permissions,
   * deletions, refusals and risks are never shortened.
   *
   * <p>The signs are {@code +} for added, {@code ~} for changed and {@code -} for removed. {@code
   * (none)} stands for no value, and {@code (hidden)} for a secret. Names and values that could be
   * misread, such as those with a line break or an arrow, are in quotes. {@link Summary#values()}
   * has every changed value.
   */
  @Override
  public String toString() {
    return new ChangesText(this).render();
  }

  /**
   * Returns the summary, then the steps in their order with a line for each change, and then the
   * warnings.
   */
  public String explain() {
    return summaryAndSteps()
        + (warnings.isEmpty()
            ? ""
            : "\nwarnings\n  " + String.join("\n  ", WarningTexts.of(warnings)));
  }

  private String summaryAndSteps() {
    return isEmpty() && summary.notCompared().isEmpty()
        ? Stream.concat(
                Stream.of("nothing to change"), summary.keptLines().map(line -> "kept: " + line))
            .collect(Collectors.joining("\n"))
        : Stream.concat(
                Stream.of("summary\n  " + String.join("\n  ", summary.lines()))
                    .filter(text -> !summary.lines().isEmpty()),
                steps.stream().map(Step::toString))
            .collect(Collectors.joining("\n"));
  }

  /**
   * A change of one object.
   *
   * @param action the kind of change
   * @param object the kind and name of the object
   * @param why the reason
   */
  public record Change(Action action, String object, String why) {
    @Override
    public String toString() {
      return action.word + " " + object + ": " + why;
    }
  }

  /** The kinds of changes of an object. */
  public enum Action {
    /** Creates an object that does not exist. */
    CREATE("create"),
    /** Patches an existing object that differs. */
    PATCH("patch"),
    /** Removes an object that the cluster does not need. */
    REMOVE("remove"),
    /** Restarts a pod that was created from another template or configuration. */
    RESTART("restart"),
    /**
     * Marks an object because of which a deployment is refused: it exists and does not belong to
     * this cluster, it specifies a NodePort outside the range of the API server, or the API server
     * refuses the patch.
     */
    REFUSE("refuse"),
    /** The object stays, although its cluster is deleted. */
    KEEP("keep");

    private final String word;

    Action(String word) {
      this.word = word;
    }
  }
}
