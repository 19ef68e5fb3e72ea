package dev.slipway.junit5.internal.sharing;

import dev.slipway.core.configuration.ConfigurationProperty;
import dev.slipway.core.loading.ProviderSearch;
import dev.slipway.core.problem.MissingProviderException;
import dev.slipway.core.target.TestTargetProvider;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** Finds the provider of the target that a run has selected. */
public final class TargetSelector {
  public static final String SETTING = ConfigurationProperty.TARGET.name();

  private static final List<String> PUBLISHED = List.of("embedded", "k3s", "kubernetes", "strimzi");

  private TargetSelector() {}

  public static TestTargetProvider provider(String name) {
    return provider(name, ProviderSearch.of(TestTargetProvider.class).all());
  }

  public static TestTargetProvider provider(String name, List<TestTargetProvider> known) {
    List<TestTargetProvider> found =
        known.stream().filter(provider -> provider.name().equals(name)).toList();
    if (found.size() > 1) {
      throw new ExtensionConfigurationException(
          SETTING
              + ": "
              + name
              + " is provided by "
              + found.stream().map(provider -> provider.getClass().getName()).toList()
              + " (expected: by one)");
    }
    if (found.size() == 1) {
      return found.get(0);
    }
    if (PUBLISHED.contains(name)) {
      throw new MissingProviderException(SETTING + " " + name, "dev.slipway:slipway-" + name);
    }
    List<String> names = new ArrayList<>(PUBLISHED);
    known.stream()
        .map(TestTargetProvider::name)
        .filter(n -> !names.contains(n))
        .forEach(names::add);
    throw new ExtensionConfigurationException(
        SETTING + ": " + name + " (expected: one of " + names + ")");
  }
}
