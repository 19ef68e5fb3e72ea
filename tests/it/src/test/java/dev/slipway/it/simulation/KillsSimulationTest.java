package dev.slipway.it.simulation;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Kills the caller of each kind of change at the first and the last of similar writes. {@code
 * "-Dsimulation.kills=MIGRATION.* at 6."} runs only the cases whose names match this regular
 * expression.
 */
@Tag("api-server")
@Repeat
class KillsSimulationTest {
  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(KillsSimulationTest.class);

  @TestFactory
  Stream<DynamicTest> continuesAfterKill() {
    KubernetesModel.createNodes(API.client());
    Cases cases = new Cases(API::client);
    return Stream.of(Pair.values())
        .map(pair -> new Case(pair, pair.usualLayout(), Condition.HEALTHY, Fault.NONE))
        .flatMap(one ->
            cases
                .endsOfSimilarWrites(one)
                .mapToObj(write -> one.with(new Fault(Fault.Kind.KILL, write))))
        .filter(one -> one.toString().matches(System.getProperty("simulation.kills", ".*")))
        .map(one -> dynamicTest(one.toString(), () -> cases.run(one)));
  }
}
