package dev.slipway.core.internal.version;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.settings.SettingsCatalog;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KafkaReleaseTest {
  @Test
  void listsEachLevelOnceAndInOrder() {
    int next = 1;
    for (KafkaRelease release : KafkaRelease.all()) {
      assertThat(release.firstLevel()).as(release.name()).isEqualTo(next);
      assertThat(KafkaRelease.ofLevel(release.firstLevel())).contains(release);
      assertThat(KafkaRelease.ofLevel(release.lastLevel())).contains(release);
      assertThat(release.features())
          .allMatch(feature ->
              KafkaRelease.ofLevel(feature.metadataLevel()).equals(Optional.of(release)));
      release.image().ifPresent(tag -> assertThat(KafkaRelease.of(tag)).contains(release));
      next = release.lastLevel() + 1;
    }
    assertThat(KafkaRelease.all()).extracting(KafkaRelease::version).isSorted();
  }

  @Test
  void knowsNoLaterRelease() {
    assertThat(KafkaRelease.ofLevel(KafkaRelease.last().lastLevel() + 1)).isEmpty();
    assertThat(KafkaRelease.ofLevel(0)).isEmpty();
    assertThat(KafkaRelease.of("3.30.1")).isEmpty();
  }

  @Test
  void namesExactlyTheDefectsThatSlipwayAvoids() {
    assertThat(
            KafkaRelease.all().stream()
                .flatMap(release -> release.defects().keySet().stream())
                .distinct())
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(KafkaDefect.values()).map(KafkaDefect::id).toList());
  }

  @Test
  void hasCatalogOfEachBundle() {
    assertThat(KafkaRelease.all())
        .filteredOn(release -> release.bundle().isPresent())
        .isNotEmpty()
        .allSatisfy(release ->
            assertThat(release.image())
                .contains(SettingsCatalog.kafkaBroker(release.name()).version()));
  }

  @ParameterizedTest
  @CsvSource({
    "2.8.2, true",
    "3.6.2, true",
    "3.7.1, true",
    "3.7.2, false",
    "3.8, true",
    "3.8.0, true",
    "3.8.1, false",
    "3.9.0, false",
    "4.99.0, false",
    "latest, false"
  })
  void findsDefectByPatchRelease(String version, boolean isAffected) {
    assertThat(KafkaDefect.RETENTION_RESET.affects(version)).isEqualTo(isAffected);
  }
}
