package dev.slipway.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.testing.Repeat;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the oldest, the default and the newest version of fabric8, each with three HTTP clients.
 */
@Repeat
@Execution(ExecutionMode.SAME_THREAD)
class Fabric8Test {
  private static final ConsumerProject PROJECT = new ConsumerProject("fabric8");
  private static final String NEWEST = "8.0.0";
  private static final List<String> VERSIONS = List.of(NEWEST, "7.9.0", "7.5.2");
  private static final String CLUSTER = "clients-" + ProcessHandle.current().pid();

  @Test
  @Tag("thorough")
  void linksForwardsAndRendersSameText() throws Exception {
    for (String version : VERSIONS) {
      run(version, "LinkageTest,RenderingTest,ForwardingTest");
      assertThat(manifests(version))
          .usingCharset(StandardCharsets.UTF_8)
          .hasSameTextualContentAs(manifests(NEWEST), StandardCharsets.UTF_8);
    }
  }

  @Tag("thorough")
  @ParameterizedTest
  @ValueSource(strings = {"6.13.5", "7.3.1"})
  void refuses(String version) throws Exception {
    PROJECT.test("-Dclient.version=" + version, "-Dtest=RefusalTest");
  }

  @Test
  @Tag("api-server")
  void appliesObjectsWithJackson3() throws Exception {
    run(NEWEST, "ApiServerTest");
  }

  @Test
  @Tag("cluster")
  void changesOneClusterWithEachClient() throws Exception {
    AutoCloseable deletion = () -> run(NEWEST, "DeletionTest");
    try (deletion) {
      for (String version : VERSIONS) {
        run(version, "ClusterTest");
      }
    }
  }

  private static void run(String version, String tests) throws Exception {
    PROJECT.test(
        "-Phttp-clients",
        "-Dclient.version=" + version,
        "-Dtest=" + tests,
        "-Dcluster.name=" + CLUSTER);
  }

  private static Path manifests(String version) {
    return PROJECT.folder().resolve("target/" + version + ".yaml");
  }
}
