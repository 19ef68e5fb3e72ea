package dev.slipway.admin.internal.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.WaitLimit;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RequestLimitTest {

  @Test
  void shortensButNeverExtendsLimitOfEachResponse() {
    try (KafkaRequests kafka = KafkaRequests.open(Map.of("bootstrap.servers", "127.0.0.1:1"))) {
      KafkaRequests limited =
          kafka.limitedTo(WaitLimit.exact(Duration.ofSeconds(6))).subjectTo(write -> {});

      assertThat(
              List.of(
                  limited,
                  limited.eachWithin(WaitLimit.exact(Duration.ofSeconds(10))),
                  limited.within(Deadline.never()).eachWithinDefault()))
          .extracting(requests -> requests.deadline().limit())
          .containsOnly(Duration.ofSeconds(6));
      assertThat(kafka.limitedTo(WaitLimit.exact(Duration.ofMinutes(5))).deadline().limit())
          .isEqualTo(kafka.deadline().limit());
    }
  }
}
