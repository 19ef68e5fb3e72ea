package dev.slipway.core.internal.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ZooKeeperMetadataTest {
  private static final String TOPIC = "{\"partitions\":{\"0\":[0]}}";

  @Test
  void leavesTopicThatIsBeingDeletedOutOfRehearsal() {
    ZooKeeperMetadata metadata =
        new ZooKeeperMetadata(
            new TreeMap<>(
                Map.of(
                    "/admin/delete_topics/old", "",
                    "/brokers/topics/old", TOPIC,
                    "/brokers/topics/old/partitions", "",
                    "/brokers/topics/old-2", TOPIC,
                    "/brokers/topics/old-2/partitions", "")));

    assertThat(metadata.forRehearsal().znodes())
        .containsOnlyKeys("/brokers/topics/old-2", "/brokers/topics/old-2/partitions");
  }
}
