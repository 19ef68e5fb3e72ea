package dev.slipway.core.internal.configuration;

import static dev.slipway.core.internal.configuration.ConfigurationProperty.ARCHIVE;
import static dev.slipway.core.internal.configuration.ConfigurationProperty.K3S_IMAGE;
import static dev.slipway.core.internal.configuration.ConfigurationProperty.KEEP_ON_FAILURE;
import static dev.slipway.core.internal.configuration.ConfigurationProperty.LINGER;
import static dev.slipway.core.internal.configuration.ConfigurationProperty.REUSE;
import static dev.slipway.core.internal.configuration.ConfigurationProperty.TARGET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RunSettingsTest {
  private static final Path FILE = Path.of("slipway.properties");

  private static RunSettings configuration(
      Map<String, String> run, Map<String, String> environment, Map<String, String> file) {
    return new RunSettings(
        name -> Optional.ofNullable(run.get(name)), environment, new UserFile(FILE, file));
  }

  private static RunSettings withRunParameter(String name, String value) {
    return configuration(Map.of(name, value), Map.of(), Map.of());
  }

  @ParameterizedTest
  @CsvSource({
    "one, two, three, one",
    ", two, three, two",
    "' ', two, three, two",
    ", , three, three",
    ", ' ', ' ', embedded",
    ", , , embedded",
  })
  void prefersRunParameterThenVariableThenFile(
      @Nullable String run, @Nullable String variable, @Nullable String file, String expected) {
    RunSettings configuration =
        configuration(
            run == null ? Map.of() : Map.of("slipway.target", run),
            variable == null ? Map.of() : Map.of("SLIPWAY_TARGET", variable),
            file == null ? Map.of() : Map.of("slipway.target", file));

    assertThat(configuration.value(TARGET)).isEqualTo(expected);
    assertThat(configuration.text("slipway.target").orElse("embedded")).isEqualTo(expected);
  }

  @Test
  void readsEachPropertyFromEachSource() {
    Map<ConfigurationProperty<?>, String> values =
        Map.ofEntries(
            Map.entry(TARGET, "k3s"),
            Map.entry(REUSE, "true"),
            Map.entry(LINGER, "PT5M"),
            Map.entry(KEEP_ON_FAILURE, "true"),
            Map.entry(ConfigurationProperty.PAGE, "true"),
            Map.entry(ConfigurationProperty.PAGE_WAIT, "PT1M"),
            Map.entry(ARCHIVE, "prepared"),
            Map.entry(ConfigurationProperty.WARM_START, "false"),
            Map.entry(ConfigurationProperty.EARLY_FETCH_RESPONSE, "false"),
            Map.entry(ConfigurationProperty.WINDOWS_ADAPTATION, "false"),
            Map.entry(K3S_IMAGE, "rancher/k3s:v1.33.1-k3s1"),
            Map.entry(ConfigurationProperty.SERVERS, "target/kafka"),
            Map.entry(ConfigurationProperty.KAFKA_VERSION, "3.7.2"));

    assertThat(values.keySet()).containsExactlyInAnyOrderElementsOf(ConfigurationProperty.all());
    values.forEach((property, value) -> {
      Map<String, String> named = Map.of(property.name(), value);
      String variable = ConfigurationProperty.variable(property.name());
      assertThat(configuration(named, Map.of(), Map.of()).value(property))
          .hasToString(value)
          .isNotEqualTo(property.defaultValue())
          .isEqualTo(configuration(Map.of(), Map.of(variable, value), Map.of()).value(property))
          .isEqualTo(configuration(Map.of(), Map.of(), named).value(property));
    });
    assertThat(ConfigurationProperty.variable(K3S_IMAGE.name())).isEqualTo("SLIPWAY_K3S_IMAGE");
    assertThat(ConfigurationProperty.variable(KEEP_ON_FAILURE.name()))
        .isEqualTo("SLIPWAY_KEEP_ON_FAILURE");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "true",
        "TRUE",
        "True",
        "yes",
        "on",
        "1",
        " true\r",
        "\u00a0true\u200b",
        "\"true\""
      })
  void readsSpellingsOfTrue(String yes) {
    assertThat(withRunParameter("slipway.reuse", yes).value(REUSE)).isTrue();
    assertThat(withRunParameter("slipway.keep-on-failure", yes).value(KEEP_ON_FAILURE)).isTrue();
    assertThat(withRunParameter("slipway.archive", yes).value(ARCHIVE)).isEqualTo("on");
  }

  @ParameterizedTest
  @ValueSource(strings = {"false", "FALSE", "No", "off", "0", "'false'"})
  void readsSpellingsOfFalse(String no) {
    assertThat(withRunParameter("slipway.reuse", no).valueOfRun(REUSE)).contains(false);
    assertThat(withRunParameter("slipway.keep-on-failure", no).value(KEEP_ON_FAILURE)).isFalse();
    assertThat(withRunParameter("slipway.archive", no).value(ARCHIVE)).isEqualTo("off");
  }

  @Test
  void separatesValuesOfRunAndUser() {
    RunSettings configuration =
        configuration(Map.of(), Map.of("SLIPWAY_REUSE", "false"), Map.of("slipway.reuse", "true"));

    assertThat(configuration.valueOfRun(REUSE)).contains(false);
    assertThat(configuration.valueOfUser(REUSE)).contains(true);
  }

  @Test
  void reportsSourceOfInvalidValue() {
    Map<String, String> wrong = Map.of("slipway.reuse", "maybe ");

    assertThatThrownBy(() -> configuration(wrong, Map.of(), Map.of()).value(REUSE))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("slipway.reuse: maybe (expected: true or false)");
    assertThatThrownBy(
            () -> configuration(Map.of(), Map.of("SLIPWAY_REUSE", "maybe"), wrong).value(REUSE))
        .hasMessage("SLIPWAY_REUSE: maybe (expected: true or false)");
    assertThatThrownBy(() -> configuration(Map.of(), Map.of(), wrong).text("slipway.reuse"))
        .hasMessage("slipway.properties: slipway.reuse: maybe (expected: true or false)");
    assertThatThrownBy(() -> withRunParameter("slipway.archive", "never").value(ARCHIVE))
        .hasMessage("slipway.archive: never (expected: one of on, prepared, off)");
  }

  @ParameterizedTest
  @ValueSource(strings = {"soon", "PT-1S", "P9999999999999D"})
  void refusesInvalidDuration(String wrong) {
    assertThat(withRunParameter("slipway.linger", "0s").value(LINGER)).isEqualTo(Duration.ZERO);
    assertThatThrownBy(() -> withRunParameter("slipway.linger", wrong).value(LINGER))
        .hasMessage(
            "slipway.linger: " + wrong + " (expected: a duration such as 10s, or 0s for none)");
  }

  @Test
  void readsPropertiesOfOtherTargets() {
    assertThat(
            configuration(Map.of(), Map.of("SLIPWAY_MOON_URL", " https://moon "), Map.of())
                .text("slipway.moon.url"))
        .contains("https://moon");
  }

  @ParameterizedTest
  @CsvSource({
    "slipway.reused, slipway.reuse",
    "Slipway.Reuse, slipway.reuse",
    "slipway.keepOnFailure, slipway.keep-on-failure",
    "slipway.k3simage, slipway.k3s.image",
    "reuse, slipway.reuse",
    "-Dslipway.reuse, slipway.reuse",
    "'\"slipway.reuse', slipway.reuse",
    "SLIPWAY_REUSE, slipway.reuse",
  })
  void warnsOfAnUnknownNameInTheFile(String name, String meant) {
    assertThat(configuration(Map.of(), Map.of(), Map.of(name, "true")).warnings(Set.of()))
        .containsExactly(
            "slipway.properties: "
                + name
                + ": Slipway has no such property, and ignores it (expected: "
                + meant
                + ")");
  }

  @Test
  void warnsOfUnknownSystemPropertiesAndVariables() {
    Map<String, String> environment =
        Map.of("SLIPWAY_REUSED", "true", "SLIPWAY_SERVICE_HOST", "10.0.0.7", "SLIPWAY_TARGET", "");

    assertThat(
            configuration(Map.of(), environment, Map.of("slipway.linger", "PT1S"))
                .warnings(Set.of("slipway.reuse", "slipway.targets", "slipway.moon.url", "reuse")))
        .containsExactlyInAnyOrder(
            "system property slipway.targets: Slipway has no such property, and ignores it (expected: slipway.target)",
            "system property slipway.moon.url: Slipway has no such property, and ignores it (expected: one of"
                + " slipway.target, slipway.reuse, slipway.linger, slipway.keep-on-failure,"
                + " slipway.page, slipway.page-wait, slipway.archive, slipway.warm-start, slipway.early-fetch-response, slipway.windows-adaptation, slipway.servers, slipway.kafka-version, slipway.k3s.image)",
            "environment variable SLIPWAY_REUSED: Slipway has no such property, and ignores it (expected:"
                + " SLIPWAY_REUSE)");
  }

  @Test
  void acceptsPropertiesOfSelectedTarget() {
    Set<String> own = Set.of("slipway.moon.url", "slipway.k3s.imgae");

    assertThat(withRunParameter("slipway.target", "moon").warnings(own))
        .singleElement()
        .asString()
        .startsWith("system property slipway.k3s.imgae: ");
    assertThat(withRunParameter("slipway.target", "k3s").warnings(own)).hasSize(2);
  }
}
