package dev.slipway.it.junit;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.junit5.As;
import dev.slipway.junit5.ClusterExtension;
import dev.slipway.junit5.Sharing;
import dev.slipway.testing.Until;
import dev.slipway.testkit.TestTopic;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests injected clients that connect as users of a secured cluster. */
@Tag("thorough")
class UserInjectionTest {
  @RegisterExtension
  static final ClusterExtension CLUSTER =
      ClusterExtension.of(
              cluster("users")
                  .kraft(1)
                  .kafka(kafka -> kafka.brokers(1).topic("payments"))
                  .secured(security ->
                      security
                          .user("checkout", user -> user.produce("payments"))
                          .user("ledger", user -> user.consume("payments").group("ledger-*")))
                  .build())
          .sharedBy(Sharing.CLASS);

  @Test
  void connectsClientsWithThePermissionsOfTheirUser(
      @As("checkout") Producer<String, String> checkout,
      @As("ledger") Producer<String, String> reader,
      @As("ledger") Consumer<String, String> ledger)
      throws Exception {
    checkout.send(new ProducerRecord<>("payments", "tea")).get();
    assertThatThrownBy(() -> reader.send(new ProducerRecord<>("payments", "milk")).get())
        .isInstanceOf(ExecutionException.class)
        .hasCauseInstanceOf(TopicAuthorizationException.class);

    ledger.subscribe(List.of("payments"));
    assertThat(ledger.groupMetadata().groupId()).startsWith("ledger-");
    assertThat(ledger.poll(Until.LIMIT).iterator().next().value()).isEqualTo("tea");
  }

  @Test
  void givesTopicToLimitedUser(
      @As("checkout") TestTopic<String, String> own, @As("ledger") Producer<String, String> other) {
    own.send("tea");

    assertThat(own.awaitValues(1)).containsExactly("tea");
    assertThatThrownBy(() -> other.send(new ProducerRecord<>(own.name(), "milk")).get())
        .hasCauseInstanceOf(AuthorizationException.class);
  }
}
