package dev.slipway.kubernetes.internal.render;

import static dev.slipway.core.internal.layout.NodeStorage.ephemeralByDefault;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.planning.Planner;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.kubernetes.manifest.Patches;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class ConfigHashesTest {
  @Test
  void changesWithASettingOfTheNode() {
    Map<String, String> before = hashes(Rendering.of(Rendering.cluster(3, 3)), "c-broker");
    Map<String, String> after =
        hashes(Rendering.of(withSetting("log.retention.hours", "16")), "c-broker");

    assertThat(after.keySet()).hasSize(3).isEqualTo(before.keySet());
    after.forEach((node, hash) -> assertThat(hash).isNotEqualTo(before.get(node)));
  }

  @Test
  void ignoresDynamicBrokerSettings() {
    Manifests before = Rendering.of(Rendering.cluster(3, 3));
    Manifests after = Rendering.of(withSetting("num.io.threads", "16"));

    assertThat(hashes(after, "c-broker")).isEqualTo(hashes(before, "c-broker"));
    assertThat(annotation(before, "c-broker", InternalLabels.DYNAMIC_SETTINGS).split(" "))
        .contains("min.insync.replicas")
        .doesNotContain("num.io.threads", "broker.id", "advertised.listeners");
    assertThat(annotation(after, "c-broker", InternalLabels.DYNAMIC_SETTINGS).split(" "))
        .contains("num.io.threads");
  }

  /**
   * Tests that the hashes don't change between versions of Slipway. Another hash restarts every pod
   * at the first deployment by a new version, and a single node without a volume loses its data
   * then. Change the hashes only for changes that running pods need.
   */
  @Test
  void staysEqualAcrossSlipwayVersions() {
    Manifests manifests =
        Rendering.of(ephemeralByDefault(Rendering.cluster(1, 1).build()).toBuilder());

    assertThat(hashes(manifests, "c-broker"))
        .containsExactly(Map.entry("c-broker-0", "f1c3f59a9418"));
    assertThat(hashes(manifests, "c-zookeeper"))
        .containsExactly(Map.entry("c-zookeeper-0", "1b1a46af5a62"));
    assertThat(
            hashes(
                Rendering.of(ephemeralByDefault(Rendering.cluster(3, 3).build()).toBuilder()),
                "c-zookeeper"))
        .containsExactly(
            Map.entry("c-zookeeper-0", "e44508de1aac"),
            Map.entry("c-zookeeper-1", "d399dbc0e8cc"),
            Map.entry("c-zookeeper-2", "83a5013b03bc"));
  }

  /** Tests the hashes of controllers, which must not change either. */
  @Test
  void staysEqualAcrossSlipwayVersionsWithKraft() {
    KubernetesFacts facts =
        KubernetesFacts.builder().clusterId("MkU3OEVBNTcwNTJENDM2Qg").quorumMembers(1).build();

    assertThat(controllerHashes(1, kraft -> kraft.storage(StorageSpec.ephemeral()), facts))
        .containsExactly(Map.entry("c-controller-0", "214009fcd95a"));
    assertThat(controllerHashes(1, kraft -> kraft.storage(StorageSpec.persistent("1Gi")), facts))
        .containsExactly(Map.entry("c-controller-0", "30c5a76c5f27"));
  }

  /** Tests that brokers get the handler of tokens at their next start, and don't restart for it. */
  @Test
  void staysEqualAcrossSlipwayVersionsWithTokens() {
    ClusterSpec spec =
        ClusterSpec.builder()
            .name("c")
            .kraft(kraft -> kraft.controllers(1))
            .kafka(kafka -> kafka.brokers(1).version("4.3.1"))
            .security(SecuritySpec.builder().build())
            .client(new ServiceAccount("checkout", "shop"))
            .build();
    KubernetesFacts facts =
        KubernetesFacts.builder().clusterId("MkU3OEVBNTcwNTJENDM2Qg").quorumMembers(1).build();
    Manifests manifests =
        Rendering.of(Planner.plan(spec, facts), Rendering.CURRENT, Patches.none());

    assertThat(hashes(manifests, "c-broker"))
        .containsExactly(Map.entry("c-broker-0", "1c13552c6b9d"));
    assertThat(arguments(manifests, "c-broker")).last().asString().endsWith("AccountTokenHandler");
  }

  /** Tests the arguments, which the hashes of the test above leave out. */
  @Test
  void shortensConnectionTimeoutsUnlessTheyAreSpecified() {
    Manifests manifests =
        withKraft(
            1,
            3,
            kraft -> kraft.setting("socket.connection.setup.timeout.ms", "8000"),
            KubernetesFacts.builder().clusterId("MkU3OEVBNTcwNTJENDM2Qg").quorumMembers(1).build());

    assertThat(arguments(manifests, "c-broker"))
        .endsWith(
            "--override",
            "socket.connection.setup.timeout.ms=2000",
            "--override",
            "socket.connection.setup.timeout.max.ms=4000");
    assertThat(arguments(manifests, "c-controller")).doesNotContain("--override");
  }

  private static List<String> arguments(Manifests manifests, String set) {
    return Rendering.find(manifests, StatefulSet.class, set)
        .getSpec()
        .getTemplate()
        .getSpec()
        .getContainers()
        .get(0)
        .getArgs();
  }

  /** Tests that nodes don't restart for the list of controllers in their files. */
  @Test
  void keepsHashesOfExistingNodesWhenControllersAreAdded() {
    KubernetesFacts facts =
        KubernetesFacts.builder().clusterId("MkU3OEVBNTcwNTJENDM2Qg").quorumMembers(1).build();
    Manifests one = withKraft(1, 1, kraft -> {}, facts);
    Manifests five = withKraft(5, 1, kraft -> {}, facts);

    assertThat(hashes(five, "c-broker")).isEqualTo(hashes(one, "c-broker"));
    assertThat(hashes(five, "c-controller")).containsAllEntriesOf(hashes(one, "c-controller"));
  }

  /** Tests a setting with a reference, which brokers resolve at startup. */
  @Test
  void changesWithConfigProviderReference() {
    ClusterSpec declared = withSetting("config.providers", "env").build();

    assertThat(
            hashes(
                Rendering.of(
                    declared.toBuilder()
                        .kafka(kafka -> kafka.setting("num.io.threads", "${env:THREADS}"))),
                "c-broker"))
        .isNotEqualTo(hashes(Rendering.of(declared.toBuilder()), "c-broker"));
  }

  @Test
  void keepsZooKeeperHashesWhenBrokersChange() {
    assertThat(hashes(Rendering.of(withSetting("log.retention.hours", "16")), "c-zookeeper"))
        .isEqualTo(hashes(Rendering.of(Rendering.cluster(3, 3)), "c-zookeeper"));
  }

  @Test
  void keepsHashesOfExistingBrokersWhenScaling() {
    Manifests three = Rendering.of(Rendering.cluster(3, 3));
    Manifests four = Rendering.of(Rendering.cluster(3, 4));

    assertThat(hashes(four, "c-broker")).containsAllEntriesOf(hashes(three, "c-broker"));
    assertThat(hash(four)).isNotEqualTo(hash(three));
  }

  /**
   * Tests that added brokers don't restart a single controller without a volume. Its restart would
   * delete all topics.
   */
  @Test
  void keepsHashOfSingleControllerWithoutVolume() {
    Consumer<KraftSpec.Builder> ephemeral = kraft -> kraft.storage(StorageSpec.ephemeral());
    assertThat(controllerHashes(1, ephemeral)).isEqualTo(controllerHashes(3, ephemeral));

    Consumer<KraftSpec.Builder> persistent = kraft -> kraft.storage(StorageSpec.persistent("1Gi"));
    assertThat(controllerHashes(1, persistent)).isNotEqualTo(controllerHashes(3, persistent));
  }

  private static Map<String, String> controllerHashes(
      int brokers, Consumer<? super KraftSpec.Builder> customizer) {
    return controllerHashes(
        brokers, customizer, KubernetesFacts.builder().clusterId("MkU3OEVBNTcwNTJENDM2Qg").build());
  }

  private static Map<String, String> controllerHashes(
      int brokers, Consumer<? super KraftSpec.Builder> customizer, KubernetesFacts facts) {
    return hashes(withKraft(1, brokers, customizer, facts), "c-controller");
  }

  private static Manifests withKraft(
      int controllers,
      int brokers,
      Consumer<? super KraftSpec.Builder> customizer,
      KubernetesFacts facts) {
    ClusterSpec spec =
        ClusterSpec.builder()
            .name("c")
            .kraft(kraft -> {
              kraft.controllers(controllers);
              customizer.accept(kraft);
            })
            .kafka(kafka -> kafka.brokers(brokers))
            .build();
    return Rendering.of(Planner.plan(spec, facts), Rendering.CURRENT, Patches.none());
  }

  @Test
  void hasDifferentHashForEachBroker() {
    assertThat(hashes(Rendering.of(Rendering.cluster(3, 11)), "c-broker").values())
        .doesNotHaveDuplicates()
        .hasSize(11);
  }

  @Test
  void changesWithPodPatch() {
    Patches patches =
        Patches.none()
            .patch(
                StatefulSet.class,
                "c-broker",
                set ->
                    set.edit()
                        .editSpec()
                        .editTemplate()
                        .editSpec()
                        .withPriorityClassName("high")
                        .endSpec()
                        .endTemplate()
                        .endSpec()
                        .build());
    Manifests plain = Rendering.of(Rendering.cluster(3, 3));
    Manifests patched = Rendering.of(Rendering.cluster(3, 3), Rendering.CURRENT, patches);

    assertThat(hash(patched)).isNotEqualTo(hash(plain));
    assertThat(Rendering.of(Rendering.cluster(3, 3), Rendering.CURRENT, patches).toYaml())
        .isEqualTo(patched.toYaml())
        .contains("priorityClassName: \"high\"");
  }

  private static ClusterSpec.Builder withSetting(String key, String value) {
    return ClusterSpec.builder()
        .name("c")
        .zookeeper(zookeeper -> zookeeper.servers(3))
        .kafka(kafka -> kafka.brokers(3).setting(key, value));
  }

  private static String hash(Manifests manifests) {
    return annotation(manifests, "c-broker", InternalLabels.CONFIG_HASH);
  }

  private static Map<String, String> hashes(Manifests manifests, String set) {
    Map<String, String> hashes = new TreeMap<>();
    for (String entry : annotation(manifests, set, InternalLabels.NODE_HASHES).split(" ", -1)) {
      int equals = entry.indexOf('=');
      hashes.put(entry.substring(0, equals), entry.substring(equals + 1));
    }
    return hashes;
  }

  private static String annotation(Manifests manifests, String set, String name) {
    return Objects.requireNonNull(
        Rendering.find(manifests, StatefulSet.class, set)
            .getSpec()
            .getTemplate()
            .getMetadata()
            .getAnnotations()
            .get(name));
  }
}
