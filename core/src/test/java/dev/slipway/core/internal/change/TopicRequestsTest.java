package dev.slipway.core.internal.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.plan.TopicPlan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TopicRequestsTest {

  @Test
  void hasEachChangeInOneRequest() {
    TopicPlan created = new TopicPlan("new", 1, 1, true, Map.of("retention.ms", "1"));
    List<TopicPlan> planned =
        List.of(
            created,
            new TopicPlan("more", 6, 3, true, Map.of("cleanup.policy", "compact")),
            new TopicPlan("fewer", 2, 1, true, Map.of()),
            new TopicPlan("same", 2, 2, true, Map.of()));
    TopicState state = new TopicState(2, 2, 2, Map.of("retention.ms", "5"), Set.of("retention.ms"));

    TopicRequests requests =
        TopicRequests.of(
            TopicState.deltas(
                planned,
                Map.of("more", state, "fewer", state, "same", state),
                Map.of("more", Set.of("retention.ms"))),
            planned);

    assertThat(requests)
        .isEqualTo(
            new TopicRequests(
                List.of(created),
                Map.of("more", 3),
                Map.of(
                    "more",
                    Map.of(
                        "cleanup.policy",
                        Optional.of("compact"),
                        "retention.ms",
                        Optional.empty())),
                Map.of("fewer", 1),
                Map.of("more", 6)));
    assertThat(requests.moved()).containsExactly("fewer", "more");
  }

  @Test
  void addsReplicasOnlyForHigherNumber() {
    Delta same = Delta.of(new Subject.Topic("uneven"), Subject.Topic.REPLICAS, 2, 2);

    assertThat(TopicRequests.of(List.of(same), List.of()).moreReplicas()).isEmpty();
  }
}
