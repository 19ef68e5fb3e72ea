package dev.slipway.it.arch;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rules by which each request that changes Kubernetes or Kafka passes its admission. */
final class WriteRules {

  private static final String BASE = "dev.slipway.";
  private static final String KUBERNETES = BASE + "kubernetes.internal.";
  private static final String FABRIC8 = "io.fabric8.kubernetes.client.";

  /** The methods of fabric8 that read. Every other one counts as a change. */
  private static final Pattern READS =
      Pattern.compile(
          "get.*|list|require|item|resources?|inform.*|runnableInformer|watch.*|waitUntil.*|in[A-Z].*"
              + "|with[A-Z].*|without[A-Z].*|tailingLines|limitBytes|terminated|usingTimestamps|since.*");

  private WriteRules() {}

  static Stream<ArchRule> all() {
    return Stream.of(
        KUBERNETES_HAS_ONE_WRITER, KAFKA_CLIENTS_ARE_ADMITTED, ZOOKEEPER_HAS_ONE_WRITER);
  }

  /** The classes that send changing requests to the API server, or requests that look like them. */
  private static final DescribedPredicate<JavaClass> KUBERNETES_WRITERS =
      Rules.within(
          KUBERNETES + "write.KubernetesWriter",
          // The Lease, on which the admission depends.
          KUBERNETES + "session.ClusterLease",
          // Access reviews and tokens, which the API server doesn't store.
          KUBERNETES + "session.Permission",
          KUBERNETES + "preflight.RequiredPermissions",
          KUBERNETES + "observe.ServiceAccountTokens",
          // A Service that the API server has to refuse, with the range of its NodePorts.
          KUBERNETES + "observe.NodePortRange",
          // The namespaces of test runs, which belong to no cluster.
          KUBERNETES + "testrun.TestNamespaces",
          // The MeshConfig. Plug-ins get a client, so their method is admitted as one request.
          BASE + "mesh.osm.internal.OsmStateReader");

  static final ArchRule KUBERNETES_HAS_ONE_WRITER =
      noClasses()
          .that(
              not(KUBERNETES_WRITERS.or(resideInAnyPackage(BASE + "examples..")))
                  .as("are not KubernetesWriter"))
          .should()
          .accessTargetWhere(
              describe("changes Kubernetes", access -> changesKubernetes(access.getTarget())))
          .because("KubernetesWriter submits each change to WriteAdmission");

  private static boolean changesKubernetes(AccessTarget target) {
    String owner = target.getOwner().getName();
    if (owner.startsWith(FABRIC8 + "http.")) {
      return target.getName().matches("post|put|patch|delete|method");
    }
    if (target.getOwner().isAssignableTo(FABRIC8 + "Client")) {
      return target.getName().matches("raw|run");
    }
    return owner.matches(Pattern.quote(FABRIC8) + "(dsl|extension)\\.[A-Z].*")
        && !READS.matcher(target.getName()).matches();
  }

  static final ArchRule KAFKA_CLIENTS_ARE_ADMITTED =
      noClasses()
          .that(
              resideInAnyPackage(
                  BASE + "kubernetes..",
                  BASE + "strimzi..",
                  BASE + "bitnami..",
                  BASE + "k3s..",
                  "..fixture.write.."))
          .and(
              not(Rules.within(
                      KUBERNETES + "access.KubernetesAccess",
                      KUBERNETES + "access.NetworkRequests",
                      BASE + "strimzi.internal.deploying.StrimziAccess"))
                  .as("don't pass their clients to WriteAdmission"))
          .should()
          .accessTargetWhere(
              describe(
                  "opens a ClusterAdmin, or changes Kafka without one",
                  access -> avoidsAdmission(access.getTarget())))
          .because("KubernetesAccess.admin() submits each change to WriteAdmission");

  private static boolean avoidsAdmission(AccessTarget target) {
    String owner = target.getOwner().getName();
    String name = target.getName();
    if (owner.matches("org\\.apache\\.kafka\\.clients\\.admin\\.Admin(Client)?")) {
      return !name.matches("(describe|list).*|close|create");
    }
    return owner.startsWith(BASE + "verify.internal.admin.")
        || owner.equals(BASE + "verify.internal.request.TopicWriter")
        || (owner.equals(BASE + "verify.internal.request.KafkaRequests")
            && name.equals("configure"))
        || (target.getOwner().isAssignableTo(BASE + "core.probe.ClusterAdmin$Factory")
            && name.equals("open"))
        || (owner.equals(KUBERNETES + "session.NodeRequests") && name.equals("admin"));
  }

  static final ArchRule ZOOKEEPER_HAS_ONE_WRITER =
      noClasses()
          .that(
              not(Rules.within(
                      BASE + "core.migration.ZnodeWriter", BASE + "core.probe.ZooKeeperClient"))
                  .as("are not ZnodeWriter"))
          .should()
          .accessTargetWhere(
              describe(
                  "writes a znode",
                  access ->
                      access.getTargetOwner().getName().equals(BASE + "core.probe.ZooKeeperClient")
                          && access.getName().matches("create|set|delete")))
          .because("ZnodeWriter submits each change to the admission of its access");
}
