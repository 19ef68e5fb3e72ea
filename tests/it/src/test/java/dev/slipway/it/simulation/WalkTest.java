package dev.slipway.it.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.slipway.bitnami.BitnamiRelease;
import dev.slipway.cli.CommandRun;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.target.ClusterNode;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the walk itself: its steps are complete, its judges are independent, and it shrinks. */
class WalkTest {

  /** The public methods that change no cluster. On Kubernetes, a node can't be paused. */
  private static final Set<String> WITHOUT_CHANGE =
      Set.of(
          """
          attach backup bootstrapListener bootstrapServers broker brokersInRack checkExposures clientProperties
          clientSettings clientSettingsAs close closeAndKeep clusters controller deletion deletionWithVolumes
          diagnose diff diffDeleteTopics diffRestart recovery endsWithProcess equals exists hashCode id inspect isReused jmx lastLogLines manifests
          name network nodes page pause place plan prometheus rehearse resume role server spec state status
          toString verify waysIn zookeeperConnect zookeeperConnectFromOutside\
          """
              .split("\\s+", -1));

  @Test
  void hasStepForEachCallThatChangesCluster() {
    Set<String> changing = new TreeSet<>();
    for (Class<?> type :
        List.of(
            KubernetesTarget.class,
            KubernetesDeployment.class,
            ClusterNode.class,
            BitnamiRelease.class)) {
      for (Method method : type.getMethods()) {
        // Targets and releases are values, whose options return another one.
        boolean isOption = type != KubernetesDeployment.class && method.getReturnType() == type;
        if (!isOption
            && !method.isBridge()
            && !Modifier.isStatic(method.getModifiers())
            && method.getDeclaringClass() != Object.class) {
          changing.add(method.getName());
        }
      }
    }
    changing.removeAll(WITHOUT_CHANGE);

    assertThat(
            Stream.concat(
                    Stream.of(CallStep.values()).flatMap(step -> step.methods.stream()),
                    Stream.of(CommandStep.values()).flatMap(step -> step.methods.stream()))
                .distinct())
        .as("Add a step to CallStep for each public method that changes a cluster")
        .containsExactlyInAnyOrderElementsOf(changing);
  }

  @Test
  void hasStepForEachCommandThatChangesCluster() {
    assertThat(CommandRun.names())
        .as("Add a step to CommandStep for each command that changes a cluster")
        .filteredOn(
            name -> Stream.of(CommandStep.values()).noneMatch(step -> step.verb.equals(name)))
        .containsExactlyInAnyOrder(
            "backup",
            "completion",
            "diagnose",
            "get",
            "import",
            "list",
            "render",
            "validate",
            "verify");
  }

  @Test
  void judgesWithoutClassesOfEngine() {
    assertThat(
            new ClassFileImporter()
                .importClasses(
                    RecordJudge.class,
                    RecordJudge.Setting.class,
                    AccessJudge.class,
                    IrreversibleJudge.class,
                    ExitCodeJudge.class,
                    Cleanup.class,
                    ModelAuthorizer.class))
        .flatExtracting(JavaClass::getDirectDependenciesFromSelf)
        .extracting(use -> use.getTargetClass().getName())
        .isNotEmpty()
        .noneMatch(name ->
            name.matches("dev\\.slipway\\.(kubernetes|core\\.internal\\.(change|write)).*"));
  }

  @Test
  void makesSameStepsForSeed() {
    assertThat(Walk.steps(7, 100)).isEqualTo(Walk.steps(7, 100)).isNotEqualTo(Walk.steps(8, 100));
  }

  @Test
  void shrinksToStepsThatFailureNeeds() {
    List<Integer> needed = List.of(3, 41, 42, 77);

    assertThat(
            Shrinking.of(
                IntStream.rangeClosed(0, 77).boxed().toList(),
                steps -> Optional.of(steps).filter(some -> some.containsAll(needed)),
                Deadline.never()))
        .isEqualTo(needed);
  }
}
