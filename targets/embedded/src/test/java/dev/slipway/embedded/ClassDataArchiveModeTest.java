package dev.slipway.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.configuration.RunSettings;
import dev.slipway.embedded.internal.process.ClassDataArchiveMode;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClassDataArchiveModeTest {
  private String originalValue;

  @BeforeEach
  void saveProperty() {
    originalValue = System.getProperty("slipway.archive");
  }

  @AfterEach
  void restoreProperty() {
    System.setProperty("slipway.archive", originalValue);
  }

  /**
   * Tests the mode that the build of Slipway sets. An archive that is created in the background
   * would appear and disappear between tests.
   */
  @Test
  void usesPreparedArchiveInThisBuild() {
    assertThat(ClassDataArchiveMode.of(RunSettings.ofProcess()))
        .isEqualTo(ClassDataArchiveMode.PREPARED);
    assertThat(ClassDataArchiveMode.PREPARED.uses()).isTrue();
    assertThat(ClassDataArchiveMode.PREPARED.makes()).isFalse();
  }

  @Test
  void createsArchiveByDefault() {
    System.clearProperty("slipway.archive");

    assertThat(ClassDataArchiveMode.of(RunSettings.ofProcess())).isEqualTo(ClassDataArchiveMode.ON);
    assertThat(EmbeddedTarget.create()).isNotEqualTo(EmbeddedTarget.create().withoutArchive());
  }

  @Test
  void readsSystemProperty() {
    System.setProperty("slipway.archive", "off");

    assertThat(EmbeddedTarget.create()).isEqualTo(EmbeddedTarget.create().withoutArchive());
  }

  @Test
  void refusesAnUnknownValue() {
    System.setProperty("slipway.archive", "never");

    assertThatThrownBy(EmbeddedTarget::create)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("slipway.archive: never (expected: one of on, prepared, off)");
  }

  /** Tests a configuration parameter of JUnit, which isn't a system property. */
  @Test
  void readsJUnitConfigurationParameter() {
    RunSettings configuration =
        RunSettings.ofTestRun(
            name -> Optional.of("NO").filter(no -> name.equals("slipway.archive")));

    assertThat(EmbeddedTarget.create(configuration))
        .isEqualTo(EmbeddedTarget.create().withoutArchive());
  }
}
