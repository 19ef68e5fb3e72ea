package dev.slipway.embedded;

import dev.slipway.core.internal.configuration.ConfigurationProperty;
import dev.slipway.core.internal.configuration.RunSettings;
import dev.slipway.core.target.Deployment;
import dev.slipway.core.target.TestRun;
import dev.slipway.core.target.TestTarget;
import dev.slipway.core.target.TestTargetProvider;
import java.nio.file.Path;

/**
 * The test target {@code embedded}. A test run needs no preparation: each cluster has a temporary
 * folder and loopback ports, and the next start removes what a crash has left.
 */
record EmbeddedTestTarget(EmbeddedTarget target) implements TestTarget {
  @Override
  public Deployment deploy(Request request) {
    EmbeddedTarget withPlugins =
        target.plugins(ClassPathPlugins.of(request.spec()).toArray(Path[]::new));
    if (request.reused()) {
      return withPlugins.reused().deploy(request.spec());
    }
    EmbeddedTarget chosen = request.networkFaults() ? withPlugins.networkFaults() : withPlugins;
    return (request.oneProcessPerNode() ? chosen.oneProcessPerNode() : chosen)
        .deploy(request.spec());
  }

  @Override
  public void close() {}

  /** The service provider for this target. */
  public static final class Provider implements TestTargetProvider {
    @Override
    public String name() {
      return "embedded";
    }

    @Override
    public TestTarget open(TestRun run) {
      RunSettings configuration = RunSettings.ofTestRun(run::setting);
      return new EmbeddedTestTarget(
          EmbeddedTarget.create(configuration)
              .sharingJvm()
              .withEarlyFetchResponse(
                  configuration.value(ConfigurationProperty.EARLY_FETCH_RESPONSE)));
    }
  }
}
