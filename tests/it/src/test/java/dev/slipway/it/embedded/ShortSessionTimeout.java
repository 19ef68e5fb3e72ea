package dev.slipway.it.embedded;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.exposure.Exposures;
import java.util.function.Consumer;

/**
 * Creates clusters in which the session of a killed broker expires after two seconds instead of
 * six, to shorten tests that kill brokers.
 */
final class ShortSessionTimeout {
  private ShortSessionTimeout() {}

  static ClusterSpec cluster(
      String name, int servers, int brokers, Consumer<KafkaSpec.Builder> more) {
    KafkaSpec.Builder kafka =
        KafkaSpec.builder().brokers(brokers).setting("zookeeper.session.timeout.ms", "2000");
    more.accept(kafka);
    return ClusterSpec.builder()
        .name(name)
        .quorum(
            // The minimum session timeout is two ticks.
            ZooKeeperSpec.builder().servers(servers).setting("tickTime", "1000").build())
        .kafka(kafka.build())
        .listener(ListenerSpec.of(Exposures.nodePortPerBroker()))
        .build();
  }
}
