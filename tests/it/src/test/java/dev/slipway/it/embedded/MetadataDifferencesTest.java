package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.it.embedded.MigratedClusters.assertFilled;
import static dev.slipway.it.embedded.MigratedClusters.fill;
import static dev.slipway.it.embedded.MigratedClusters.until;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.admin.internal.request.TopicWriter;
import dev.slipway.core.internal.migration.MetadataStores;
import dev.slipway.core.internal.protocol.ZooKeeperClient;
import dev.slipway.core.migration.MetadataInventory.Kind;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.MigrationSpec.Phase;
import dev.slipway.core.plan.ControllerPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.VoterPlan;
import dev.slipway.core.probe.Access;
import dev.slipway.core.probe.Access.Door;
import dev.slipway.core.probe.TimeLimit;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests migrations and rollbacks while ZooKeeper and the controllers differ, or clients change
 * them.
 */
@Tag("thorough")
@Repeat
class MetadataDifferencesTest {
  private static final ClusterSpec ZOOKEEPER =
      cluster("differing")
          .zookeeper(1)
          .kafka(1)
          .secured(security ->
              security
                  .plaintext("client", "test")
                  .user("all", user -> user.authentication(Authentication.NONE).admin(true)))
          .build();
  private static final ClusterSpec KRAFT = cluster(ZOOKEEPER).kraft(1).build();
  private static final String KEPT = "glob:**/controllers-before-rollback-*";

  private final Path folder;
  private final EmbeddedTarget target;

  MetadataDifferencesTest(@TempDir Path temp) {
    folder = temp.resolve("data");
    target = EmbeddedTarget.create().dataIn(folder);
  }

  @Test
  void copiesWhatZooKeeperLacksAndWaitsForSilentController() throws Exception {
    target.deploy(ZOOKEEPER).close();
    try (EmbeddedDeployment kafka = target.holdBeforeFinalizing().deploy(KRAFT);
        Admin admin = Admin.create(kafka.clientSettings());
        ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      admin.createTopics(List.of(new NewTopic("deleted", 2, (short) 1))).all().get();
      fill(kafka, "changed");
      admin.createAcls(List.of(acl("withdrawn"))).all().get();
      stores(kafka, Until.LIMIT).awaitDualWrite();
      try (ZooKeeperClient client =
          ZooKeeperClient.open(
              kafka.plan().servers().get(0).client(),
              kafka.plan().interBrokerListener().security(),
              "")) {
        // Another version of this znode makes all further writes of the controller fail.
        client.set(
            "/migration", client.readTrees(List.of("/migration")).getOrDefault("/migration", ""));
      }
      fill(kafka, "late");

      admin
          .incrementalAlterConfigs(
              Map.of(
                  new ConfigResource(ConfigResource.Type.TOPIC, "changed"),
                  List.of(
                      new AlterConfigOp(
                          new ConfigEntry("retention.ms", "-1"), AlterConfigOp.OpType.SET))))
          .all()
          .get();
      admin.createPartitions(Map.of("changed", NewPartitions.increaseTo(4))).all().get();
      new TopicWriter(KafkaRequests.of(admin)).awaitLeaders(TopicReader.partitions("changed", 4));
      admin.createAcls(List.of(acl("granted"))).all().get();
      // Deletions come after the snapshot for the settings, since only the log shows them.
      admin.deleteAcls(List.of(acl("withdrawn").toFilter())).all().get();
      admin.deleteTopics(List.of("deleted")).all().get();

      assertThatThrownBy(stores(kafka, Duration.ZERO)::awaitDualWrite)
          .hasMessageContainingAll(
              "topics: late is only in KRaft",
              "First stop the clients that change topics",
              "topics: deleted is deleted only in KRaft",
              "settings: topics/changed retention.ms is -1 in KRaft, and 123456789 in ZooKeeper");
      MetadataStores unreachable =
          new MetadataStores(
              kafka.plan(),
              access(kafka, new Endpoint("127.0.0.1", silent.getLocalPort())),
              TimeLimit.in(Duration.ZERO),
              false);
      assertThatThrownBy(unreachable::copyToZooKeeper)
          .hasMessageContainingAll(" does not respond: ", "discardMetadataDifferences()");

      assertThat(stores(kafka, Until.LIMIT).copyToZooKeeper().orElseThrow())
          .contains("copied: topics: late");
      stores(kafka, Until.LIMIT).awaitDualWrite();
      // The stores are equal now, but the next change would be only in the controllers.
      assertThat(stores(kafka, Until.LIMIT).copyToZooKeeper().orElseThrow())
          .isEqualTo(
              "\n  - not copied: later changes, since the controllers don't write to ZooKeeper");
    }
    // A failure of ZooKeeper is no reason to give up the controllers.
    Path damaged = folder.resolve("differing-zookeeper-0/data/version-2/log.7fffffffffffffff");
    Files.writeString(damaged, "no log of transactions");
    assertThatThrownBy(() -> target.discardMetadataDifferences().deploy(ZOOKEEPER))
        .isInstanceOf(NotReadyException.class)
        .satisfies(hasCode(FailureCode.NODES_NOT_READY))
        .hasMessageContaining("differing-zookeeper-0");
    assertThat(folder).isDirectoryNotContaining(KEPT);
    Files.delete(damaged);

    // Without the controllers, nothing but the copy can have completed ZooKeeper.
    Files.writeString(folder.resolve("differing-controller-0/data/meta.properties"), "version=7");
    assertThatThrownBy(() -> target.deploy(ZOOKEEPER))
        .isInstanceOf(NotReadyException.class)
        .satisfies(hasCode(FailureCode.MIGRATION_INCOMPLETE))
        .hasMessageContaining("discardMetadataDifferences()");

    try (EmbeddedDeployment kafka = target.discardMetadataDifferences().deploy(ZOOKEEPER);
        Admin admin = Admin.create(kafka.clientSettings())) {
      assertFilled(kafka, "late");
      assertThat(admin.listTopics().names().get()).containsOnly("changed", "late");
      new TopicWriter(KafkaRequests.of(admin)).awaitLeaders(TopicReader.partitions("changed", 4));
      assertThat(admin.describeAcls(AclBindingFilter.ANY).values().get())
          .contains(acl("granted"))
          .doesNotContain(acl("withdrawn"));
      kafka.verify().orThrow();
    }
    assertThat(folder).isDirectoryContaining(KEPT);
  }

  @Test
  void rollsBackWithoutAclThatZooKeeperCannotStoreOnlyOnRequest() throws Exception {
    holdWithSlash();

    Until.expected(
        Duration.ofSeconds(20),
        limit -> catchThrowable(() -> target.readyWithin(limit).deploy(ZOOKEEPER).close()),
        failure ->
            assertThat(failure)
                .hasMessageContaining(
                    "Group finance/billing literal User:other * Read Allow is only in KRaft, since ZooKeeper can't store"));

    try (EmbeddedDeployment kafka = target.discardMetadataDifferences().deploy(ZOOKEEPER)) {
      assertFilled(kafka, "during");
    }
    assertThat(folder).isDirectoryContaining(KEPT);
  }

  @Test
  void finalizesWithAclThatZooKeeperCannotStore() throws Exception {
    holdWithSlash();

    try (EmbeddedDeployment kafka = target.deploy(KRAFT);
        Admin admin = Admin.create(kafka.clientSettings())) {
      assertThat(admin.describeAcls(AclBindingFilter.ANY).values().get())
          .contains(acl("finance/billing"));
    }
  }

  private void holdWithSlash() throws Exception {
    target.deploy(ZOOKEEPER).close();
    try (EmbeddedDeployment kafka = target.holdBeforeFinalizing().deploy(KRAFT);
        Admin admin = Admin.create(kafka.clientSettings())) {
      admin.createAcls(List.of(acl("finance/billing"))).all().get();
      fill(kafka, "during");
    }
  }

  @Test
  void completesPhaseWhileTopicsChangeAndOneControllerIsDown() throws Exception {
    target.deploy(ZOOKEEPER).close();
    try (EmbeddedDeployment kafka =
            target.deploy(until(Phase.DUAL_WRITE, ZOOKEEPER, cluster(ZOOKEEPER).kraft(3).build()));
        TopicChurn churn = new TopicChurn(kafka)) {
      kafka.controller(ControllerPlan.FIRST_ID + 2).stop();
      for (int comparison = 0; comparison < 10; comparison++) {
        churn.awaitMore();
        assertThat(stores(kafka, Until.LIMIT).awaitPhase().of(Kind.ACLS)).isNotEmpty();
        assertThat(stores(kafka, Until.LIMIT).copyToZooKeeper()).isEmpty();
      }
    }
  }

  private static AclBinding acl(String group) {
    return new AclBinding(
        new ResourcePattern(ResourceType.GROUP, group, PatternType.LITERAL),
        new AccessControlEntry("User:other", "*", AclOperation.READ, AclPermissionType.ALLOW));
  }

  private static MetadataStores stores(EmbeddedDeployment kafka, Duration limit) {
    return new MetadataStores(kafka.plan(), access(kafka, null), TimeLimit.in(limit), false);
  }

  private static Access access(EmbeddedDeployment kafka, @Nullable Endpoint controller) {
    return new Access() {
      @Override
      public Optional<Endpoint> server(int id) {
        return Optional.of(kafka.plan().servers().get(0).client());
      }

      @Override
      public Optional<Endpoint> controller(VoterPlan voter) {
        return Optional.of(controller == null ? voter.door() : controller);
      }

      @Override
      public List<Door> doors() {
        return List.of();
      }
    };
  }
}
