package dev.slipway.bench;

import dev.slipway.bench.Comparison.Pair;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Compares tests that use Slipway's annotations with tests that use spring-kafka-test, both with
 * their defaults. Needs Linux and Maven.
 */
public final class TestsBenchmark {
  private static final String EMBEDDED_KAFKA =
      "@org.springframework.kafka.test.context.EmbeddedKafka";
  private static final String SPRING_KAFKA = "spring-kafka";
  private static final String SPRING_KAFKA_TEST = "spring-kafka-test";
  private static final String SLIPWAY_SPRING = "slipway-spring-boot";
  private static final int CLASSES = Integer.getInteger("bench.classes", 20);

  private TestsBenchmark() {}

  /** Runs the benchmark, with the arguments of {@link Comparison}. */
  public static void main(String[] arguments) throws Exception {
    Comparison table = new Comparison(arguments);
    table.again("README's test, run again", TestsBenchmark::readme);
    table.fresh("README's test, fresh machine", 1, TestsBenchmark::readme);
    table.again("Spring Boot test, run again", TestsBenchmark::boot);
    table.fresh("four forks, fresh machine", 4, TestsBenchmark::readme);
    table.again(CLASSES + " dirtied classes, run again", TestsBenchmark::suite);
    table.fresh(CLASSES + " dirtied classes, fresh machine", 1, TestsBenchmark::suite);
    table.print();
  }

  private static Pair readme() throws IOException, InterruptedException {
    String test = "OrdersTest";
    return new Pair(
        TestProject.with("junit", SPRING_KAFKA_TEST).files("readme", test).compile(test),
        TestProject.with("junit").slipway().documented("README.md", test).compile(test));
  }

  private static Pair boot() throws IOException, InterruptedException {
    return new Pair(
        boot(TestProject.with("boot", SPRING_KAFKA, SPRING_KAFKA_TEST), EMBEDDED_KAFKA),
        boot(
            TestProject.with("boot", SPRING_KAFKA).slipway(SLIPWAY_SPRING),
            "@dev.slipway.spring.SlipwayKafka"));
  }

  private static List<String> boot(TestProject project, String annotation)
      throws IOException, InterruptedException {
    return project
        .files("boot", "Shop", "ShopTestBase")
        .source(
            "ShopTest",
            "package shop; %s(topics = \"orders\") class ShopTest extends ShopTestBase {}"
                .formatted(annotation))
        .compile("shop.ShopTest");
  }

  private static Pair suite() throws IOException, InterruptedException {
    String[] profiles = {"junit", SPRING_KAFKA, SPRING_KAFKA_TEST};
    return new Pair(
        suite(TestProject.with(profiles), EMBEDDED_KAFKA),
        suite(
            TestProject.with(profiles).slipway(SLIPWAY_SPRING),
            "@dev.slipway.spring.EmbeddedKafka"));
  }

  /** Each class gets a new broker. Three of four classes have an application context. */
  private static List<String> suite(TestProject project, String annotation)
      throws IOException, InterruptedException {
    String[] classes = IntStream.range(0, CLASSES).mapToObj(i -> "Test" + i).toArray(String[]::new);
    for (int i = 0; i < CLASSES; i++) {
      project.source(
          classes[i],
          """
          @org.springframework.test.annotation.DirtiesContext
          %s(topics = {"orders", "returns"})
          class %s extends %s {}
          """
              .formatted(annotation, classes[i], i % 4 == 3 ? "WithoutContext" : "WithContext"));
    }
    return project.files("suite", "WithContext", "WithoutContext").compile(classes);
  }
}
