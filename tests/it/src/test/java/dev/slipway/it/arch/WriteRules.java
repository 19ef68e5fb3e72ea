package dev.slipway.it.arch;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rules by which each request that changes Kubernetes or Kafka passes its admission. */
final class WriteRules {

  private static final String BASE = "dev.slipway.";
  private static final String KUBERNETES = BASE + "kubernetes.internal.";
  private static final String ADMIN = BASE + "admin.internal.client.";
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
          KUBERNETES + "call.write.KubernetesWriter",
          // The Lease, on which the admission depends.
          KUBERNETES + "call.ClusterLease",
          // Access reviews and tokens, which the API server doesn't store.
          KUBERNETES + "call.session.RbacPermission",
          KUBERNETES + "step.preflight.RequiredPermissions",
          KUBERNETES + "call.observe.ServiceAccountTokens",
          // A Service that the API server has to refuse, with the range of its NodePorts.
          KUBERNETES + "call.observe.NodePortRange",
          // The command du in the pod of a node, which only reads.
          KUBERNETES + "call.access.DiskUsage",
          // The namespaces of test runs, which belong to no cluster.
          KUBERNETES + "engine.testrun.TestNamespaces",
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

  /** The classes of all modules that change Kafka, or open a client that can. */
  static final List<String> KAFKA_WRITERS =
      List.of(
          // They pass each client that they open to WriteAdmission.
          KUBERNETES + "call.access.KubernetesAccess",
          KUBERNETES + "call.access.NetworkRequests",
          BASE + "strimzi.internal.deploying.StrimziAccess",
          // The layer of requests, and ClusterAdmin. They use the client that their caller has
          // opened.
          BASE + "core.internal.admin.ClusterAdmin",
          BASE + "admin.internal.request.KafkaRequests",
          BASE + "admin.internal.request.TopicWriter",
          ADMIN + "ControllerMembership",
          ADMIN + "Features",
          ADMIN + "KafkaAdmin",
          ADMIN + "KafkaReplicaAdmin",
          ADMIN + "PasswordSynchronizer",
          ADMIN + "ScramCredentials",
          ADMIN + "TopicSynchronizer",
          ADMIN + "UncleanElection",
          ADMIN + "UserSynchronizer",
          // A restore. On Kubernetes, BackupClientFactory makes its admin client subject to the
          // admission.
          BASE + "backup.AclRestorer",
          BASE + "backup.BrokerSettings",
          BASE + "backup.ConfigResources",
          BASE + "backup.KafkaRestore",
          BASE + "backup.RestoredTopicSettings",
          BASE + "backup.TopicRestorer",
          // The records of a restore. The Lease is checked before each one.
          BASE + "backup.RecordSender",
          BASE + "backup.RestoreMarker",
          // The probes of verify(), which write only their own topic.
          BASE + "verify.internal.probe.ClusterVerifier",
          BASE + "verify.internal.probe.RoundTrip",
          ADMIN + "ProbeTopic",
          // A probe that opens a ClusterAdmin only to read settings.
          BASE + "verify.internal.probe.BrokerSettingsProbe",
          // Embedded clusters, which have no Lease and no admission.
          BASE + "embedded.EmbeddedEntities",
          BASE + "embedded.EmbeddedSecurity",
          BASE + "embedded.ScramPasswords",
          BASE + "node.internal.admin.AdminCommands",
          BASE + "node.internal.admin.KeptCluster",
          // The test kit and the fixtures. They are the Kafka clients of a test.
          BASE + "junit5.TopicAdmin",
          BASE + "junit5.change.Ledger",
          BASE + "junit5.internal.sharing.SharedCluster",
          BASE + "spring.ClusterPreparation",
          BASE + "spring.EmbeddedBroker",
          BASE + "testkit.RecordWriter",
          BASE + "testkit.TestClient",
          BASE + "testkit.internal.AdminChanges",
          // The records that a twin gets from its original.
          BASE + "verify.existing.RecordCopier",
          // A record that the user sends from the page.
          BASE + "page.internal.RecordSender",
          // The records of the demo, which uses only the public API.
          BASE + "quickstart.MessageRoundTrip");

  static final ArchRule KAFKA_CLIENTS_ARE_ADMITTED =
      noClasses()
          .that(
              not(Rules.within(KAFKA_WRITERS.toArray(String[]::new))).as("are no listed exception"))
          .should()
          .accessTargetWhere(
              describe(
                  "opens a ClusterAdmin, or changes Kafka without one",
                  WriteRules::avoidsAdmission))
          .because("KubernetesAccess.admin() submits each change to WriteAdmission");

  static boolean avoidsAdmission(JavaAccess<?> access) {
    AccessTarget target = access.getTarget();
    String owner = target.getOwner().getName();
    String name = target.getName();
    if (owner.matches("org\\.apache\\.kafka\\.clients\\.admin\\.Admin(Client)?")) {
      return !name.matches("(describe|list).*|close|create|getClass");
    }
    if (target.getOwner().isAssignableTo("org.apache.kafka.clients.producer.Producer")) {
      return name.startsWith("send");
    }
    if (owner.equals(BASE + "admin.internal.request.TopicWriter")) {
      return !name.matches("<init>|kafka|defaults|(await|validate).*");
    }
    return (owner.startsWith(ADMIN)
            && KAFKA_WRITERS.contains(owner)
            && !access.getOriginOwner().getName().startsWith(ADMIN))
        || (owner.equals(BASE + "admin.internal.request.KafkaRequests") && name.equals("configure"))
        || (target.getOwner().isAssignableTo(BASE + "core.internal.admin.ClusterAdmin$Factory")
            && name.equals("open"))
        || (owner.equals(KUBERNETES + "call.session.NodeRequests") && name.equals("admin"));
  }

  static final ArchRule ZOOKEEPER_HAS_ONE_WRITER =
      noClasses()
          .that(
              not(Rules.within(
                      BASE + "core.internal.migration.ZnodeWriter",
                      BASE + "core.internal.protocol.ZooKeeperClient"))
                  .as("are not ZnodeWriter"))
          .should()
          .accessTargetWhere(
              describe(
                  "writes a znode",
                  access ->
                      access
                              .getTargetOwner()
                              .getName()
                              .equals(BASE + "core.internal.protocol.ZooKeeperClient")
                          && access.getName().matches("create|set|delete")))
          .because("ZnodeWriter submits each change to the admission of its access");
}
