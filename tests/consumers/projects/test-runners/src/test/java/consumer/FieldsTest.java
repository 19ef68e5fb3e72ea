package consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.slipway.junit5.FromCluster;
import dev.slipway.junit5.SlipwayCluster;
import dev.slipway.junit5.TopicName;
import dev.slipway.testkit.TestTopic;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;

/** Passes if each test gets its own fields. */
@SlipwayCluster(kraft = true, topics = "cities")
class FieldsTest {
  private static final Set<String> TOPICS = new HashSet<>();

  @FromCluster TestTopic<String, String> own;

  @TopicName("cities")
  TestTopic<String, String> cities;

  @RepeatedTest(2)
  void seesOnlyItsRecords(RepetitionInfo repetition) {
    String city = "city " + repetition.getCurrentRepetition();
    cities.send(city);
    TOPICS.add(own.name());

    assertEquals(city, cities.awaitExactly(1).get(0).value());
    assertEquals(repetition.getCurrentRepetition(), TOPICS.size());
  }
}
