package dev.slipway.it.arch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import dev.slipway.it.arch.fixture.leak.Leaks;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ArchitectureTest {
  private static final JavaClasses CLASSES = Codebase.classes();
  private static final JavaClasses FIXTURES =
      new ClassFileImporter()
          .importPath(Path.of("target/test-classes/dev/slipway/it/arch/fixture"));

  /** The report on the packages of all modules, for maintainers. */
  private static final Path REPORT = Path.of("target/packages.txt");

  private static final String PURE_COMMENT =
      "/\\*\\*(?:(?!\\*/)[\\s\\S])*?\\bpure\\s+(?:\\*\\s+)?functions?\\b(?:(?!\\*/)[\\s\\S])*\\*/";

  /** Matches a comment on a class or on one of its methods. */
  private static final Pattern PURE_CLASS_OR_METHOD = Pattern.compile(PURE_COMMENT);

  /** Matches a comment on a class, which isn't indented. */
  private static final Pattern PURE_CLASS = Pattern.compile("^" + PURE_COMMENT, Pattern.MULTILINE);

  static List<ArchRule> rules() {
    return Rules.all();
  }

  static Stream<Map.Entry<ArchRule, String>> violations() {
    return Stream.of(
        Map.entry(Rules.PLANNING_IS_PURE, "java.nio.file.Path"),
        Map.entry(Rules.PLANNING_IS_PURE, "fixture.pure.Kinds"),
        Map.entry(Rules.PLANNING_USES_NO_KUBERNETES_CLIENT, "fixture.pure.UsesKubernetesClient"),
        Map.entry(
            Rules.EXPOSURE_REQUIREMENTS_ARE_READ_ONCE, "fixture.requirements.ReadsRequirements"),
        Map.entry(Rules.CORE_IO_IS_LIMITED, "java.net.Socket"),
        Map.entry(Rules.ONLY_NODE_MODULE_USES_SERVER_CLASSES, "fixture.core.UsesServerClass"),
        Map.entry(Rules.PLANNING_IS_DETERMINISTIC, "Instant.now()"),
        Map.entry(Rules.CORE_USES_NO_CLIENT_LIBRARIES, "TopicPartition"),
        Map.entry(Rules.ONLY_JUNIT5_MODULE_USES_JUNIT, "TestInfo"),
        Map.entry(Rules.INTERNAL_CLASSES_STAY_IN_THEIR_MODULE, "UsesInternalClass"),
        Map.entry(Rules.INTERNAL_CLASSES_STAY_IN_THEIR_MODULE, "UsesSharedClass"),
        Map.entry(Rules.PUBLIC_API_HAS_NO_INTERNAL_TYPES, "ExposesSharedClass exposes"),
        Map.entry(Rules.NO_PUBLIC_TYPE_IS_HIDDEN, "MarkedAsInternal"),
        Map.entry(Rules.EXAMPLES_USE_ONLY_PUBLIC_API, "ExposesSharedClass"),
        Map.entry(Rules.PACKAGES_HAVE_NO_CYCLES, "fixture.cycle.first"),
        Map.entry(Rules.GENERATED_CLASSES_ARE_NOT_PUBLIC, "ImmutableThing"),
        Map.entry(Rules.PACKAGES_ARE_NULL_MARKED, "fixture.unmarked has no package-info"),
        Map.entry(Rules.EXCEPTIONS_HAVE_MESSAGES, "IllegalStateException.<init>()"),
        Map.entry(Rules.KAFKA_FAILURES_ARE_CAUGHT_BY_TYPE, "GuessesFailure.catches("),
        Map.entry(Rules.KAFKA_FAILURES_ARE_CAUGHT_BY_TYPE, "GuessesFailure.tests("),
        Map.entry(Rules.CODES_ARE_NOT_READ_FROM_CAUSES, "GuessesFailure.code("),
        Map.entry(Rules.ONE_LAYER_OPENS_ADMIN_CLIENTS, "Admin.create("),
        Map.entry(Rules.ONE_LAYER_WAITS_FOR_KAFKA, "KafkaFuture.get("),
        Map.entry(Rules.TOPICS_HAVE_ONE_READER_AND_WRITER, "Admin.listTopics("),
        Map.entry(Rules.TOPICS_HAVE_ONE_READER_AND_WRITER, "ConfigResource$Type.TOPIC"),
        Map.entry(WriteRules.KUBERNETES_HAS_ONE_WRITER, ".delete()"),
        Map.entry(WriteRules.KUBERNETES_HAS_ONE_WRITER, ".evict()"),
        Map.entry(WriteRules.KAFKA_CLIENTS_ARE_ADMITTED, "Factory.open("),
        Map.entry(WriteRules.KAFKA_CLIENTS_ARE_ADMITTED, "Admin.deleteAcls("),
        Map.entry(WriteRules.KAFKA_CLIENTS_ARE_ADMITTED, "Producer.send("),
        Map.entry(WriteRules.KAFKA_CLIENTS_ARE_ADMITTED, "TopicWriter.delete("),
        Map.entry(WriteRules.ZOOKEEPER_HAS_ONE_WRITER, "ZooKeeperClient.delete("),
        Map.entry(CallRules.ONE_CLASS_TAKES_THE_LEASE, ".leases()"),
        Map.entry(CallRules.ONLY_A_CALL_GRANTS_WRITES, "WriteAdmission.under("),
        Map.entry(CallRules.GATE_IS_IMMUTABLE, "MutableGate"),
        Map.entry(Rules.ONLY_DEADLINE_WAITS, "Thread.sleep("),
        Map.entry(Rules.ONLY_DEADLINE_WAITS, "System.nanoTime("),
        Map.entry(Rules.FIXED_DELAYS_ARE_LISTED, "PollsByItself"),
        Map.entry(Rules.CALLERS_ARE_NOT_INSPECTED, "java.lang.ThreadLocal"),
        Map.entry(Rules.CALLERS_ARE_NOT_INSPECTED, "Field.get("),
        Map.entry(Rules.NO_STATIC_STATE, "SEEN can change"));
  }

  @Test
  void hasViolationOfEachRule() {
    List<ArchRule> declared = declared();

    assertThat(declared).isNotEmpty();
    assertThat(violations().map(Map.Entry::getKey).distinct().toList())
        .containsExactlyInAnyOrderElementsOf(declared);
    assertThat(Rules.all()).containsAll(declared);
  }

  @Test
  void namesAnnotationsOfStateInOnePackage() {
    Pattern annotation = Pattern.compile("\"slipway\\.dev/[\\w.-]+");
    Map<Boolean, Set<String>> named =
        Codebase.sources()
            .collect(
                Collectors.partitioningBy(
                    source ->
                        source
                            .className()
                            .startsWith("dev.slipway.kubernetes.internal.call.state."),
                    Collectors.flatMapping(
                        source ->
                            annotation.matcher(source.text()).results().map(MatchResult::group),
                        Collectors.toSet())));

    assertThat(named.get(true))
        .hasSizeGreaterThan(20)
        .contains("\"slipway.dev/unfinished")
        .doesNotContainAnyElementsOf(named.get(false));
  }

  @Test
  void importsEveryModule() {
    assertThat(CLASSES)
        .extracting(JavaClass::getPackageName)
        .contains(
            "dev.slipway.core.plan",
            "dev.slipway.dsl",
            "dev.slipway.exposure",
            "dev.slipway.junit5",
            "dev.slipway.mesh.osm",
            "dev.slipway.mesh.istio");
  }

  @ParameterizedTest
  @MethodSource("rules")
  void followsRule(ArchRule rule) {
    rule.check(CLASSES);
  }

  @ParameterizedTest
  @MethodSource("violations")
  void findsViolation(Map.Entry<ArchRule, String> violation) {
    assertThatThrownBy(() -> violation.getKey().check(FIXTURES))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(violation.getValue());
  }

  @Test
  void refusesEachKindOfNewLeak() {
    List<String> violations =
        Rules.PUBLIC_API_HAS_NO_INTERNAL_TYPES.evaluate(FIXTURES).getFailureReport().getDetails();

    assertThat(Leaks.class.getClasses())
        .isNotEmpty()
        .allSatisfy(type ->
            assertThat(violations)
                .as(type.getSimpleName())
                .anyMatch(line -> line.startsWith(type.getName() + " exposes ")));
  }

  @Test
  void allowsSharedPackageToItsConsumers() {
    assertThat(
            Rules.INTERNAL_CLASSES_STAY_IN_THEIR_MODULE
                .evaluate(FIXTURES)
                .getFailureReport()
                .toString())
        .doesNotContain("ExposesSharedClass");
  }

  /** Tests that {@link Rules#NO_PUBLIC_TYPE_IS_HIDDEN} finds all that the javadoc leaves out. */
  @Test
  void hidesOnlyMarkedTypesInJavadoc() {
    assertThat(Codebase.sources())
        .filteredOn(source -> !source.className().contains(".internal."))
        .allSatisfy(source ->
            assertThat(source.text().contains("* @hidden"))
                .as(source.className())
                .isEqualTo(source.text().contains("@API(status = API.Status.INTERNAL)")));
  }

  @Test
  void findsMutableStaticFields() {
    assertThat(staticFields("MutableFields"))
        .isNotEmpty()
        .allSatisfy(field -> assertThat(StaticState.of(field)).as(field.getName()).isPresent());
    assertThat(staticFields("ConstantFields"))
        .isNotEmpty()
        .allSatisfy(field -> assertThat(StaticState.of(field)).as(field.getName()).isEmpty());
  }

  @Test
  void allowsStaticStateOnlyWhereNeeded() {
    assertThat(
            CLASSES.stream()
                .flatMap(type -> type.getFields().stream())
                .filter(field -> Rules.ALLOWED_STATIC_STATE.contains(field.getFullName()))
                .filter(field -> StaticState.of(field).isPresent())
                .map(JavaField::getFullName))
        .containsExactlyInAnyOrderElementsOf(Rules.ALLOWED_STATIC_STATE);
  }

  @Test
  void listsOnlyClassesThatWriteToKafka() {
    assertThat(
            CLASSES.stream()
                .filter(type ->
                    type.getAccessesFromSelf().stream().anyMatch(WriteRules::avoidsAdmission))
                .map(type -> type.getName().replaceAll("\\$.*", "")))
        .containsAll(WriteRules.KAFKA_WRITERS);
  }

  @Test
  void checksClassesDocumentedAsPure() {
    List<JavaClass> pure =
        Codebase.sources()
            .filter(source -> PURE_CLASS_OR_METHOD.matcher(source.text()).find())
            .filter(source -> !source.className().endsWith("package-info"))
            .map(source -> CLASSES.get(source.className()))
            .toList();
    List<JavaClass> pureClasses =
        Codebase.sources()
            .filter(source -> PURE_CLASS.matcher(source.text()).find())
            .filter(source -> !source.className().endsWith("package-info"))
            .map(source -> CLASSES.get(source.className()))
            .toList();

    assertThat(pureClasses).extracting(JavaClass::getSimpleName).contains("OsmLint", "NodeReader");
    assertThat(pure).containsAll(pureClasses).allMatch(Rules::isPure);
    assertThat(pureClasses).noneMatch(Rules::isReader);
  }

  private static List<ArchRule> declared() {
    return Stream.of(Rules.class, WriteRules.class, CallRules.class)
        .flatMap(rules -> Stream.of(rules.getDeclaredFields()))
        .filter(field -> field.getType().equals(ArchRule.class))
        .map(ArchitectureTest::value)
        .toList();
  }

  private static ArchRule value(Field field) {
    try {
      return (ArchRule) field.get(null);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("rule: " + field + " (expected: not private)", e);
    }
  }

  private static Stream<JavaField> staticFields(String fixture) {
    return FIXTURES.get("dev.slipway.it.arch.fixture.state." + fixture).getFields().stream();
  }

  @Test
  void findsForbiddenModuleDependency() {
    // The module dsl uses core, so a rule that allows no dependency must fail.
    ArchRule violated = Rules.moduleRule("dsl", List.of());

    assertThatThrownBy(() -> violated.check(CLASSES)).isInstanceOf(AssertionError.class);
  }

  @Test
  void annotatesReturnValuesThatMustBeUsed() {
    assertThat(ReturnValues.mustBeUsed(CLASSES))
        .contains(
            "EmbeddedTarget.readyWithin",
            "KubernetesTarget.readyWithin",
            "KubernetesDeployment.verify",
            "EmbeddedDeployment.verify",
            "Deployment.verify",
            "NeedsQuorum.zookeeper",
            "Sentence.build",
            "KafkaSpec$Builder.build",
            "ClusterExtension.keepOnFailure",
            "Istio.ambient",
            "NodePortPerBroker.from",
            "Patches.patch");
    assertThat(ReturnValues.notAnnotated(CLASSES)).isEmpty();
  }

  /** Tests that messages don't refer to files of this repository, which users of the jars lack. */
  @Test
  void namesNoRepositoryFileInMessages() {
    Pattern reference = Pattern.compile("(?m)^(?! *[*/]).*\".*(?<!/)\\bdocs/");

    assertThat("  + \"fix: see docs/k3s.md\"").containsPattern(reference);
    assertThat(Codebase.sources())
        .isNotEmpty()
        // The quickstart runs in a checkout.
        .filteredOn(source -> !source.className().startsWith("dev.slipway.quickstart."))
        .filteredOn(source -> reference.matcher(source.text()).find())
        .extracting(Codebase.Source::className)
        .isEmpty();
  }

  /**
   * Tests that names of properties occur only in {@code ConfigurationProperty}. Any other name
   * would be read from some sources only, and be reported as unknown.
   */
  @Test
  void definesAllPropertyNamesInOnePlace() {
    Pattern name = Pattern.compile("\"slipway\\.(?!dev/|properties)[a-z]");

    assertThat(Codebase.sources())
        // The JVM of embedded servers doesn't read the user's configuration.
        .filteredOn(source -> !source.className().startsWith("dev.slipway.node."))
        .filteredOn(source -> name.matcher(source.text()).find())
        .extracting(Codebase.Source::className)
        .isEmpty();
  }

  @Test
  void writesPackageReport() throws IOException {
    PackageReport report = PackageReport.of(CLASSES);
    Files.writeString(REPORT, report.table());
    System.out.println("Packages: " + report + " (tests/it/" + REPORT + ")");

    assertThat(report.table()).contains("dev.slipway.core.model", "dev.slipway.embedded.internal.");
  }

  @Test
  void findsPackageCycles() {
    PackageReport report = PackageReport.of(FIXTURES);
    String fixture = "dev.slipway.it.arch.fixture.cycle.";

    assertThat(report.cycles())
        .contains(new TreeSet<>(Set.of(fixture + "first", fixture + "second")));
    assertThat(report.table()).contains("cycle: " + List.of(fixture + "first", fixture + "second"));
  }

  @Nested
  class SafetyClassesTest extends SafetyClassesTestBase {}

  @Nested
  class TextFormatsTest extends TextFormatsTestBase {}
}
