package dev.slipway.bitnami;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.LayoutSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.problem.Omission;
import io.fabric8.kubernetes.api.model.ConfigMapKeySelector;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarSource;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetPersistentVolumeClaimRetentionPolicy;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodesTest {
  private final ReleaseFindings findings = new ReleaseFindings();

  private static Container container(StatefulSet set) {
    return set.getSpec().getTemplate().getSpec().getContainers().get(0);
  }

  private KafkaSpec translated(ChartNodes nodes) {
    KafkaSpec.Builder kafka = KafkaSpec.builder().brokers(1);
    new NodeOptions(nodes, findings).addTo(kafka);
    return kafka.build();
  }

  @Test
  void readsEphemeralStorageOnlyFromEmptyDir() {
    Volume emptyDir = new VolumeBuilder().withName("data").withNewEmptyDir().endEmptyDir().build();
    Volume claim =
        new VolumeBuilder().withName("data").withNewPersistentVolumeClaim("kept", false).build();

    assertThat(storageWith(emptyDir)).isEqualTo(StorageSpec.ephemeral());
    assertThat(storageWith(claim)).isEqualTo(KafkaSpec.builder().brokers(1).build().storage());
  }

  private StorageSpec storageWith(Volume data) {
    return translated(
            SampleNodes.of(set -> {
              set.getSpec().setVolumeClaimTemplates(List.of());
              set.getSpec().getTemplate().getSpec().setVolumes(List.of(data));
            }))
        .storage();
  }

  @Test
  void acceptsNodesWithTheDefaultsOfTheChart() {
    ChartNodes nodes = SampleNodes.of(set -> {});
    new NodeChecks(nodes, findings).run();
    LayoutSpec layout = new NodeOptions(nodes, findings).layout(100, "/bitnami/kafka/data").build();

    assertThat(findings.obstacles()).isEmpty();
    assertThat(nodes.version()).contains("3.9.0");
    assertThat(layout)
        .isEqualTo(
            LayoutSpec.builder()
                .adopted(true)
                .firstId(100)
                .statefulSet("kafka")
                .headlessService("kafka-headless")
                .selectorLabel("app.kubernetes.io/instance", "shop")
                .userId(1001)
                .dataFolder("data")
                .build());
  }

  @Test
  void namesAllObstaclesAtOnce() {
    new NodeChecks(
            SampleNodes.of(set -> {
              PodSpec pod = set.getSpec().getTemplate().getSpec();
              set.getStatus().setUpdateRevision("b");
              set.getSpec()
                  .setPersistentVolumeClaimRetentionPolicy(
                      new StatefulSetPersistentVolumeClaimRetentionPolicy("Delete", "Retain"));
              pod.getContainers().add(new ContainerBuilder().withName("jmx-exporter").build());
              pod.getContainers().add(new ContainerBuilder().withName("proxy").build());
              pod.getVolumes()
                  .add(
                      new VolumeBuilder()
                          .withName("plugins")
                          .withNewConfigMap()
                          .withName("plugins")
                          .endConfigMap()
                          .build());
              pod.setHostNetwork(true);
            }),
            findings)
        .run();

    assertThat(SampleNodes.obstacles(findings))
        .containsExactly(
            "pods of a former template: [kafka-0]",
            "retention policy of claims: Delete",
            "further containers: [proxy]",
            "volume: plugins",
            "options of pods: [hostNetwork]");
    assertThat(findings.obstacles()).extracting(Obstacle::fix).doesNotContain("");
  }

  @Test
  void refusesDataThatIsNotInOneFolderOfOneClaim() {
    new NodeChecks(
            SampleNodes.of(set -> set.getSpec().setVolumeClaimTemplates(List.of())), findings)
        .run();
    for (String folder :
        List.of("/bitnami/kafka/a,/bitnami/kafka/b", "/tmp/logs", "/bitnami/kafka")) {
      new NodeOptions(SampleNodes.of(set -> {}), findings).layout(0, folder);
    }

    assertThat(SampleNodes.obstacles(findings))
        .containsExactly(
            "claim templates: []",
            "data folder: /bitnami/kafka/a,/bitnami/kafka/b",
            "data folder: /tmp/logs",
            "data folder: /bitnami/kafka");
  }

  @Test
  void offersNewDeploymentFirstIfDataIsNotPersistent() {
    ChartNodes nodes = SampleNodes.of(set -> set.getSpec().setVolumeClaimTemplates(List.of()));
    nodes
        .template()
        .getVolumes()
        .add(new VolumeBuilder().withName("data").withNewEmptyDir().endEmptyDir().build());

    new NodeChecks(nodes, findings).run();

    assertThat(SampleNodes.obstacles(findings))
        .containsExactly("volume data: an emptyDir, whose data is lost with the pod");
    assertThat(findings.obstacles().get(0).fix())
        .containsSubsequence("Secret", "uninstall", "deploy the specification", "MirrorMaker 2");
  }

  @Test
  void keepsHeapAndVariablesOfTheUser() {
    KafkaSpec kafka =
        translated(
            SampleNodes.of(set -> {
              container(set)
                  .setResources(
                      new ResourceRequirementsBuilder()
                          .addToLimits("memory", new Quantity("4Gi"))
                          .build());
              container(set)
                  .setEnv(
                      List.of(
                          new EnvVar(
                              "KAFKA_HEAP_OPTS", "-XX:MaxRAMPercentage=75 -XX:+UseZGC", null),
                          new EnvVar("BITNAMI_DEBUG", "false", null),
                          new EnvVar("TZ", "Europe/Oslo", null)));
            }));

    assertThat(kafka.resources().heap()).contains(DataSize.mebibytes(3072));
    assertThat(kafka.pod())
        .isEqualTo(
            dev.slipway.core.model.PodSpec.builder()
                .environment("TZ", "Europe/Oslo")
                .environment("KAFKA_OPTS", "-XX:+UseZGC")
                .build());
    assertThat(findings.obstacles()).isEmpty();
  }

  @Test
  void refusesRootAndVariablesThatNewPodsCannotHave() {
    translated(
        SampleNodes.of(set -> {
          container(set).getSecurityContext().setRunAsUser(0L);
          container(set)
              .setEnv(
                  List.of(
                      new EnvVar("JMX_PORT", "5555", null),
                      new EnvVar("KAFKA_OPTS", "-javaagent:/opt/agent.jar", null)));
        }));

    assertThat(SampleNodes.obstacles(findings))
        .containsExactly("runAsUser: 0", "variable: JMX_PORT", "JVM options: a path among them");
  }

  @Test
  void listsExporterAndLogVolumeAsOmissions() {
    ChartNodes nodes =
        SampleNodes.of(set -> {
          PodSpec pod = set.getSpec().getTemplate().getSpec();
          container(set).setEnv(List.of(new EnvVar("JMX_PORT", "5555", null)));
          pod.getContainers().add(new ContainerBuilder().withName("jmx-exporter").build());
          pod.getVolumes()
              .add(
                  new VolumeBuilder()
                      .withName("jmx-config")
                      .withNewConfigMap()
                      .withName("jmx")
                      .endConfigMap()
                      .build());
          set.getSpec()
              .getVolumeClaimTemplates()
              .add(
                  0,
                  new PersistentVolumeClaimBuilder()
                      .withNewMetadata()
                      .withName("logs")
                      .endMetadata()
                      .build());
        });
    new NodeChecks(nodes, findings).run();

    assertThat(translated(nodes).storage()).isEqualTo(StorageSpec.persistent("8Gi"));
    assertThat(findings.obstacles()).isEmpty();
    assertThat(findings.omissions().toString()).contains("JMX exporter", "text logs");
  }

  @Test
  void listsEmptyVolumesAndMountsOfTheUser() {
    PodSpec given =
        new KubernetesSerialization()
            .unmarshal(
                """
                volumes: [{name: tmp, emptyDir: {}}, {name: kafka-config, emptyDir: {}}, {name: dumps, emptyDir: {}}]
                containers:
                  - volumeMounts:
                      - {name: tmp, mountPath: /tmp}
                      - {name: tmp, mountPath: /scratch}
                      - {name: kafka-config, mountPath: /opt/bitnami/kafka/config/server.properties}
                      - {name: dumps, mountPath: /opt/bitnami/dumps}
                """,
                PodSpec.class);
    ChartNodes nodes =
        SampleNodes.of(set -> {
          set.getSpec().getTemplate().getSpec().setVolumes(given.getVolumes());
          container(set).setVolumeMounts(given.getContainers().get(0).getVolumeMounts());
        });

    new NodeChecks(nodes, findings).run();

    assertThat(findings.obstacles()).isEmpty();
    assertThat(findings.omissions())
        .extracting(Omission::text)
        .containsExactly(
            "kafka: the emptyDir volume tmp at /scratch is left out",
            "kafka: the emptyDir volume dumps at /opt/bitnami/dumps is left out");
  }

  @ParameterizedTest
  @CsvSource({"KAFKA_OPTS", "KAFKA_HEAP_OPTS", "ZOO_HEAP_SIZE"})
  void listsJvmOptionsFromOtherObjects(String name) {
    EnvVarSource source = new EnvVarSource();
    source.setConfigMapKeyRef(new ConfigMapKeySelector("options", "jvm", false));

    translated(
        SampleNodes.of(set -> container(set).setEnv(List.of(new EnvVar(name, null, source)))));

    assertThat(findings.obstacles()).isEmpty();
    assertThat(findings.omissions())
        .anyMatch(omission -> omission.text().contains(name + " is left out"));
  }

  /** Adds each field to a pod in turn. The specification, the omissions or the obstacles change. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nodeSelector: {disk: ssd} | disk=ssd
          tolerations: [{key: a, operator: Exists, tolerationSeconds: 5}] | tolerations[0].tolerationSeconds
          tolerations: [{operator: Exists}] | a toleration without a key
          securityContext: {fsGroup: 7, supplementalGroups: [5]} | securityContext.supplementalGroups
          initContainers: [{name: volume-permissions}] | initContainers
          shareProcessNamespace: true | shareProcessNamespace
          affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: a}]}} | affinity is left out
          affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: search}}}]}} | antiAffinity=NONE
          affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: kafka}}}]}} | antiAffinity=REQUIRED
          affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone, labelSelector: {matchLabels: {app: kafka}}}]}} | affinity is left out
          topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: kafka}}}] | topologyKey=zone
          topologySpreadConstraints: [{maxSkew: 2, topologyKey: zone, whenUnsatisfiable: ScheduleAnyway}] | topologySpreadConstraints is left out
          """)
  void dropsNoFieldSilently(String field, String result) {
    KafkaSpec kafka =
        translated(
            SampleNodes.of(set -> {
              PodSpec pod = new KubernetesSerialization().unmarshal(field, PodSpec.class);
              pod.setContainers(List.of(container(set)));
              set.getSpec().getTemplate().setSpec(pod);
              set.getSpec().getTemplate().getMetadata().setLabels(Map.of("app", "kafka"));
            }));

    assertThat(List.of(kafka.placement(), findings.omissions(), findings.obstacles()).toString())
        .contains(result);
  }

  @ParameterizedTest
  @CsvSource({
    "latest, 4.0, 4.0.0",
    "latest, 3.9, 3.9.1",
    "3.8.1-debian-12, 3.8, 3.8.1",
    "3.8.1, 4.1, 4.1.0"
  })
  void trustsReleaseOfRunningBrokers(String tag, String release, String version) {
    ChartNodes nodes =
        SampleNodes.of(set -> {
          container(set).setImage("example/kafka:" + tag);
          set.getMetadata().setLabels(Map.of("app.kubernetes.io/version", "3.9.1"));
        });

    assertThat(Versions.running(nodes, Optional.of(release))).contains(version);
  }

  @Test
  void namesArgoAndFlux() {
    StatefulSet argo =
        SampleNodes.of(set ->
                set.getMetadata()
                    .setAnnotations(
                        Map.of(
                            "argocd.argoproj.io/tracking-id", "store:apps/StatefulSet:shop/kafka")))
            .set();
    StatefulSet flux =
        SampleNodes.of(set ->
                set.getMetadata()
                    .setLabels(
                        Map.of(
                            "helm.toolkit.fluxcd.io/name",
                            "events",
                            "helm.toolkit.fluxcd.io/namespace",
                            "flux-system")))
            .set();

    assertThat(GitOps.of(List.of(argo, flux, SampleNodes.of(set -> {}).set())))
        .extracting(tool -> tool.owner() + ": " + tool.suspension())
        .containsExactly(
            "Argo CD, Application store: run argocd app set store --sync-policy none, and don't sync it",
            "Flux, HelmRelease flux-system/events: run flux suspend helmrelease events --namespace flux-system");
  }
}
