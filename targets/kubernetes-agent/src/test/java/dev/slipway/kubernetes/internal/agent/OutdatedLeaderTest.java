package dev.slipway.kubernetes.internal.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutdatedLeaderTest {
  @ParameterizedTest
  @CsvSource({
    "-1, 1, true, true",
    "1, 1, true, true",
    "1, 2, true, false",
    "-1, 2, true, true",
    "-1, 1, false, false"
  })
  void comparesOnlyWhereNoOtherReplicaTakesOver(
      int leader, int inSync, boolean couldLead, boolean expected) {
    assertThat(OutdatedLeader.isPossible(1, leader, List.of(1, 2).subList(0, inSync), couldLead))
        .isEqualTo(expected);
  }

  @Test
  void findsCommittedRecordsThatVolumeLacks() {
    List<String> all = List.of("current", "behind", "behind one", "silent");
    OutdatedLeader compared =
        new OutdatedLeader(all.stream().collect(Collectors.toMap(name -> name, name -> at(100))));

    compared.compare(0, all, Map.of("current", at(100), "behind", at(40)));
    compared.compare(
        2,
        all,
        Map.of("current", at(40), "behind", at(101), "behind one", at(101), "silent", at(100)));

    assertThat(all).filteredOn(compared::lacks).containsExactly("behind", "behind one");
    assertThat(all).map(compared::unread).containsExactly(Set.of(), Set.of(), Set.of(0), Set.of(0));
  }

  @ParameterizedTest
  @CsvSource({
    "EMPTY, 9999, true",
    "OUTDATED, 9999, true",
    "NOT_SHUT_DOWN, 29, true",
    "NOT_SHUT_DOWN, 30, false",
    "SHUT_DOWN, 0, false"
  })
  void waitsWithoutLimitOnlyForKnownLoss(VolumeState volume, int seconds, boolean expected) {
    assertThat(volume.waitsAfter(Duration.ofSeconds(seconds))).isEqualTo(expected);
  }

  static LogPosition at(long offset) {
    return new LogPosition(3, offset);
  }

  /**
   * Tests a former leader with a long tail, and the winner of an unclean election with a short log.
   */
  @ParameterizedTest
  @CsvSource({
    "2, 900, 3, true",
    "4, 50, 3, false",
    "3, 99, 3, true",
    "3, 100, 3, false",
    "-1, 100, 3, false",
    "-1, 99, 3, true",
    "3, 99, -1, true"
  })
  void comparesEpochBeforeOffset(int epoch, long offset, int committedEpoch, boolean lacks) {
    assertThat(new LogPosition(epoch, offset).lacks(new LogPosition(committedEpoch, 100)))
        .isEqualTo(lacks);
  }
}
