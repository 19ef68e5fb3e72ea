package dev.slipway.bench;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.mesh.osm.OpenServiceMesh.OSM;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.MachineFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;

/** Plans the main example with 3, 100 and 1,000 brokers, and describes the plan. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class PlannerBenchmark {
  /** The number of brokers. */
  @Param({"3", "100", "1000"})
  int brokers;

  private ClusterSpec spec = spec(3);
  private KubernetesFacts facts = facts(3);
  private ClusterPlan plan = Planner.plan(spec, facts);

  /** Creates the benchmark for JMH. */
  public PlannerBenchmark() {}

  /** Creates the specification. */
  @Setup
  public void createPlan() {
    spec = spec(brokers);
    facts = facts(brokers);
    plan = Planner.plan(spec, facts);
  }

  private static ClusterSpec spec(int brokers) {
    return cluster().zookeeper(3).kafka(brokers).mesh(OSM).expose(nodePortPerBroker()).build();
  }

  /** Returns the facts of a cluster whose Services exist. */
  private static KubernetesFacts facts(int brokers) {
    KubernetesFacts.Builder facts =
        KubernetesFacts.builder()
            .machine(MachineFacts.of("node-a", NodeAddressType.INTERNAL_IP, "10.0.0.1"));
    for (int broker = 0; broker < brokers; broker++) {
      facts.assignedNodePort("kafka-broker-" + broker + "-external", 31_000 + broker);
    }
    return facts.build();
  }

  /** Plans the cluster. */
  @Benchmark
  public ClusterPlan plan() {
    return Planner.plan(spec, facts);
  }

  /** Writes the description of the plan. */
  @Benchmark
  public String describe() {
    return plan.describe();
  }

  /** Writes every configuration file. */
  @Benchmark
  public int render() {
    return plan.brokers().stream()
        .flatMap(broker -> broker.config().whenKnown().stream())
        .mapToInt(file -> file.render().length())
        .sum();
  }

  /** Runs the benchmark with JMH. */
  public static void main(String[] arguments) throws RunnerException {
    new Runner(new OptionsBuilder().include(PlannerBenchmark.class.getName()).build()).run();
  }
}
