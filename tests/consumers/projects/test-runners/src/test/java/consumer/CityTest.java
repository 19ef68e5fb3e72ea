package consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.slipway.junit5.SlipwayCluster;
import dev.slipway.testkit.TestTopic;
import org.junit.jupiter.api.Test;

@SlipwayCluster(kraft = true, topics = "cities")
class CityTest {
  @Test
  void failsWithUmlaut(TestTopic<String, String> topic) {
    topic.send("Zürich");

    assertEquals("Bern", topic.awaitExactly(1).get(0).value());
  }

  @Test
  void failsWithLongMessage() {
    Integer.parseInt("Bern".repeat(300));
  }
}
