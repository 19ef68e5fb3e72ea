package dev.slipway.kubernetes.internal.call.write;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.combined;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.plan;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.plan.ClusterPlan;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UndoneChangesTest {
  private static final List<Subject> SUBJECTS =
      List.of(
          new Subject.Topic("ann"),
          new Subject.Settings(),
          new Subject.Acl(new AclPlan("ann", "TOPIC", "audit", false, "READ")),
          new Subject.Password("User:CN=Bob Lee"));

  private static UndoneChanges of(String... names) {
    return UndoneChanges.NONE.with(List.of(names));
  }

  @Test
  void addsNamesToEarlierOnes() {
    assertThat(
            of("topic/a.b_C-1", "user/ann", "brokers")
                .with(List.of("topic/b", "user/User:CN=Bob Lee", "user/*")))
        .isEqualTo(
            new UndoneChanges(Set.of("a.b_C-1", "b"), Set.of("ann", "CN=Bob Lee", "*"), true));
    assertThat(of("topic/a", "user/ann").withUsers(Set.of("bob")))
        .isEqualTo(new UndoneChanges(Set.of("a"), Set.of("ann", "bob"), false));
    assertThat(of()).isEqualTo(UndoneChanges.NONE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "orders",
        "topic/",
        "topic/orders*",
        "topic/a,topic/b",
        "Topic/a",
        "user/",
        "user/ ann",
        "user/User:",
        "brokers/1"
      })
  void refusesOtherForms(String name) {
    assertThatThrownBy(() -> of("brokers", name))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll(
            "undoManualChanges(...)", "(expected: topic/NAME, user/NAME or brokers)");
  }

  @Test
  void coversEachPartOnlyByItsOwnName() {
    assertThat(SUBJECTS)
        .map(UndoneChanges::nameOf)
        .containsExactly("topic/ann", "brokers", "user/ann", "user/CN=Bob Lee");
    for (Subject subject : SUBJECTS) {
      assertThat(SUBJECTS)
          .filteredOn(of(UndoneChanges.nameOf(subject))::covers)
          .containsExactly(subject);
    }
  }

  @Test
  void addsPrincipalsOfNamedUsers() {
    ClusterPlan plan =
        plan(
            combined(1).toBuilder()
                .security(all ->
                    all.user("ann", ann -> ann.subject("CN=Ann"))
                        .user("bob", bob -> bob.subject("CN=Bob")))
                .build());

    assertThat(of("user/ann", "user/gone", "brokers").withPrincipalsIn(plan))
        .isEqualTo(new UndoneChanges(Set.of(), Set.of("ann", "CN=Ann", "gone"), true));
  }
}
