package dev.slipway.k3s;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.configuration.ConfigurationProperty;
import org.junit.jupiter.api.Test;

class DefaultImageTest {
  @Test
  void matchesConfigurationProperty() {
    assertThat(ConfigurationProperty.K3S_IMAGE.defaultValue()).isEqualTo(K3sTarget.DEFAULT_IMAGE);
  }
}
