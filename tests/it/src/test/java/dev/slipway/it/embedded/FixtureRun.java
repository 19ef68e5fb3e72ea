package dev.slipway.it.embedded;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.target.TestRun;
import dev.slipway.core.target.TestTarget;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTestTargets;
import java.util.Map;
import java.util.Optional;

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
        new EmbeddedTestTargets().open(this).deploy(new TestTarget.Request(spec, false, isReused));
  }
}
