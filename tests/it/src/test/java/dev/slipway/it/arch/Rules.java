package dev.slipway.it.arch;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noCodeUnits;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.InstanceofCheck;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaConstructorCall;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.core.domain.TryCatchBlock;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.model.ExposureSpec;
import java.lang.reflect.Field;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;
import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;

/** The architecture rules. {@link ArchitectureTest} has a violation of each. */
final class Rules {
  private static final String BASE = "dev.slipway.";

  /**
   * The packages that each module may use besides its own. Some belong to modules that don't exist
   * yet.
   */
  private static final Map<String, List<String>> MODULES =
      new TreeMap<>(
          Map.ofEntries(
              Map.entry("core", List.of()),
              Map.entry("cli", List.of("core", "kubernetes", "strimzi")),
              Map.entry("dsl", List.of("core")),
              Map.entry("exposure", List.of("core", "kubernetes")),
              Map.entry("mesh.osm", List.of("core", "kubernetes")),
              Map.entry("mesh.istio", List.of("core", "kubernetes")),
              Map.entry("tls", List.of("core")),
              Map.entry("page", List.of("core", "admin")),
              Map.entry("admin", List.of("core")),
              Map.entry("verify", List.of("core", "admin")),
              Map.entry("backup", List.of("core", "admin")),
              Map.entry("embedded", List.of("core", "node")),
              Map.entry("node", List.of("core", "admin", "verify")),
              Map.entry("kubernetes", List.of("core")),
              Map.entry("monitoring", List.of("core", "kubernetes")),
              Map.entry("k3s", List.of("core", "kubernetes")),
              Map.entry("strimzi", List.of("core", "exposure", "kubernetes", "verify")),
              Map.entry("bitnami", List.of("core", "exposure", "kubernetes", "admin", "verify")),
              Map.entry("connect", List.of("core", "embedded", "testkit")),
              Map.entry("registry", List.of("core", "embedded", "testkit")),
              Map.entry("testkit", List.of("core", "dsl", "admin")),
              Map.entry("spring", List.of("core", "junit5", "testkit", "admin")),
              Map.entry("junit5", List.of("core", "dsl", "testkit", "admin", "verify"))));

  private static final DescribedPredicate<JavaClass> PURE =
      resideInAnyPackage(
              BASE + "core.model..",
              BASE + "core.plan..",
              BASE + "core.facts..",
              BASE + "core.internal.access..",
              BASE + "core.internal.builder..",
              BASE + "core.internal.classfile..",
              BASE + "core.internal.copy..",
              BASE + "core.internal.listener..",
              BASE + "core.internal.machine..",
              BASE + "core.internal.plan..",
              BASE + "core.internal.quorum..",
              BASE + "core.planning..",
              BASE + "core.problem..",
              BASE + "core.internal.replica..",
              BASE + "core.json..",
              BASE + "core.internal.settings..",
              BASE + "dsl..",
              BASE + "exposure..",
              BASE + "mesh..",
              BASE + "kubernetes.render..",
              BASE + "kubernetes.internal.render",
              BASE + "kubernetes.internal.render.compatibility..",
              BASE + "kubernetes.internal.render.image..",
              BASE + "kubernetes.mesh..",
              BASE + "kubernetes.spi..",
              "..fixture.pure..")
          .or(
              within(
                  BASE + "core.internal.text.PrintableText",
                  BASE + "core.internal.text.Secrets",
                  BASE + "kubernetes.internal.engine.advice.ExposureAdvisor",
                  BASE + "kubernetes.internal.engine.advice.KubernetesDistribution",
                  BASE + "kubernetes.internal.call.observe.NodeReader"))
          .as("are pure");

  /** The classes of otherwise pure packages that read the cluster or have another class read it. */
  private static final DescribedPredicate<JavaClass> READERS =
      within(
              BASE + "kubernetes.internal.render.compatibility.FormerHeap",
              BASE + "kubernetes.mesh.ExistingNamespaces",
              BASE + "kubernetes.mesh.MeshInspection",
              BASE + "kubernetes.mesh.ObservedPod",
              BASE + "kubernetes.spi.MeshRenderer",
              BASE + "mesh.istio.internal.IstioRenderer",
              BASE + "mesh.istio.internal.IstioStateReader",
              BASE + "mesh.osm.internal.OsmRenderer",
              BASE + "mesh.osm.internal.OsmStateReader")
          .as("read the cluster");

  private static final DescribedPredicate<JavaClass> IO_CLASSES =
      resideInAnyPackage("java.nio.file..", "java.nio.channels..", "java.net..")
          .or(
              within(
                  "java.io.Console",
                  "java.io.File",
                  "java.io.FileInputStream",
                  "java.io.FileOutputStream",
                  "java.io.FileReader",
                  "java.io.FileWriter",
                  "java.io.RandomAccessFile",
                  "java.lang.Process",
                  "java.lang.ProcessBuilder",
                  "java.lang.ProcessHandle",
                  "java.lang.Runtime"))
          .as("are files, sockets or processes");

  /**
   * The static fields that may hold state, because all clusters of a JVM have to share it: the
   * system grants file locks to the whole JVM, one class-data archive is enough for all clusters,
   * the calls for one cluster take turns, a warning is logged once, and mappers read a
   * specification by a static method.
   */
  static final Set<String> ALLOWED_STATIC_STATE =
      Set.of(
          BASE + "backup.FolderStore.WRITTEN_HERE",
          // Each thread has its own value, for the time of a call.
          BASE + "core.internal.advice.Spelling.CURRENT",
          BASE + "core.internal.configuration.RunSettings.WARNINGS",
          BASE + "core.internal.mapper.SpecJsonCodec.LAST",
          BASE + "embedded.internal.bundle.QuickChecksum.KNOWN",
          BASE + "embedded.internal.port.FileLockPortHolder.HELD_HERE",
          BASE + "embedded.internal.folder.ClusterDirectory.IN_USE_HERE",
          BASE + "embedded.internal.warm.WarmServerFiles.LAUNCHING_HERE",
          BASE + "embedded.internal.process.ClassDataArchive.BEGUN_HERE",
          BASE + "embedded.internal.process.IdleJvms.IDLE",
          BASE + "node.RaftBuffers.FREE",
          BASE + "node.internal.windows.WindowsFiles.PENDING",
          BASE + "spring.AddressProperties.VALUES",
          BASE + "verify.internal.token.StaleKeysMetric.FAILING",
          // Kafka creates the handlers that share an entry. Its key has the folder of one broker.
          BASE + "verify.internal.token.ProviderKeys.OPEN",
          BASE + "embedded.internal.process.WarmJvm.OPEN",
          BASE + "spring.KafkaTestClasses.RUNNING",
          BASE + "spring.SpareCluster.PRESENT",
          BASE + "spring.NextCluster.HAS_SEEN_FIRST_CLASS",
          BASE + "spring.ClusterBeans.OUTLIVING",
          BASE + "spring.ClusterBeans.HAS_WARNED",
          BASE + "spring.SpringVersions.HAS_WARNED",
          BASE + "spring.IgnoredOptions.LOGGED",
          BASE + "spring.RunningCluster.OWNED",
          BASE + "core.internal.version.LibraryVersions.IS_CHECKED",
          BASE + "junit5.OtherResolvers.IS_ASKING",
          BASE + "testkit.internal.ClientPreload.IS_STARTED",
          BASE + "testkit.internal.ClusterUsers.RUNNING",
          BASE + "testkit.internal.RemainingClasses.RUNS",
          BASE + "junit5.internal.sharing.DelayedShutdown.OF_FORMER_SESSIONS",
          BASE + "kubernetes.internal.engine.UpdateQueue.QUEUES",
          BASE + "kubernetes.internal.call.session.ClusterCall.CONTINUING",
          BASE + "spring.ActiveApplications.BY_THREAD",
          BASE + "spring.ActiveApplications.OFFSETS_BEFORE_LOADING",
          BASE + "testkit.internal.FixtureClusters.FOUND",
          BASE + "testkit.internal.JvmClusters.CLUSTERS",
          BASE + "testkit.internal.JvmClusters.TARGETS",
          BASE + "testkit.internal.ClusterServers.SERVERS");

  private Rules() {}

  static List<ArchRule> all() {
    return Stream.of(
            moduleRules(),
            WriteRules.all(),
            CallRules.all(),
            Stream.of(
                PLANNING_IS_PURE,
                PLANNING_IS_DETERMINISTIC,
                PLANNING_USES_NO_KUBERNETES_CLIENT,
                EXPOSURE_REQUIREMENTS_ARE_READ_ONCE,
                CORE_IO_IS_LIMITED,
                CORE_USES_NO_CLIENT_LIBRARIES,
                ONLY_JUNIT5_MODULE_USES_JUNIT,
                ONLY_NODE_MODULE_USES_SERVER_CLASSES,
                INTERNAL_CLASSES_STAY_IN_THEIR_MODULE,
                PUBLIC_API_HAS_NO_INTERNAL_TYPES,
                NO_PUBLIC_TYPE_IS_HIDDEN,
                EXAMPLES_USE_ONLY_PUBLIC_API,
                PACKAGES_HAVE_NO_CYCLES,
                GENERATED_CLASSES_ARE_NOT_PUBLIC,
                PACKAGES_ARE_NULL_MARKED,
                EXCEPTIONS_HAVE_MESSAGES,
                ONE_LAYER_OPENS_ADMIN_CLIENTS,
                ONE_LAYER_WAITS_FOR_KAFKA,
                TOPICS_HAVE_ONE_READER_AND_WRITER,
                KAFKA_FAILURES_ARE_CAUGHT_BY_TYPE,
                CODES_ARE_NOT_READ_FROM_CAUSES,
                ONLY_DEADLINE_WAITS,
                FIXED_DELAYS_ARE_LISTED,
                CALLERS_ARE_NOT_INSPECTED,
                NO_STATIC_STATE))
        .flatMap(rules -> rules)
        .toList();
  }

  /**
   * Returns the rules for dependencies between modules. A dependency that isn't listed is
   * forbidden.
   */
  static Stream<ArchRule> moduleRules() {
    return MODULES.entrySet().stream()
        .map(module -> moduleRule(module.getKey(), module.getValue()));
  }

  /** Returns the rule that a module uses no other modules than the given ones. */
  static ArchRule moduleRule(String module, List<String> allowed) {
    return noClasses()
        .that()
        .resideInAPackage(BASE + module + "..")
        .should()
        .dependOnClassesThat(otherModules(module, allowed))
        .because("modules depend on each other in one direction only")
        .allowEmptyShould(true);
  }

  private static DescribedPredicate<JavaClass> otherModules(String module, List<String> allowed) {
    List<String> forbidden =
        MODULES.keySet().stream()
            .filter(other -> !other.equals(module) && !allowed.contains(other))
            .toList();
    return resideInAnyPackage(
            forbidden.stream().map(other -> BASE + other + "..").toArray(String[]::new))
        .as("reside in the modules %s", forbidden);
  }

  /**
   * Checks whether a class has to be a function of values. Some of these classes may read the
   * cluster.
   */
  static boolean isPure(JavaClass one) {
    return PURE.test(one);
  }

  /** Checks whether a class may read the cluster although other classes of its package may not. */
  static boolean isReader(JavaClass one) {
    return READERS.test(one);
  }

  /** Matches the classes of these names and their nested classes. */
  static DescribedPredicate<JavaClass> within(String... names) {
    Set<String> outermost = Set.of(names);
    return describe(
        "are among " + List.of(names),
        one -> outermost.contains(one.getName().replaceAll("\\$.*", "")));
  }

  static final ArchRule PLANNING_IS_PURE =
      noClasses()
          // SpecJson passes the Path of a user to UserText.
          .that(PURE.and(not(within(BASE + "core.json.SpecJson"))).as("are pure"))
          .should()
          .dependOnClassesThat(IO_CLASSES.or(resideInAnyPackage("java.util.concurrent..")))
          .because("a plan is a function of values: no input, no output, no threads");

  static final ArchRule PLANNING_IS_DETERMINISTIC =
      noClasses()
          .that(PURE)
          .should()
          .callMethodWhere(
              describe(
                  "reads environment, properties, clock or random numbers",
                  call -> isImpure(call.getTarget())))
          .orShould()
          .callConstructorWhere(
              describe(
                  "creates a random number generator",
                  (JavaConstructorCall call) -> call.getTargetOwner().isAssignableTo(Random.class)))
          .because("the same specification must always give the same plan");

  private static boolean isImpure(AccessTarget target) {
    String owner = target.getOwner().getName();
    String name = target.getName();
    boolean now = name.equals("now") && owner.startsWith("java.time.");
    boolean system =
        owner.equals(System.class.getName())
            && Set.of("getenv", "getProperty", "nanoTime", "currentTimeMillis").contains(name);
    boolean random =
        name.equals("randomUUID") || (owner.equals(Math.class.getName()) && name.equals("random"));
    boolean thread =
        owner.equals(Thread.class.getName())
            && Set.of("sleep", "start", "onSpinWait").contains(name);
    boolean clock = owner.equals(Clock.class.getName()) || owner.equals(Instant.class.getName());
    return now || system || random || thread || (clock && name.startsWith("system"));
  }

  static final ArchRule PLANNING_USES_NO_KUBERNETES_CLIENT =
      noClasses()
          .that(PURE)
          .and(not(READERS).as("read no cluster"))
          .should()
          .dependOnClassesThat(
              resideInAnyPackage(
                      "io.fabric8.kubernetes.client.dsl..", "io.fabric8.kubernetes.client.http..")
                  .or(assignableTo("io.fabric8.kubernetes.client.Client"))
                  .as("are clients"))
          .because("the state of the cluster is read before it is planned");

  static final ArchRule EXPOSURE_REQUIREMENTS_ARE_READ_ONCE =
      noClasses()
          .that(
              not(within(BASE + "core.internal.listener.ListenerNeeds"))
                  .as("do not read the requirements for all planners (ListenerNeeds)"))
          .should()
          .callMethodWhere(
              describe(
                  "reads the requirements of an exposure",
                  call ->
                      call.getTargetOwner().isAssignableTo(ExposureSpec.class)
                          && call.getTarget().getName().equals("needs")
                          // A bridge method calls the method that overrides it.
                          && !call.getOriginOwner().equals(call.getTargetOwner())))
          .because("the allocation is based on requirements that are read once");

  static final ArchRule CORE_IO_IS_LIMITED =
      noClasses()
          .that()
          .resideInAnyPackage(BASE + "core..", "..fixture.core..")
          .and(
              not(within(
                      BASE + "core.internal.protocol.FourLetterWord",
                      BASE + "core.internal.protocol.KafkaProtocolClient",
                      BASE + "core.internal.protocol.BrokerQuestion",
                      BASE + "core.internal.protocol.DescribeQuorumClient",
                      BASE + "core.internal.protocol.ControllerLook",
                      BASE + "core.internal.protocol.AcceptedIssuers",
                      BASE + "core.internal.protocol.TlsSockets",
                      BASE + "core.internal.protocol.SecurityRequests",
                      BASE + "core.internal.pem.Pem",
                      BASE + "core.internal.protocol.ZooKeeperClient",
                      BASE + "core.internal.log.BuildConsole",
                      BASE + "core.internal.version.Artifact",
                      BASE + "core.internal.version.KafkaJars",
                      // Only core is on the class paths of both a test and its child JVMs.
                      BASE + "core.internal.system.FileRetry",
                      BASE + "core.internal.system.FileTree",
                      BASE + "core.internal.text.UserText",
                      BASE + "core.internal.configuration.UserFile",
                      BASE + "core.internal.configuration.UserFolder"))
                  .as("neither connect to nodes nor read the user's files"))
          .should()
          // A Path names a file, like a string, and opens none. The other two convert text.
          .dependOnClassesThat(
              IO_CLASSES.and(
                  not(within("java.nio.file.Path", "java.net.URLDecoder", "java.net.URLEncoder"))))
          .because("core consists of values and functions, and of clients that check nodes");

  static final ArchRule CORE_USES_NO_CLIENT_LIBRARIES =
      noClasses()
          .that()
          .resideInAnyPackage(BASE + "core..", BASE + "dsl..", "..fixture.core..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "io.fabric8..", "org.apache.kafka..", "kafka..", "org.apache.zookeeper..")
          .because("plans and embedded clusters need none of these libraries");

  static final ArchRule ONLY_JUNIT5_MODULE_USES_JUNIT =
      noClasses()
          .that()
          .resideOutsideOfPackages(BASE + "junit5..", BASE + "spring..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("org.junit..", "org.opentest4j..")
          .because("programs that launch a cluster have no test framework on the class path");

  static final ArchRule ONLY_NODE_MODULE_USES_SERVER_CLASSES =
      noClasses()
          .that()
          .resideInAPackage("dev.slipway..")
          .and()
          .resideOutsideOfPackages(BASE + "node..", BASE + "examples..", BASE + "quickstart..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("kafka..", "org.apache.zookeeper..")
          .because("the server jars are on the class path of child processes only");

  static final ArchRule INTERNAL_CLASSES_STAY_IN_THEIR_MODULE =
      classes()
          .that()
          .resideInAPackage("..internal..")
          .should(
              new ArchCondition<>(
                  "be used by their own module, or by those that their package names") {
                @Override
                public void check(JavaClass internal, ConditionEvents events) {
                  internal.getDirectDependenciesToSelf().stream()
                      .filter(use -> !InternalApi.mayUse(use.getOriginClass(), internal))
                      .forEach(use ->
                          events.add(SimpleConditionEvent.violated(use, use.getDescription())));
                }
              })
          .allowEmptyShould(true);

  private static final DescribedPredicate<JavaClass> PUBLIC_TYPES =
      describe("are in the API texts", InternalApi::isInApiText);

  static final ArchRule NO_PUBLIC_TYPE_IS_HIDDEN =
      noClasses()
          .that(PUBLIC_TYPES)
          .should()
          .beAnnotatedWith(API.class)
          .because("a type that only Slipway uses is package-private, or in an internal package");

  static final ArchRule PUBLIC_API_HAS_NO_INTERNAL_TYPES =
      classes()
          .that(PUBLIC_TYPES)
          .should(
              new ArchCondition<>("have no internal type in a signature") {
                @Override
                public void check(JavaClass type, ConditionEvents events) {
                  InternalApi.leaks(type)
                      .forEach(message -> events.add(SimpleConditionEvent.violated(type, message)));
                }
              })
          .because("internal types have no javadoc, and internal packages change in any version");

  static final ArchRule EXAMPLES_USE_ONLY_PUBLIC_API =
      noClasses()
          .that()
          .resideInAnyPackage("..examples..", "..quickstart..", BASE + "cli..")
          .should()
          .dependOnClassesThat(
              describe("are internal", InternalApi::isInternal)
                  // The command spells advice as commands and flags. The examples are no consumers.
                  .and(
                      not(
                          within(
                              BASE + "core.internal.advice.Operation",
                              BASE + "core.internal.advice.Spelling"))))
          .because("users copy them, and can do in Java what the command does");

  static final ArchRule PACKAGES_HAVE_NO_CYCLES =
      slices()
          .matching(BASE + "(**)")
          .should()
          .beFreeOfCycles()
          .because("a package can be understood without the packages that use it");

  static final ArchRule GENERATED_CLASSES_ARE_NOT_PUBLIC =
      classes()
          .that()
          .haveSimpleNameStartingWith("Immutable")
          .and()
          .areTopLevelClasses()
          .should()
          .notBePublic()
          .because("users access values through types that are written by hand");

  static final ArchRule PACKAGES_ARE_NULL_MARKED =
      classes()
          .that()
          .arePublic()
          .and(
              describe(
                  "are classes to compile with", c -> !c.getSimpleName().equals("package-info")))
          .should(
              new ArchCondition<>("reside in a package with @NullMarked") {
                @Override
                public void check(JavaClass one, ConditionEvents events) {
                  JavaPackage in = one.getPackage();
                  if (!in.isAnnotatedWith(NullMarked.class)) {
                    events.add(
                        SimpleConditionEvent.violated(
                            one, in.getName() + " has no package-info with @NullMarked"));
                  }
                }
              });

  static final ArchRule EXCEPTIONS_HAVE_MESSAGES =
      noClasses()
          .should()
          .callConstructorWhere(
              describe(
                  "throws an exception without a message",
                  (JavaConstructorCall call) ->
                      call.getTargetOwner().isAssignableTo(Exception.class)
                          && call.getTarget().getRawParameterTypes().isEmpty()
                          && !call.getOriginOwner().getName().contains(".Immutable")
                          && !call.getOriginOwner().isAssignableTo(Throwable.class)))
          .because("a message contains the value and the expectation");

  private static final String REQUESTS = BASE + "admin.internal.request";
  private static final String ADMIN = "org.apache.kafka.clients.admin";

  /** The agent runs in a broker, and the examples show only the public API. */
  private static final DescribedPredicate<JavaClass> APART_FROM_REQUESTS =
      resideInAnyPackage(
          BASE + "kubernetes.internal.agent", BASE + "quickstart", BASE + "examples..");

  static final ArchRule ONE_LAYER_OPENS_ADMIN_CLIENTS =
      noClasses()
          .that(
              not(APART_FROM_REQUESTS.or(within(REQUESTS + ".KafkaRequests")))
                  .as("are not KafkaRequests"))
          .should()
          .accessTargetWhere(
              describe("opens an admin client", access -> isOfAdmin(access.getTarget(), "create")))
          .because("KafkaRequests checks the version of the library, and sets the class loader");

  static final ArchRule ONE_LAYER_WAITS_FOR_KAFKA =
      noClasses()
          .that(
              not(APART_FROM_REQUESTS.or(resideInAnyPackage(REQUESTS)))
                  .as("are outside of the layer of requests"))
          .and(
              describe(
                  "use the admin client",
                  (JavaClass one) ->
                      one.getAccessesFromSelf().stream()
                          .anyMatch(
                              access -> access.getTargetOwner().getPackageName().equals(ADMIN))))
          .should()
          .callMethodWhere(
              describe(
                  "waits for a future",
                  call ->
                      call.getTarget()
                          .getFullName()
                          .matches(".*(Future\\.get\\(.*|Deadline\\.await\\(.*Future\\))")))
          .because("Response tells a refusal from an unavailable cluster")
          .allowEmptyShould(true);

  static final ArchRule TOPICS_HAVE_ONE_READER_AND_WRITER =
      noClasses()
          .that(
              not(APART_FROM_REQUESTS.or(
                      within(REQUESTS + ".TopicReader", REQUESTS + ".TopicWriter")))
                  .as("are neither TopicReader nor TopicWriter"))
          .should()
          .accessTargetWhere(
              describe(
                  "reads or writes topics",
                  access ->
                      isOfAdmin(
                          access.getTarget(),
                          "(list|describe|create|delete)Topics|createPartitions")))
          .orShould()
          .accessField(ConfigResource.Type.class, "TOPIC")
          .because(
              "these two divide large requests, and allow for topics that are deleted meanwhile");

  private static boolean isOfAdmin(AccessTarget target, String names) {
    return target.getOwner().getName().matches(ADMIN + ".Admin(Client)?")
        && target.getName().matches(names);
  }

  /** The classes that work with a cluster. Patches and templates only convert text. */
  private static final DescribedPredicate<JavaClass> MAY_SEND_REQUESTS =
      resideInAnyPackage(
              BASE + "core..",
              BASE + "admin..",
              BASE + "verify..",
              BASE + "kubernetes..",
              BASE + "strimzi..",
              BASE + "bitnami..")
          .and(not(resideInAnyPackage("..patch..", "..template..")))
          .or(describe("use an admin client", Rules::usesAdminClient));

  private static boolean usesAdminClient(JavaClass type) {
    return type.getDirectDependenciesFromSelf().stream()
        .map(Dependency::getTargetClass)
        .anyMatch(resideInAnyPackage(BASE + "admin..", BASE + "core.internal.admin"));
  }

  /** Checks for {@code Deployment.network}, which throws if a cluster has no network faults. */
  private static boolean readsNetwork(TryCatchBlock block) {
    return block.getAccessesContainedInTryBlock().stream()
        .anyMatch(access -> access.getName().equals("network"));
  }

  static final ArchRule KAFKA_FAILURES_ARE_CAUGHT_BY_TYPE =
      noCodeUnits()
          .that()
          .areDeclaredInClassesThat(MAY_SEND_REQUESTS.as("may send requests to Kafka"))
          .should(
              ArchCondition.<JavaCodeUnit>from(
                  describe(
                      "catch IllegalStateException, or test for it",
                      code ->
                          Stream.concat(
                                  code.getTryCatchBlocks().stream()
                                      .filter(block -> !readsNetwork(block))
                                      .flatMap(block -> block.getCaughtThrowables().stream()),
                                  code.getInstanceofChecks().stream()
                                      .map(InstanceofCheck::getRawType))
                              .anyMatch(type -> type.isEquivalentTo(IllegalStateException.class)))))
          .because("a failed request is a KafkaRequestException, and a bug must not look like one");

  static final ArchRule CODES_ARE_NOT_READ_FROM_CAUSES =
      noClasses()
          .should()
          .accessTargetWhere(
              describe(
                  "reads a cause in the method code()",
                  access ->
                      access.getName().equals("getCause")
                          && access.getOrigin().getName().equals("code")))
          .because("a handler states the code, and takes that of a request from its exception");

  static final ArchRule ONLY_DEADLINE_WAITS =
      noClasses()
          .that()
          // The agent runs in a broker, and the demo shows only the public API.
          .resideOutsideOfPackages(
              BASE + "core.internal.time", BASE + "kubernetes.internal.agent", BASE + "quickstart")
          .should()
          .accessTargetWhere(
              describe("sleeps or reads the time for a limit", access -> waits(access.getTarget())))
          .because("Deadline has all polling and all retries, on a clock that tests can replace");

  private static boolean waits(AccessTarget target) {
    return Set.of(
            "java.lang.System.nanoTime",
            "java.lang.Thread.sleep",
            "java.util.concurrent.TimeUnit.sleep",
            "java.util.concurrent.locks.LockSupport.parkNanos",
            "java.util.concurrent.locks.LockSupport.parkUntil",
            BASE + "core.internal.time.MachineClock.nanos",
            BASE + "core.internal.time.MachineClock.sleep",
            BASE + "core.probe.TimeLimit.sleep")
        .contains(target.getOwner().getName() + "." + target.getName());
  }

  static final ArchRule FIXED_DELAYS_ARE_LISTED =
      noClasses()
          .that(
              not(within(
                      BASE + "backup.TopicRestorer",
                      BASE + "core.probe.TimeLimit",
                      BASE + "core.internal.security.GivenCertificate",
                      BASE + "embedded.internal.process.IdleJvms",
                      BASE + "embedded.internal.process.SocketProcess",
                      BASE + "junit5.change.Ledger",
                      BASE + "kubernetes.internal.step.ListenerUpdater",
                      BASE + "node.internal.warm.PreparedCluster",
                      BASE + "node.internal.warm.WarmServer"))
                  .as("have no reason to let a fixed time pass"))
          .should()
          .callMethod(Deadline.class, "delay", Duration.class)
          .because("a wait for a condition uses the polling of Deadline");

  static final ArchRule CALLERS_ARE_NOT_INSPECTED =
      noClasses()
          .that()
          .resideInAnyPackage(
              BASE + "core..",
              BASE + "kubernetes.internal.engine",
              BASE + "kubernetes.internal.call.session",
              BASE + "kubernetes.internal.call",
              "..fixture.core..")
          // It chooses only the wording of advice, and no decision depends on that.
          .and()
          .haveNameNotMatching(BASE + "core.internal.advice.Spelling(\\$1)?")
          .should()
          .dependOnClassesThat()
          .areAssignableTo(ThreadLocal.class)
          .orShould()
          .callMethod(Field.class, "get", Object.class)
          .orShould()
          .callMethod(Class.class, "isHidden")
          .because("the arguments and the result of a call show whose call it is");

  static final ArchRule NO_STATIC_STATE =
      fields()
          .that()
          .areStatic()
          .and(
              describe(
                  "are written by hand",
                  (JavaField field) -> !field.getModifiers().contains(JavaModifier.SYNTHETIC)))
          .should()
          .beFinal()
          .andShould(
              new ArchCondition<JavaField>("hold no state that changes") {
                @Override
                public void check(JavaField field, ConditionEvents events) {
                  if (!ALLOWED_STATIC_STATE.contains(field.getFullName())) {
                    StaticState.of(field)
                        .ifPresent(state ->
                            events.add(
                                SimpleConditionEvent.violated(
                                    field, field.getFullName() + " can change: " + state)));
                  }
                }
              })
          .because("two clusters in one process must not affect each other");
}
