package dev.slipway.it.arch;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.it.refusals.SafetyClasses;
import dev.slipway.kubernetes.internal.step.preflight.UnsupportedChanges;
import dev.slipway.testing.Modules;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Compares the list of classes that the part {@code mutations} measures with the code. */
abstract class SafetyClassesTestBase {
  /** The failures of checks that keep a call from deleting, overwriting or losing something. */
  private static final Set<FailureCode> REFUSALS =
      Set.of(
          FailureCode.DATA_AT_RISK,
          FailureCode.NOT_APPROVED,
          FailureCode.NOT_OWNED,
          FailureCode.UNSUPPORTED_CHANGE);

  @Test
  void listsEachClassThatRefuses() throws IOException {
    List<String> refusing =
        Codebase.classes().stream()
            // That package only defines the codes.
            .filter(type ->
                !type.getPackageName().equals(FailureCode.class.getPackageName()) && refuses(type))
            .map(type -> type.getName().replaceFirst("\\$.*", ""))
            .toList();

    assertThat(refusing).contains(UnsupportedChanges.class.getName());
    assertThat(refusing)
        .as("Move the decision into a class without requests, and list it in .ci/mutations/classes")
        .isSubsetOf(SafetyClasses.listed());
  }

  private static boolean refuses(JavaClass type) {
    return type.getFieldAccessesFromSelf().stream()
        .anyMatch(access ->
            access.getTargetOwner().isEquivalentTo(FailureCode.class)
                && REFUSALS.stream().anyMatch(code -> code.name().equals(access.getName())));
  }

  @Test
  void listsOnlyExistingClasses() throws IOException {
    for (String name : SafetyClasses.listed()) {
      String file =
          "src/"
              + (name.endsWith("Test") ? "test" : "main")
              + "/java/"
              + name.replace('.', '/')
              + ".java";

      assertThat(Modules.all()).as(name).anyMatch(module -> Files.exists(module.resolve(file)));
    }
  }
}
