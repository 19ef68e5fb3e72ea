package dev.slipway.testkit.internal;

import dev.slipway.core.configuration.ConfigurationProperty;
import dev.slipway.core.problem.MissingProviderException;
import dev.slipway.core.target.TestTargetProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Finds the provider of the target that a run has selected. */
public final class TestTargets {
  private static final String SETTING = ConfigurationProperty.TARGET.name();
  private static final List<String> PUBLISHED = List.of("embedded", "k3s", "kubernetes", "strimzi");

  private TestTargets() {}

  /**
   * Returns the only provider with this name.
   *
   * @param refusal creates the exception for a name that is unknown or ambiguous
   */
  public static TestTargetProvider provider(
      String name, List<TestTargetProvider> known, Function<String, RuntimeException> refusal) {
    List<TestTargetProvider> found =
        known.stream().filter(provider -> provider.name().equals(name)).toList();
    if (found.size() > 1) {
      throw refusal.apply(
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
    throw refusal.apply(SETTING + ": " + name + " (expected: one of " + names + ")");
  }
}
