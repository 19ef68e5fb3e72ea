package dev.slipway.kubernetes.internal.call.changeset;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.change.detail.Cause;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.change.detail.FieldPath;
import dev.slipway.kubernetes.internal.change.detail.ResourceRef;
import dev.slipway.kubernetes.internal.change.detail.ValueChange;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ChangeSetTest {
  private static final ResourceRef SERVICE = new ResourceRef("Service", "shop", "shop-broker");
  private static final ResourceRef POD = ResourceRef.pod("shop", "shop-broker-0");
  private static final Delta RETENTION =
      Delta.of(new Subject.Topic("orders"), "retention.ms", "9000", "100");

  private final ChangeSet changes =
      new ChangeSet(
          List.of(
              new ChangeStep(
                  Step.Kind.SERVICES,
                  "",
                  List.of(
                      ChangeItem.of(
                          Action.CREATE,
                          new ChangeSubject.Resource(SERVICE),
                          ChangeReason.MISSING.of()))),
              new ChangeStep(
                  Step.Kind.SETTINGS,
                  "topics",
                  List.copyOf(KafkaChanges.ofTopics(List.of(RETENTION), List.of()).values()))),
          OptionChanges.NONE,
          List.of(RETENTION),
          Set.of(POD),
          List.of(ChangeRisk.ofDeltas(RiskCode.DELETED_RECORDS, List.of(RETENTION))),
          List.of(),
          "a",
          List.of());

  @Test
  void listsObjectsByAction() {
    assertThat(changes.objects())
        .containsEntry(Action.CREATE, Set.of(SERVICE))
        .containsEntry(Action.RESTART, Set.of(POD))
        .containsEntry(Action.PATCH, Set.of());
  }

  @Test
  void promisesNoRestartForSettingsOfTopics() {
    assertThat(changes.toChanges().explain())
        .contains("change settings of topics (restarts none)\n");
  }

  @Test
  void printsStoredJsonFromItsComponents() throws JsonProcessingException {
    ObjectMapper mapper = new ObjectMapper();

    Changes stored =
        mapper.readValue(mapper.writeValueAsString(changes.toChanges()), Changes.class);

    assertThat(stored).isEqualTo(changes.toChanges()).hasSameHashCodeAs(changes.toChanges());
    assertThat(stored.toString())
        .contains(
            "! deletes data: Kafka may delete records that it keeps now: orders retention.ms 9000 → 100\n",
            "~ Topic orders: retention.ms 9000 → 100\n",
            "+ Service shop/shop-broker: it does not exist\n");
  }

  @Test
  void keepsDetailsInRecordsThatUserCombines() {
    Changes original = changes.toChanges();

    assertThat(new Changes(new ArrayList<>(original.steps()), original.summary(), List.of()))
        .hasToString(original.toString());
  }

  @Test
  void approvesValuesAndNoWording() {
    assertThat(approval("one title", ChangeReason.DESCRIBED.of("one text")))
        .isEqualTo(approval("other title", ChangeReason.DESCRIBED.of("other text")));
    assertThat(
            Stream.of(
                    label("a", "b"),
                    label("a", "none"),
                    label("a", "(none)"),
                    label("a", ""),
                    label("a", null),
                    label(null, "a"),
                    label("a → b", "c"),
                    label("a", "b → c"),
                    label("a", "x".repeat(300) + "1"),
                    label("a", "x".repeat(300) + "2"),
                    ChangeReason.OTHER_SIZE.of("1Gi"),
                    ChangeReason.OTHER_SIZE.of("2Gi"))
                .map(cause -> approval("", cause)))
        .doesNotHaveDuplicates();
  }

  private static Cause label(@Nullable String before, @Nullable String after) {
    return ValueChange.of(ValueChange.Kind.LABEL, FieldPath.of("team"), before, after);
  }

  private static String approval(String title, Cause cause) {
    ChangeItem change = ChangeItem.of(Action.PATCH, new ChangeSubject.Resource(POD), cause);
    return ChangeDigest.of(
        Stream.of("state"), List.of(new ChangeStep(Step.Kind.LABELS, title, List.of(change))));
  }
}
