package dev.slipway.it.embedded;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.target.TestRun;
import dev.slipway.core.target.TestTarget;
import dev.slipway.core.target.TestTargetProvider;
import dev.slipway.embedded.EmbeddedDeployment;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;

/** A test run that deploys embedded clusters as the fixtures do. */
record FixtureRun(Map<?, ?> settings) implements TestRun {
  @Override
  public String id() {
    return "00000000";
  }

  @Override
  public Optional<String> setting(String key) {
    return Optional.ofNullable(settings.get(key)).map(String::valueOf);
  }

  EmbeddedDeployment deploy(ClusterSpec spec, boolean isReused) {
    return (EmbeddedDeployment)
        embedded().open(this).deploy(new TestTarget.Request(spec, false, isReused, false));
  }

  private static TestTargetProvider embedded() {
    return ServiceLoader.load(TestTargetProvider.class).stream()
        .map(ServiceLoader.Provider::get)
        .filter(provider -> provider.name().equals("embedded"))
        .findFirst()
        .orElseThrow();
  }
}
