package dev.slipway.kubernetes.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Changes.Change;
import dev.slipway.kubernetes.change.Step.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChangesTest {
  private static final Summary NO_SUMMARY =
      new Summary(List.of(), 0, List.of(), "", List.of(), List.of());

  private static final Change PATCH =
      new Change(Action.PATCH, "StatefulSet a/b", "its manifest has changed");
  private static final Change RESTART =
      new Change(
          Action.RESTART, "Pod b-0", "it was created with another template or configuration");

  @Test
  void printsStepsInOrderWithRisks() {
    Changes changes =
        new Changes(
            List.of(
                new Step(Kind.CROSS, "istio", List.of()),
                new Step(Kind.WORKLOADS, "", List.of(PATCH)),
                new Step(Kind.RESTART, "brokers, the controller last", List.of(RESTART))),
            NO_SUMMARY,
            List.of());

    assertThat(changes.explain())
        .isEqualTo(
            """
            prepare the migration to istio (pods inside and outside the mesh can connect until the migration ends)
            apply StatefulSets (creates missing pods, restarts none)
              patch StatefulSet a/b: its manifest has changed
            restart brokers, the controller last (one at a time, while the quorum and the replicas allow it)
              restart Pod b-0: it was created with another template or configuration\
            """
                .stripIndent());
    assertThat(changes.changes()).containsExactly(PATCH, RESTART);
    assertThat(changes.isEmpty()).isFalse();
  }

  @Test
  void reportsNothingToChange() {
    Changes none = new Changes(List.of(), NO_SUMMARY, List.of());

    assertThat(none.isEmpty()).isTrue();
    assertThat(none).hasToString("nothing to change");
  }

  @Test
  void showsWarningsWithNothingToChange() {
    Problem warning =
        new Problem(ProblemCode.SERVERS_EVEN, Severity.WARNING, "servers", "2", "<odd>", "use 3");

    Changes changes = new Changes(List.of(), NO_SUMMARY, List.of(warning));

    assertThat(changes.isEmpty()).isTrue();
    assertThat(changes).hasToString("nothing to change\n\nWarnings\n  " + warning);
    assertThat(changes.toHtml())
        .contains("<h2>Warnings</h2>", "(expected: &lt;odd&gt;)", "Nothing to change.");
  }

  @Test
  void beginsWithRefusalsAndLeavesRestartsToOperator() {
    Changes changes =
        new Changes(
            List.of(
                new Step(
                    Kind.OPERATOR,
                    "",
                    List.of(PATCH, new Change(Action.REFUSE, "Service a/b", "its port is taken")))),
            NO_SUMMARY,
            List.of());

    assertThat(changes.toString())
        .startsWith("A deployment would be refused\n  ! Service a/b: its port is taken\n")
        .contains("The Strimzi operator restarts pods")
        .endsWith("Total: 0 to add, 1 to change, 0 to remove, 1 refused.");
  }

  @Test
  void printsTextsOfUserAsTheyAre() {
    Changes changes =
        new Changes(
            List.of(
                new Step(
                    Kind.OBJECTS,
                    "",
                    List.of(new Change(Action.PATCH, "ConfigMap a", "list a, b, c → a, b, d"))),
                new Step(Kind.RESTART, "brokers", List.of(RESTART))),
            new Summary(
                List.of("labels.mode ambient → none"),
                1,
                List.of(new Risk(Risk.Kind.DELETES_DATA, "a: b")),
                "",
                List.of(),
                List.of()),
            List.of());

    assertThat(changes)
        .hasToString(
            """
            Risks
              ! deletes data: a: b

            Specification
              labels.mode ambient → none

            Restarts
              Restart Pod b-0: it was created with another template or configuration

            Kubernetes
              ~ ConfigMap a: list a, b, c → a, b, d

            Total: 0 to add, 1 to change, 0 to remove, 1 pod to restart, 1 risk.\
            """);
  }
}
