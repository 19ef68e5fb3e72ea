package dev.slipway.core.planning.internal.check;

import dev.slipway.core.model.Cpu;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.model.PrometheusSpec;
import dev.slipway.core.model.ResourcesSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.problem.ProblemCode;
import java.util.Optional;

/**
 * Checks for amounts of memory and disk with which nothing can work. Often such a number lacks its
 * unit.
 */
final class AmountChecks {
  /** The memory that a JVM needs in addition to its heap. */
  static final DataSize BESIDES_HEAP = DataSize.mebibytes(64);

  private static final DataSize MIN_PROCESS = DataSize.mebibytes(16);
  private static final DataSize MIN_VOLUME = DataSize.mebibytes(1);

  /**
   * The number from which a value without a unit probably means mebibytes. Below it, gibibytes are
   * suggested.
   */
  private static final int MANY_GIBIBYTES_OF_MEMORY = 64;

  private static final int MANY_GIBIBYTES_OF_DISK = 1_000;

  /** The number of cores from which a value probably means millicores. */
  private static final int MANY_CORES = 100;

  private final ProblemList problems;

  private AmountChecks(ProblemList problems) {
    this.problems = problems;
  }

  static void run(PlanningContext inputs, ProblemList problems) {
    AmountChecks checks = new AmountChecks(problems);
    inputs
        .nodes()
        .forEach((role, nodes) -> {
          checks.checkVolume(role.program(), nodes.storage());
          checks.checkResources(role.program(), nodes.resources(), BESIDES_HEAP);
        });
    inputs.monitoring().flatMap(MonitoringSpec::prometheus).ifPresent(checks::checkPrometheus);
  }

  private void checkPrometheus(PrometheusSpec prometheus) {
    checkVolume("monitoring.prometheus", prometheus.storage());
    checkResources("monitoring.prometheus", prometheus.resources(), MIN_PROCESS);
  }

  private void checkResources(String place, ResourcesSpec resources, DataSize min) {
    String of = place + ".resources.";
    checkCpu(of + "cpu", resources.cpu());
    checkCpu(of + "cpuLimit", resources.cpuLimit());
    check(of + "memory", resources.memory(), min, MANY_GIBIBYTES_OF_MEMORY);
    check(of + "memoryRequest", resources.memoryRequest(), min, MANY_GIBIBYTES_OF_MEMORY);
    check(of + "heap", resources.heap(), MIN_PROCESS, MANY_GIBIBYTES_OF_MEMORY);
  }

  private void checkCpu(String place, Optional<Cpu> amount) {
    amount
        .filter(given -> given.millis() >= MANY_CORES * 1_000 && given.millis() % 1_000 == 0)
        .ifPresent(given ->
            problems.warning(
                ProblemCode.AMOUNT_TOO_LARGE,
                place,
                given + " cores",
                "fewer than " + MANY_CORES + ", since few Kubernetes nodes have more",
                "did you mean " + given + "m?"));
  }

  private void checkVolume(String place, StorageSpec storage) {
    if (storage instanceof StorageSpec.Persistent volume) {
      check(
          place + ".storage.size", Optional.of(volume.size()), MIN_VOLUME, MANY_GIBIBYTES_OF_DISK);
    }
  }

  private void check(String place, Optional<DataSize> amount, DataSize min, int many) {
    amount
        .filter(given -> given.bytes() < min.bytes())
        .ifPresent(given ->
            problems.error(
                ProblemCode.AMOUNT_TOO_SMALL,
                place,
                given.bytes() + " bytes",
                "at least " + min,
                "did you mean " + meant(given, many) + "?"));
  }

  private static String meant(DataSize given, int many) {
    int number = Integer.parseInt(given.toString().replaceAll("\\D", ""));
    return number + (number < many ? "Gi" : "Mi");
  }
}
