package dev.slipway.bench;

import dev.slipway.bench.Comparison.Pair;
import java.io.IOException;
import java.util.List;

/**
 * Compares tests that use a feature of the fixtures with tests that use bare clients instead, or
 * that lack the feature. Needs Linux and Maven.
 */
public final class FixturesBenchmark {
  private static final String PLAIN = "PlainTest";

  private FixturesBenchmark() {}

  /** Runs the benchmark, with the arguments of {@link Comparison}. */
  public static void main(String[] arguments) throws Exception {
    Comparison table = new Comparison(arguments);
    table.again(
        "secured cluster",
        () -> new Pair(test(PLAIN), test("SecuredTest", "slipway-tls|bc(pkix|prov|util)-jdk18on")));
    table.again(
        "Connect",
        () ->
            new Pair(
                test(PLAIN),
                service("connect-tests.md", "ConnectTest", "slipway-connect(-server)?")));
    table.again(
        "schema registry",
        () ->
            new Pair(
                test(PLAIN),
                service(
                    "schema-registry.md",
                    "RegistryTest",
                    "slipway-schema-registry(-server)?|avro")));
    table.again("twin of 2,000 topics", () -> new Pair(test("BareTwinTest"), test("TwinTest")));
    table.again(
        "TestTopic in each of 50 tests",
        () -> new Pair(test("BareTopicsTest"), test("TopicsTest")));
    table.again("kill() of a leader", () -> new Pair(test("BareKillTest"), test("KillTest")));
    table.print();
  }

  private static List<String> test(String name, String... artifacts)
      throws IOException, InterruptedException {
    return TestProject.with("junit").slipway(artifacts).files("fixtures", name).compile(name);
  }

  private static List<String> service(String page, String name, String artifacts)
      throws IOException, InterruptedException {
    return TestProject.with("junit")
        .slipway(artifacts)
        .documented("docs/" + page, name)
        .compile(name);
  }
}
