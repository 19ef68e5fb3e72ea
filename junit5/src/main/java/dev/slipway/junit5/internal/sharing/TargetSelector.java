package dev.slipway.junit5.internal.sharing;

import dev.slipway.core.configuration.ConfigurationProperty;
import dev.slipway.core.loading.ProviderSearch;
import dev.slipway.core.target.TestTargetProvider;
import dev.slipway.testkit.internal.TestTargets;
import java.util.List;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** Finds the provider of the target that a run has selected. */
public final class TargetSelector {
  public static final String SETTING = ConfigurationProperty.TARGET.name();

  private TargetSelector() {}

  public static TestTargetProvider provider(String name) {
    return provider(name, ProviderSearch.of(TestTargetProvider.class).all());
  }

  public static TestTargetProvider provider(String name, List<TestTargetProvider> known) {
    return TestTargets.provider(name, known, ExtensionConfigurationException::new);
  }
}
