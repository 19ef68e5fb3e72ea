package dev.slipway.it.simulation;

import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.TestGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Runs random walks, and shrinks those that fail. {@code "-Dwalk.seeds=17,200-299"} runs the walks
 * of these seeds in place of the usual ones. {@code "-Dwalk.shrink=0"} sets the seconds for which a
 * walk is shrunk.
 */
@Tag("api-server")
class WalkSimulationTest {

  private static final int STEPS = 100;

  /** The seeds of the plain run. */
  private static final String SEEDS = "2001-2002";

  /** The further seeds of the parts {@code soak} and {@code walks}. */
  private static final String MORE_SEEDS = TestGroup.SOAK.isSelected() ? "2003-2100" : "2003-2040";

  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @TestFactory
  Stream<DynamicTest> losesOnlyWhatIsAskedFor() {
    return walks(System.getProperty("walk.seeds", SEEDS));
  }

  @TestFactory
  @Repeat
  Stream<DynamicTest> losesOnlyWhatIsAskedForInMoreWalks() {
    return walks(MORE_SEEDS);
  }

  private static Stream<DynamicTest> walks(String seeds) {
    return Stream.of(seeds.split(",", -1))
        .map(range -> range.split("-", -1))
        .flatMapToLong(ends ->
            LongStream.rangeClosed(Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1])))
        .mapToObj(seed -> dynamicTest("walk " + seed, () -> walk(seed)));
  }

  private static void walk(long seed) {
    Walk.Result whole = Walk.run(API.client(), seed, Walk.steps(seed, STEPS));
    System.out.println("Walk " + seed + ": " + whole);
    if (whole.violations().isEmpty()) {
      return;
    }
    List<Walk.Result> failures = new ArrayList<>(List.of(whole));
    Shrinking.of(
        whole.steps(),
        steps -> {
          Optional<Walk.Result> failure =
              Optional.of(Walk.run(API.client(), seed, steps))
                  .filter(result -> !result.violations().isEmpty());
          failure.ifPresent(failures::add);
          return failure.map(Walk.Result::steps);
        },
        Deadline.exact(Duration.ofSeconds(Long.getLong("walk.shrink", 180))));
    Walk.Result shortest = failures.get(failures.size() - 1);
    fail(
        "Walk %d fails at step %d. These %d steps suffice, in %s",
        seed, whole.steps().size(), shortest.steps().size(), shortest);
  }
}
