package dev.slipway.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.it.released.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests that programs which use the released API still compile and link. The text of that API is
 * frozen: no switch rewrites it.
 */
class ReleasedApiTest {
  /** The removals of members that no manual has shown. The changelog has their replacements. */
  private static final Set<String> REMOVED =
      Set.of(
          "dev.slipway.core.json.SpecDocument: removed public static String spell(String)",
          "dev.slipway.core.migration.MetadataStores: removed public <init>(dev.slipway.core.plan.ClusterPlan, dev.slipway.core.probe.Access, dev.slipway.core.probe.TimeLimit)",
          "dev.slipway.core.plan.ConfigDraft$Awaited: removed public <init>(String, String, java.util.List<String>)",
          "dev.slipway.core.plan.WorkloadPlan: removed public dev.slipway.core.model.NodeSpec asked()",
          "dev.slipway.core.plan.WorkloadPlan: removed public int fewest()",
          "dev.slipway.core.problem.ApplyException: removed public <init>(String)",
          "dev.slipway.core.problem.ApplyException: removed public <init>(String, Throwable)",
          "dev.slipway.core.problem.NotReadyException: removed public <init>(String, java.util.List<dev.slipway.core.problem.NotReadyException$NodeFailure>)",
          "dev.slipway.core.problem.NotReadyException: removed public <init>(String, java.util.List<dev.slipway.core.problem.NotReadyException$NodeFailure>, Throwable)",
          "dev.slipway.embedded.EmbeddedTarget: removed public static final java.time.Duration REUSE_PATIENCE",
          "dev.slipway.kubernetes.KubernetesTarget: removed public dev.slipway.kubernetes.KubernetesTarget keepOldFor(java.time.Duration)",
          "dev.slipway.kubernetes.KubernetesTarget: removed public dev.slipway.kubernetes.KubernetesTarget moveAtMost(dev.slipway.core.model.DataSize)",
          "dev.slipway.kubernetes.KubernetesTarget: removed public dev.slipway.kubernetes.advice.WaysIn waysIn()",
          "dev.slipway.kubernetes.KubernetesTarget: removed public dev.slipway.kubernetes.advice.WaysIn waysIn(dev.slipway.core.model.ClusterSpec)",
          "dev.slipway.kubernetes.advice.Diagnosis: removed public boolean nothing()",
          "dev.slipway.kubernetes.change.Changes: removed public <init>(java.util.List<dev.slipway.kubernetes.change.Step>)",
          "dev.slipway.kubernetes.change.Changes: removed public <init>(java.util.List<dev.slipway.kubernetes.change.Step>, dev.slipway.kubernetes.change.Summary)",
          "dev.slipway.kubernetes.change.Changes: removed public boolean none()",
          "dev.slipway.kubernetes.change.Progress: removed public <init>(String, String, java.time.Duration)",
          "dev.slipway.kubernetes.change.Summary: removed public <init>(java.util.List<String>, int, java.util.List<dev.slipway.kubernetes.change.Risk>, String)",
          "dev.slipway.kubernetes.change.Summary: removed public <init>(java.util.List<String>, int, java.util.List<dev.slipway.kubernetes.change.Risk>, String, java.util.List<String>)");

  @ParameterizedTest
  @EnumSource
  void hasNoBreakingChange(Release release) throws IOException {
    String released = api(release);

    assertThat(released.lines()).hasSizeGreaterThan(2_000);
    assertThat(BreakingChanges.between(released, presentApi()))
        .filteredOn(change -> !REMOVED.contains(change))
        // The variants inherit this method.
        .filteredOn(change -> !change.matches(".*[.]ExposureNeeds[$]\\w+: removed .* match[(].*"))
        .as(
            "changes that break released programs (expected: none). Keep what was removed, mark it"
                + " @Deprecated and let it call its replacement; make new methods of interfaces"
                + " default methods. %s is not to be changed",
            release.resolve("api"))
        .isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void keepsEveryModule(Release release) throws IOException {
    assertThat(PublishedModule.all())
        .extracting(module -> module.name() + ".txt")
        .containsAll(
            release.files("api").stream().map(file -> file.getFileName().toString()).toList());
  }

  /** Tests a fixed release: a later one doesn't raise this limit. */
  @Test
  void addsNothingToInternalTypes() throws IOException {
    String released = api(Release.FIFTH);

    assertThat(released)
        .containsPattern("(?m)\\.ClusterAdmin: .* internal$")
        .containsPattern("(?m)\\.Delta: .* internal$");
    assertThat(InternalApiGrowth.between(released, presentApi()))
        // Each setting must be a constant of this class.
        .filteredOn(line -> !line.matches(".*[.]ConfigurationProperty: public static final .*"))
        .as(
            "additions to frozen internal types, and new types with @API(status = INTERNAL)"
                + " (expected: none). New requests go into an internal interface, and new data"
                + " into an internal type, both in a package named internal")
        .isEmpty();
  }

  private static String api(Release release) throws IOException {
    StringBuilder text = new StringBuilder();
    for (Path file : release.files("api")) {
      text.append(Files.readString(file));
    }
    return text.toString();
  }

  private static String presentApi() throws IOException {
    StringBuilder text = new StringBuilder();
    for (PublishedModule module : PublishedModule.all()) {
      text.append(module.api());
    }
    return text.toString();
  }

  @Test
  void findsGrowthOfInternalTypes() {
    String released =
        """
        a.Admin: public interface internal
          public abstract void close()
        a.Admin$Result: public record
        a.AdminOptions: public record
        a.Marked: public class
        a.Unmarked: public class internal
        """;
    String present =
        """
        a.Admin: public interface deprecated internal
          deprecated public abstract void close()
          public default void flush()
        a.Admin$Request: public record
        a.Admin$Result: public record
          public int size()
        a.AdminOptions: public record
          public int size()
        a.Marked: public class internal
        a.New: public class internal
        a.Unmarked: public class
        """;

    assertThat(InternalApiGrowth.between(released, present))
        .containsExactlyInAnyOrder(
            "a.Admin: public default void flush()",
            "a.Admin$Request: public record",
            "a.Admin$Result: public int size()",
            "a.Marked: public class internal",
            "a.New: public class internal",
            "a.Unmarked: public class");
  }

  @Test
  void findsBreakingChanges() {
    String released =
        """
        a.Base: public abstract class
          public String moved()
        a.Gone: public class
        a.Shape: public record
          public <init>(int)
          public int size()
        a.Store: public interface<T> implements Comparable<a.Store<T>>
          public abstract T read(String)
          public default void close()
        """;
    String present =
        """
        a.Base: public abstract class
          public String moved()
        a.Shape: public final class
          public <init>(int, int)
          public long size()
        a.Store: public interface<T> implements a.Named
          public abstract T read(String) throws java.io.IOException
          public abstract void close()
        a.Named: public interface
          public abstract String name()
        """;

    assertThat(BreakingChanges.between(released, present))
        .containsExactly(
            "a.Gone: removed",
            "a.Shape: no longer record",
            "a.Shape: now final",
            "a.Shape: removed public <init>(int)",
            "a.Shape: removed public int size()",
            "a.Store: no longer Comparable<a.Store<T>>",
            "a.Store: removed public abstract T read(String)",
            "a.Store: removed public default void close()",
            "a.Store: implementations lack public abstract T read(String) throws"
                + " java.io.IOException",
            "a.Store: implementations lack public abstract void close()",
            "a.Store: implementations lack public abstract String name()");
  }

  @Test
  void ignoresCompatibleChanges() {
    String released =
        """
        a.Mark: public annotation
          public abstract String value()
        a.Plan: public final class
          public String name()
          public static final String VERSION = 1
          public void add(String, int)
        a.Plan$Builder: public interface
          public abstract a.Plan build()
        a.Sealed: public sealed interface
        a.Store: public interface
          public abstract void close()
        """;
    String present =
        """
        a.Mark: public annotation deprecated
          public abstract String value() default
          public abstract int size() default
        a.Named: public interface
          public String name()
        a.Plan: public class implements Comparable<a.Plan> implements a.Named
          deprecated public void add(@Nullable String, int)
          public static final String VERSION = 2
        a.Plan$Builder: public interface
          public abstract a.Plan build()
        a.Sealed: public sealed interface
          public abstract int size()
        a.Store: public interface
          public default void close()
          public default void flush()
        """;

    assertThat(BreakingChanges.between(released, present)).isEmpty();
  }
}
