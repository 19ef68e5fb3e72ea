package dev.slipway.kubernetes.internal.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EmptyLeaderTest {
  /** Broker 1 is empty. Each list has one digit for each broker. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the last in sync, -1, 012, 1, '', false, true",
    "still the leader, 1, 012, 1, '', false, true",
    "another leader, 0, 012, 01, '', true, false",
    "another one in sync, -1, 012, 2, '', false, false",
    "another one in sync and unclean elections, -1, 12, 2, '', true, true",
    "the only replica, -1, 1, 1, '', true, false",
    "no replica, -1, 02, '', '', true, false",
    "the last leader, -1, 012, '', 1, false, true",
    "another last leader, -1, 012, '', 2, false, false",
    "an unknown last leader, -1, 012, '', '', false, true"
  })
  void decidesByStateOfPartition(
      String name,
      int leader,
      String replicas,
      String inSync,
      String lastLeaders,
      boolean allowsUnclean,
      boolean expected) {
    assertThat(
            EmptyLeader.isPossible(
                1, leader, ids(replicas), ids(inSync), ids(lastLeaders), allowsUnclean))
        .as(name)
        .isEqualTo(expected);
  }

  private static List<Integer> ids(String digits) {
    return digits.chars().mapToObj(Character::getNumericValue).toList();
  }
}
