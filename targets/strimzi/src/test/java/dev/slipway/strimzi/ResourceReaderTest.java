package dev.slipway.strimzi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.AclSpec;
import dev.slipway.core.model.AntiAffinity;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.Severity;
import dev.slipway.core.target.Deployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.verify.existing.Twin;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ResourceReaderTest {
  private static final String POOL =
      """
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata:
        name: all
        labels: &cluster
          strimzi.io/cluster: shop
      spec:
        replicas: 3
        roles: [controller, broker]
        storage: {type: persistent-claim, size: 20Gi}
      """;
  private static final String KAFKA =
      """
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata:
        name: shop
      spec:
        kafka:
          version: 4.2.0
          listeners:
            - {name: client, port: 9092, type: internal, tls: true, authentication: {type: scram-sha-512}}
          authorization:
            type: simple
          config:
            log.retention.ms: 7200000 # two hours
            broker.rack: a
          rack:
            topologyKey: topology.kubernetes.io/zone
        cruiseControl: {}
        entityOperator:
          topicOperator: {}
      """;
  private static final String ENTITIES =
      """
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaTopic
      metadata:
        name: audit-log
        labels: {strimzi.io/cluster: shop}
      spec: {topicName: Audit_Log, partitions: 4, replicas: 3, config: {cleanup.policy: compact}}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaUser
      metadata:
        name: checkout
        labels: {strimzi.io/cluster: shop}
      spec:
        authentication: {type: scram-sha-512}
        authorization:
          type: simple
          acls:
            - resource: &orders {type: topic, name: orders-, patternType: prefix}
              operations: [Read, DescribeConfigs]
            - resource: {<<: *orders, name: orders-secret}
              type: deny
              operations: [All]
      """;
  private static final String ALL = POOL + "---\n" + KAFKA + "---\n" + ENTITIES;

  @Test
  void readsClusterWithOmissions() {
    StrimziDescription read = StrimziResources.parse(ALL);

    ClusterSpec spec = read.spec();
    assertThat(spec.quorum()).isEqualTo(new CombinedKraft());
    assertThat(spec.kafka().brokers()).isEqualTo(3);
    assertThat(spec.kafka().storage()).isEqualTo(StorageSpec.persistent("20Gi"));
    assertThat(spec.kafka().settings())
        .isEqualTo(
            Map.of(
                "log.retention.ms",
                "7200000",
                "default.replication.factor",
                "1",
                "min.insync.replicas",
                "1"));
    assertThat(spec.kafka().topics())
        .containsExactly(
            TopicSpec.builder()
                .name("Audit_Log")
                .partitions(4)
                .replicas(3)
                .setting("cleanup.policy", "compact")
                .build());
    assertThat(spec.security().orElseThrow().users())
        .containsExactly(
            UserSpec.builder()
                .name("checkout")
                .authentication(Authentication.SCRAM_SHA_512)
                .acl(acl ->
                    acl.topic("orders-*")
                        .allow(AclSpec.Operation.READ, AclSpec.Operation.DESCRIBE_CONFIGS))
                .acl(acl -> acl.topic("orders-secret*").deny(AclSpec.Operation.ALL))
                .build());
    assertThat(read.omissions())
        .containsExactly(
            "Kafka shop, spec.kafka.config.broker.rack (line 25): the operator ignores this setting",
            "Kafka shop, spec.cruiseControl (line 28): this field is not copied to the specification");
    assertThat(spec.kafka().rackLabel()).isPresent();
  }

  @Test
  void rendersWhatItHasRead() {
    Map.of(StrimziApi.V1, Specs.withKraft(), StrimziApi.V1BETA2, Specs.withZooKeeper())
        .forEach((api, spec) -> {
          String yaml = StrimziResources.manifests(spec, api).toYaml();

          StrimziDescription read = StrimziResources.parse(yaml);

          assertThat(read.omissions()).isEmpty();
          ClusterSpec.Builder again = read.spec().toBuilder().namespaces(spec.namespaces());
          spec.annotations().forEach(again::annotation);
          assertThat(StrimziResources.manifests(again.build(), api).toYaml()).isEqualTo(yaml);
        });
  }

  @Test
  void readsFilesAsPeopleSaveThem(@TempDir Path folder) throws IOException {
    ClusterSpec expected = StrimziResources.parse(ALL).spec();
    String list =
        "apiVersion: v1\nkind: List\nitems:\n"
            + Stream.of(ALL.split("---\n", -1))
                .map(resource -> "- " + resource.indent(2).substring(2))
                .collect(Collectors.joining());
    String windows =
        "\uFEFF# Cluster für den Shop\r\n---\r\n"
            + ALL.replace("\n", "\r\n")
            + "---\r\n# nothing\r\n";
    Path file = folder.resolve("kafka.yaml");

    assertThat(
            StrimziResources.parse(
                    "#".repeat(1024) + "🚀\n" + ALL.replace(": ", ":\t").replace("\n", "\t\n"))
                .spec())
        .isEqualTo(expected);
    assertThat(StrimziResources.parse(list).spec()).isEqualTo(expected);
    assertThat(StrimziResources.read(Files.writeString(file, windows)).spec()).isEqualTo(expected);
    assertThat(
            StrimziResources.read(Files.writeString(file, windows, StandardCharsets.UTF_16LE))
                .spec())
        .isEqualTo(expected);
    Files.writeString(file, KAFKA + "---\n" + POOL);
    Files.writeString(Files.createDirectory(folder.resolve("topics")).resolve("all.YML"), ENTITIES);
    Files.writeString(
        folder.resolve("kustomization.yaml"), "resources:\n- kafka.yaml\n- topics/all.YML\n");
    Files.writeString(folder.resolve("README.md"), "{{");
    assertThat(StrimziResources.read(folder).spec()).isEqualTo(expected);
  }

  static Stream<Arguments> mistakes() {
    return Stream.of(
        Arguments.of(
            "replicas: 3\n",
            "replicas: three\n",
            "KafkaNodePool all, spec.replicas (line 8): 'three' (expected: a whole number"),
        Arguments.of(
            "replicas: 3\n",
            "replicas: {{ .Values.replicas }}\n",
            "line 8: a key that is no text, as in a template"),
        Arguments.of("  replicas: 3\n", "\treplicas: 3\n", "line 8: "),
        Arguments.of("size: 20Gi", "size: \"\\UFFFFFFFF\"", "line 10: "),
        Arguments.of("size: 20Gi", "size: 20GB", "spec.storage.size (line 10): size: '20GB'"),
        Arguments.of(
            "roles: [controller, broker]",
            "roles: broker",
            "spec.roles (line 9): 'broker' (expected: a list)"),
        Arguments.of(
            "roles: [controller, broker]",
            "roles: [broker]",
            "include a KafkaNodePool with the role controller"),
        Arguments.of("20Gi}\n---\n", "20Gi}\n", "line 11: the key apiVersion a second time"),
        Arguments.of("[All]", "[all]", "operations[0] (line 53): 'all' (expected: an operation"),
        Arguments.of("broker.rack: a", "broker.rack: \u0007", "line 25: the character U+0007"),
        Arguments.of("name: shop\n", "name: *shop\n", "line 15: the alias *shop"),
        Arguments.of("kind: KafkaTopic\n", "", "line 32: a document without kind"),
        Arguments.of("v1\nkind: Kafka\n", "v1beta1\nkind: Kafka\n", "apiVersion (line 12)"),
        Arguments.of(
            "topicName: Audit_Log",
            "topicName: Audit Log",
            "spec.topicName (line 37): 'Audit Log'"),
        Arguments.of("replicas: 3\n", "replicas: ${NODES}\n", "such as with envsubst"));
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void namesMistakeWithItsLine(String right, String wrong, String message) {
    assertThat(ALL).contains(right);
    assertThatThrownBy(() -> StrimziResources.parse(ALL.replace(right, wrong)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }

  @Test
  void namesFileWithOtherEncoding(@TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("kafka.yaml"), "\n# für\n" + ALL, StandardCharsets.ISO_8859_1);

    assertThatThrownBy(() -> StrimziResources.read(folder))
        .hasMessageStartingWith(file + ", line 2: The file has a character in another encoding");
  }

  @Test
  void choosesAmongClustersByName(@TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("all.yaml"),
            ALL + "---\n" + (POOL + "---\n" + KAFKA).replace("shop", "other"));

    assertThatThrownBy(() -> StrimziResources.read(file))
        .hasMessageContaining("choose one of shop, other");
    assertThat(StrimziResources.read(file, "other").spec().kafka().topics()).isEmpty();
    assertThat(StrimziResources.read(file, "shop").spec().kafka().topics()).hasSize(1);
  }

  @Test
  void listsTopicThatOperatorIgnores() {
    StrimziDescription read =
        StrimziResources.parse(ALL.replaceFirst("  labels: \\{strimzi.io/cluster: shop}\n", ""));

    assertThat(read.spec().kafka().topics()).isEmpty();
    assertThat(read.omissions())
        .contains(
            "KafkaTopic audit-log (line 32): the operator ignores it, since it lacks the label strimzi.io/cluster");
  }

  @ParameterizedTest
  @CsvSource({
    "kafka, apps, apps, 1",
    "kafka, apps, kafka, 0",
    "~, apps, kafka, 0",
    "kafka, apps, ~, 1",
    "kafka, ~, apps, 0",
    "kafka, $APPS, kafka, 1"
  })
  void readsOnlyWatchedNamespace(String ofKafka, String watched, String ofEntities, int count) {
    String operators =
        "topicOperator: {watchedNamespace: %1$s}\n    userOperator: {watchedNamespace: %1$s}"
            .formatted(watched);
    ClusterSpec spec =
        StrimziResources.parse(
                ALL.replace("topicOperator: {}", operators)
                    .replace("name: shop", "name: shop\n  namespace: " + ofKafka)
                    .replaceAll("name: (audit-log|checkout)", "$0\n  namespace: " + ofEntities))
            .spec();

    assertThat(spec.kafka().topics()).hasSize(count);
    assertThat(spec.security().orElseThrow().users()).hasSize(count);
    assertThat(Twin.of(spec).omissions())
        .filteredOn(line -> line.matches("Kafka(Topic|User) .*amespace.*"))
        .hasSize(2 - 2 * count);
  }

  @Test
  void readsFolderBesideOtherFilesAndCopies(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("all.yaml"), ALL + "---\nreplicas: 1\nreplicas: 2\n");
    Files.writeString(
        folder.resolve("values.yaml"), "image: {{ x }}\n# für", StandardCharsets.ISO_8859_1);
    Files.writeString(
        folder.resolve("other.yaml"), "apiVersion: platform.example.com/v1\nkind: Kafka\n");
    Files.writeString(Files.createDirectory(folder.resolve("target")).resolve("all.yaml"), ALL);

    assertThat(StrimziResources.read(folder).spec()).isEqualTo(StrimziResources.parse(ALL).spec());
  }

  @Test
  void readsOneVariantFromSeveralPaths(@TempDir Path folder) throws IOException {
    Path test =
        Files.writeString(
            folder.resolve("test.yaml"), POOL + "---\n" + KAFKA.replace("4.2.0", "4.1.0"));
    Path production = Files.writeString(folder.resolve("production.yaml"), POOL + "---\n" + KAFKA);
    Path entities = Files.writeString(folder.resolve("entities.yaml"), ENTITIES);

    assertThatThrownBy(() -> StrimziResources.read(folder, "shop"))
        .hasMessageContainingAll(test.toString(), production.toString(), "pass a list");
    assertThat(StrimziResources.read(List.of(production, entities)).spec())
        .isEqualTo(StrimziResources.parse(ALL).spec());
  }

  @Test
  void refusesWhatToolHasToRender(@TempDir Path folder) throws IOException {
    Path base = Files.createDirectory(folder.resolve("base"));
    Path overlay = Files.createDirectory(folder.resolve("overlay"));
    Files.writeString(base.resolve("all.yaml"), ALL);
    Files.writeString(base.resolve("unused.yaml"), ENTITIES.replace("Audit_Log", "unused"));
    Files.writeString(base.resolve("kustomization.yaml"), "resources: [all.yaml]");
    Files.writeString(
        overlay.resolve("kustomization.yaml"), "resources: [../base]\nnamespace: staging");
    assertThat(StrimziResources.read(overlay).spec().namespaces().kafka()).isEqualTo("staging");
    assertThat(StrimziResources.read(base).toString())
        .contains("1 topic,", "unused.yaml): no kustomization lists it");

    Files.writeString(
        overlay.resolve("kustomization.yaml"), "resources: [../base]\ncommonLabels: {a: b}");
    assertThatThrownBy(() -> StrimziResources.read(folder))
        .hasMessageEndingWith("kubectl kustomize " + overlay);

    Path chart = Files.createDirectories(folder.resolve("chart/templates")).resolveSibling("");
    Files.writeString(chart.resolve("Chart.yaml"), "name: shop");
    Files.writeString(
        chart.resolve("templates/all.yaml"), ALL.replace("4.2.0", "'{{ .Values.version }}'"));
    assertThatThrownBy(() -> StrimziResources.read(chart))
        .hasMessageContaining("all.yaml, line 18")
        .hasMessageEndingWith("helm template " + chart);
  }

  @ParameterizedTest
  @CsvSource({"https://example.com/topics.yaml, remote", "topics.yaml, missing"})
  void refusesKustomizationWithEntryThatItCannotRead(
      String entry, String kind, @TempDir Path folder) throws IOException {
    Path other = Files.createDirectory(folder.resolve("other"));
    Files.writeString(other.resolve("kustomization.yaml"), "resources: ['" + entry + "']");
    Files.writeString(folder.resolve("all.yaml"), ALL);
    String cause = kind + " entry '" + entry + "'";

    assertThat(StrimziResources.read(folder).omissions()).anyMatch(line -> line.contains(cause));
    assertThatThrownBy(() -> StrimziResources.read(other))
        .hasMessageEndingWith("kubectl kustomize " + other);
    for (String listed : List.of(entry, "other")) {
      Files.writeString(
          folder.resolve("kustomization.yaml"), "resources: [all.yaml, '" + listed + "']");
      assertThatThrownBy(() -> StrimziResources.read(folder))
          .hasMessageContaining(cause)
          .hasMessageEndingWith("kubectl kustomize " + folder);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "audit-log, managed, false, 1",
    "audit-log, managed, true, 0",
    "shop, pause-reconciliation, true, 1",
    "shop, kraft, enabled, 0",
    "all, next-node-ids, [3-5], 0",
    "all, next-node-ids, '[3, 7, 9]', 1"
  })
  void listsAnnotationsForOperator(String resource, String key, String value, int count) {
    String name = "  name: " + resource + "\n";
    String annotation = "  annotations: {strimzi.io/" + key + ": '" + value + "'}\n";

    assertThat(StrimziResources.parse(ALL.replace(name, name + annotation)).omissions())
        .filteredOn(line -> line.contains(resource + ", metadata.annotations.strimzi.io/" + key))
        .hasSize(count);
  }

  @Test
  void keepsPlaintextListenerOfOpenCluster() {
    String open =
        KAFKA
            .replace("broker.rack: a", "allow.everyone.if.no.acl.found: true")
            .replace(
                "    authorization:",
                "      - {name: plain, port: 9094, type: nodeport, tls: false}\n    authorization:");
    String cluster = POOL + "---\n" + open;
    String withUser = cluster + "---\n" + ENTITIES;
    Twin twin = Twin.of(StrimziResources.parse(withUser).spec());
    Twin withSuperUser =
        Twin.of(
            StrimziResources.parse(
                    withUser.replaceFirst("type: simple", "$0\n      superUsers: [checkout]"))
                .spec());

    assertThat(twin.spec().security().orElseThrow().listener("client").plaintext()).isPresent();
    assertThat(Planner.problems(twin.spec(), KubernetesFacts.builder().clusterId("any").build()))
        .noneMatch(problem -> problem.severity() == Severity.ERROR);
    assertThat(Twin.of(StrimziResources.parse(cluster).spec()).spec().security()).isEmpty();
    assertThat(withSuperUser.omissions()).anyMatch(line -> line.startsWith("no resource is open"));
  }

  @Test
  void assumesClusterForTopicsAndUsers() {
    ClusterSpec spec = StrimziResources.parse(ENTITIES).spec();
    ClusterSpec whole = StrimziResources.parse(ALL).spec();

    assertThat(spec.name()).isEqualTo("shop");
    assertThat(spec.kafka().topics()).isEqualTo(whole.kafka().topics());
    assertThat(spec.security()).isEqualTo(whole.security());
    assertThat(Twin.of(spec).spec().origin().orElseThrow().omissions())
        .singleElement()
        .asString()
        .contains("is assumed");
    assertThatThrownBy(() -> StrimziResources.parse(""))
        .hasMessageContaining("Found no Kafka resource, and no topics");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "6.048e+08; 604800000",
        "5_242_880; 5242880",
        "0x10; 16",
        "010; 8",
        "0.50; 0.5",
        "no; false",
        "On; true",
        "\"no\"; no",
        "[compact, delete]; compact,delete",
        "1.2.3; 1.2.3"
      })
  void readsValuesAsKubectlDoes(String written, String value) {
    assertThat(
            StrimziResources.parse(ALL.replace("cleanup.policy: compact", "key: " + written))
                .spec()
                .kafka()
                .topics()
                .get(0)
                .settings())
        .isEqualTo(Map.of("key", value));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "name: orders-,; name: orders-*,; acls[0]",
        "type: deny; host: 10.0.0.0/8; acls[1]",
        "Audit_Log; __consumer_offsets; KafkaTopic audit-log",
        "20Gi; \"${DISK}\"; storage.size"
      })
  void listsWhatWouldKeepTwinFromStarting(String right, String other, String omission) {
    StrimziDescription read = StrimziResources.parse(ALL.replace(right, other));

    assertThat(read.omissions()).anyMatch(line -> line.contains(omission));
    assertThat(
            Planner.problems(
                Twin.of(read.spec()).spec(), KubernetesFacts.builder().clusterId("any").build()))
        .noneMatch(problem -> problem.severity() == Severity.ERROR);
  }

  @Test
  void keepsOnlyAntiAffinityBetweenOwnPods() {
    String rule =
        "  template: {pod: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {strimzi.io/name: %s}}}]}}}}\n";
    StrimziDescription own =
        StrimziResources.parse(POOL + rule.formatted("shop-kafka") + "---\n" + KAFKA);
    StrimziDescription other =
        StrimziResources.parse(POOL + rule.formatted("shop-connect") + "---\n" + KAFKA);

    assertThat(own.spec().kafka().placement().antiAffinity()).isEqualTo(AntiAffinity.REQUIRED);
    assertThat(other.spec().kafka().placement().antiAffinity()).isEqualTo(AntiAffinity.NONE);
    assertThat(other.omissions())
        .anyMatch(line -> line.startsWith("KafkaNodePool all, spec.template"));
  }

  @Test
  void pinsDefaultVersionOnlyIfAsked() {
    ClusterSpec plain =
        ClusterSpec.builder()
            .zookeeper(servers -> servers.servers(1))
            .kafka(kafka -> kafka.brokers(1))
            .build();
    String pinned =
        StrimziResources.manifests(
                plain.toBuilder().kafka(kafka -> kafka.pinVersion(true)).build(),
                StrimziApi.V1BETA2)
            .toYaml();

    assertThat(StrimziResources.manifests(plain, StrimziApi.V1BETA2).toYaml())
        .doesNotContain("3.9.2");
    assertThat(pinned).contains("3.9.2");
    assertThat(StrimziResources.parse(pinned).spec().kafka().pinVersion()).isTrue();
  }

  /** Changes each value below a {@code spec} in turn. Its reading must differ or be refused. */
  @Test
  void dropsNoValueSilently() {
    List<String> silent = new ArrayList<>();
    for (String yaml :
        List.of(
            StrimziResources.manifests(Specs.withKraft(), StrimziApi.V1).toYaml(),
            StrimziResources.manifests(Specs.withZooKeeper(), StrimziApi.V1BETA2).toYaml())) {
      List<String> lines =
          yaml.replaceAll("(?s)---[^-]*\"ConfigMap\".*?(?=\n---)", "").lines().toList();
      StrimziDescription before = StrimziResources.parse(String.join("\n", lines));
      boolean isInSpec = false;
      for (int at = 0; at < lines.size(); at++) {
        String line = lines.get(at);
        isInSpec = line.startsWith(" ") ? isInSpec : line.equals("spec:");
        List<String> edited = new ArrayList<>(lines);
        edited.set(
            at,
            line.replaceFirst("(?<=\\d)$", "7")
                .replaceFirst("\"$", "7\"")
                .replaceFirst(": true$", ": FALSE")
                .replaceFirst(": false$", ": true"));
        try {
          StrimziDescription after = StrimziResources.parse(String.join("\n", edited));
          if (isInSpec
              && !edited.equals(lines)
              && after.spec().equals(before.spec())
              && after.omissions().isEmpty()) {
            silent.add(line.strip());
          }
        } catch (IllegalArgumentException refused) {
          assertThat(refused).hasMessageFindingMatch("line \\d+");
        }
      }
    }
    // These have no effect on the nodes: Slipway's own annotations, the number of the only volume,
    // the weight of
    // the only rule, and the pull secrets of the operator's helpers.
    assertThat(silent)
        .allMatch(line ->
            line.matches("slipway\\.dev/.*|id: 0|- weight: 100|- name: \"registry\"|\\\\ 100\""));
  }

  @Test
  void refusesContentPastItsLimits() {
    String doubling =
        IntStream.range(0, 40)
            .mapToObj(i -> "a" + (i + 1) + ": &a" + (i + 1) + " [*a" + i + ", *a" + i + "]\n")
            .collect(Collectors.joining("", "kind: Kafka\na0: &a0 x\n", ""));

    assertThatThrownBy(() -> StrimziResources.parse(doubling))
        .hasMessageContaining("too much content");
    assertThatThrownBy(() -> StrimziResources.parse("[".repeat(5_000)))
        .hasMessageContaining("too much content");
  }

  @Test
  void readsOrNamesPlaceOfAnyEdit() {
    List<String> lines =
        StrimziResources.manifests(Specs.withKraft(), StrimziApi.V1)
            .toYaml()
            .replaceAll("(?s)---[^-]*\"ConfigMap\".*?(?=\n---)", "")
            .lines()
            .toList();
    List<String> values =
        List.of("", "0", "-1", "99999999999", "[]", "{}", "[a]", "{a: b}", "'", "ä b", "true", "~");
    Random random = new Random(50);
    int read = 0;
    for (int run = 0; run < 400; run++) {
      List<String> edited = new ArrayList<>(lines);
      int at = random.nextInt(lines.size());
      String line = edited.remove(at);
      if (random.nextInt(4) > 0) {
        edited.add(at, line.replaceFirst(":.*", ": " + values.get(random.nextInt(values.size()))));
      }
      try {
        assertThat(StrimziResources.parse(String.join("\n", edited)).spec().kafka().brokers())
            .isPositive();
        read++;
      } catch (IllegalArgumentException e) {
        assertThat(e)
            .as("edit of %s", line)
            .hasMessageFindingMatch("line \\d+|Found no Kafka resource");
      }
    }
    assertThat(read).isBetween(50, 350);
  }

  @Test
  @Tag("thorough")
  void startsTwinOfFile() throws Exception {
    try (Deployment twin =
            Twin.of(StrimziResources.parse(ALL).spec())
                .brokersUpTo(1)
                .deployTo(EmbeddedTarget.create());
        Admin owner = Admin.create(twin.clientSettings());
        Admin checkout = Admin.create(twin.clientSettingsAs("checkout"))) {
      assertThat(owner.listTopics().names().get()).contains("Audit_Log");
      assertThatThrownBy(
              () -> checkout.describeTopics(List.of("orders-open")).allTopicNames().get())
          .hasCauseInstanceOf(UnknownTopicOrPartitionException.class);
      assertThatThrownBy(
              () -> checkout.describeTopics(List.of("orders-secret")).allTopicNames().get())
          .hasCauseInstanceOf(TopicAuthorizationException.class);
    }
  }
}
