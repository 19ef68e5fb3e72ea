package dev.slipway.it.contribution;

import static dev.slipway.mesh.istio.Istio.istio;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.AntiAffinity;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.SpecKind;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.it.plan.StoredStateCheck;
import dev.slipway.it.plan.ThreeKubernetesNodes;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.render.KubernetesRenderer;
import dev.slipway.kubernetes.spi.ContributionException;
import dev.slipway.kubernetes.spi.ExposureRenderer;
import dev.slipway.kubernetes.spi.ProviderSource;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that renderers of third parties are found like Slipway's own, and that their contributions
 * end up in the objects.
 */
class ContributionTest {
  private static final ServerVersion VERSION = new ServerVersion(1, 34);
  private static final HostPort HOST_PORT = new HostPort(19_094);
  private static final JmxAgent AGENT = new JmxAgent(9_404, "rules: []\n");

  private static final String RULES = ":/opt/jmx/rules.yaml";
  private static final String TWO_AGENTS =
      "'9404%s' by listener 'metrics' (jmx-agent), '9405%s' by listener 'others' (jmx-agent)"
          + ". These values conflict; keep only one.";

  private static ProviderSource providers;

  @BeforeAll
  static void registerProviders(@TempDir Path folder) throws IOException {
    Path services = Files.createDirectories(folder.resolve("META-INF/services"));
    Files.writeString(
        services.resolve(ExposureRenderer.class.getName()),
        names(HostPort.Renderer.class, JmxAgent.Renderer.class, InvalidExposure.Renderer.class));
    Files.writeString(
        services.resolve(SpecKind.class.getName()),
        names(HostPort.Kind.class, JmxAgent.Kind.class, InvalidExposure.Kind.class));
    try (URLClassLoader loader =
        new URLClassLoader(
            new URL[] {folder.toUri().toURL()}, ContributionTest.class.getClassLoader())) {
      providers = ProviderSource.of(loader);
    }
  }

  private static String names(Class<?>... providers) {
    return Stream.of(providers).map(Class::getName).collect(Collectors.joining("\n"));
  }

  @Test
  void exposesHostPortWithoutObjects() {
    Manifests bare = render(cluster());
    Manifests exposed = render(cluster().listener(ListenerSpec.of(HOST_PORT)));
    PodSpec pod = pod(exposed, "kafka-broker");
    Container broker = pod.getContainers().get(0);

    assertThat(exposed.objects()).hasSameSizeAs(bare.objects());
    assertThat(broker.getPorts())
        .filteredOn(port -> port.getHostPort() != null)
        .singleElement()
        .returns("tcp-external", ContainerPort::getName)
        .returns(19_094, ContainerPort::getHostPort);
    assertThat(broker.getEnv().stream().limit(2).map(ContributionTest::field))
        .containsExactly("POD_NAME=metadata.name", "HOST_IP=status.hostIP");
    assertThat(broker.getArgs())
        .startsWith(pod(bare, "kafka-broker").getContainers().get(0).getArgs().get(0))
        .endsWith("--override", "advertised.listeners=EXTERNAL://$(HOST_IP):19094");
    assertThat(
            pod.getAffinity()
                .getPodAntiAffinity()
                .getRequiredDuringSchedulingIgnoredDuringExecution())
        .singleElement()
        .returns("kubernetes.io/hostname", PodAffinityTerm::getTopologyKey);
    assertThat(pod(exposed, "kafka-zookeeper")).isEqualTo(pod(bare, "kafka-zookeeper"));
  }

  private static String field(EnvVar variable) {
    return variable.getName() + "=" + variable.getValueFrom().getFieldRef().getFieldPath();
  }

  @Test
  void addsAgentToEveryNode() {
    Manifests manifests = render(cluster().listener(ListenerSpec.of(AGENT)));

    for (String workload : List.of("kafka-zookeeper", "kafka-broker")) {
      PodSpec pod = pod(manifests, workload);
      Container node = pod.getContainers().get(0);
      assertThat(node.getPorts()).extracting(ContainerPort::getContainerPort).contains(9_404);
      assertThat(node.getEnv())
          .filteredOn(variable -> List.of("KAFKA_OPTS", "JVMFLAGS").contains(variable.getName()))
          .singleElement()
          .extracting(EnvVar::getValue)
          .asString()
          .endsWith(" -javaagent:/opt/jmx/agent.jar=9404:/opt/jmx/rules.yaml");
      assertThat(pod.getVolumes())
          .filteredOn(volume -> volume.getName().equals("jmx"))
          .singleElement()
          .returns(workload + "-jmx", volume -> volume.getConfigMap().getName());
      assertThat(node.getVolumeMounts())
          .filteredOn(mount -> mount.getName().equals("jmx"))
          .singleElement()
          .returns("/opt/jmx", VolumeMount::getMountPath)
          .returns(true, VolumeMount::getReadOnly);
      assertThat(manifests.objects(ConfigMap.class))
          .anyMatch(map -> map.getMetadata().getName().equals(workload + "-jmx"));
    }
  }

  @Test
  void restartsPodsWhoseMountedFilesChange() {
    Manifests one = render(cluster().listener(ListenerSpec.of(AGENT)));
    Manifests other =
        render(cluster().listener(ListenerSpec.of(new JmxAgent(9_404, "rules: [1]"))));

    assertThat(hashes(other)).doesNotContainAnyElementsOf(hashes(one));
  }

  private static List<String> hashes(Manifests manifests) {
    return manifests
        .objects(StatefulSet.class)
        .map(set -> set.getSpec().getTemplate().getMetadata().getAnnotations())
        .flatMap(annotations ->
            Stream.of(
                annotations.get(InternalLabels.CONFIG_HASH),
                annotations.get(InternalLabels.NODE_HASHES)))
        .toList();
  }

  @Test
  void storesUserOptionsWithoutAddedOnes() {
    ClusterPlan plan =
        plan(
            cluster(kafka -> kafka.pod(pod -> pod.environment("KAFKA_OPTS", "-Dmine=1")))
                .listener(ListenerSpec.of(AGENT)));
    Manifests manifests = KubernetesRenderer.render(plan, VERSION, providers);

    assertThat(pod(manifests, "kafka-broker").getContainers().get(0).getEnv())
        .anyMatch(variable ->
            variable.getName().equals("KAFKA_OPTS")
                && variable.getValue().matches(".*-javaagent:\\S+ -Dmine=1"));
    new StoredStateCheck(plan, manifests).check(VERSION, providers);
  }

  @Test
  void explainsSourceOfEachAddition() {
    Manifests manifests =
        render(
            cluster()
                .listener(ListenerSpec.builder().name("hosts").exposure(HOST_PORT).build())
                .listener(ListenerSpec.builder().name("metrics").exposure(AGENT).build()));

    assertThat(manifests.explain())
        .isEqualTo(
            """
            ConfigMap kafka/kafka-zookeeper-jmx
              by listener 'metrics' (jmx-agent)
            PodMonitor kafka/kafka-zookeeper-jmx
              by listener 'metrics' (jmx-agent)
            ConfigMap kafka/kafka-broker-jmx
              by listener 'metrics' (jmx-agent)
            PodMonitor kafka/kafka-broker-jmx
              by listener 'metrics' (jmx-agent)
            pods of kafka/kafka-zookeeper
              by listener 'metrics' (jmx-agent)
                annotation example.com/scraped: yes
                port http-metrics: 9404
                option of the JVM -javaagent:/opt/jmx/agent.jar: 9404:/opt/jmx/rules.yaml
                volume jmx: ConfigMap kafka-zookeeper-jmx at /opt/jmx
            pods of kafka/kafka-broker
              by listener 'hosts' (machine-port)
                host port of tcp-hosts: 19094
                variable HOST_IP: the field status.hostIP
                argument --override
                argument advertised.listeners: HOSTS://$(HOST_IP):19094
                anti-affinity by kubernetes.io/hostname: required
              by listener 'metrics' (jmx-agent)
                annotation example.com/scraped: yes
                port http-metrics: 9404
                option of the JVM -javaagent:/opt/jmx/agent.jar: 9404:/opt/jmx/rules.yaml
                volume jmx: ConfigMap kafka-broker-jmx at /opt/jmx
            """
                .stripTrailing());
    assertThat(render(cluster().mesh(istio())).explain())
        .startsWith("Namespace kafka\n  by mesh 'istio'\n    label istio-injection: enabled\n")
        .contains("pods of kafka/kafka-zookeeper\n  by mesh 'istio'\n    annotation ");
    assertThat(render(cluster()).explain()).isEmpty();
  }

  @Test
  void reportsAllConflicts() {
    ClusterSpec.Builder spec =
        cluster(kafka ->
                kafka
                    .placement(placement -> placement.antiAffinity(AntiAffinity.NONE))
                    .pod(pod -> pod.environment("HOST_IP", "10.0.0.1")))
            .listener(ListenerSpec.builder().name("hosts").exposure(HOST_PORT).build())
            .listener(ListenerSpec.builder().name("metrics").exposure(AGENT).build())
            .listener(
                ListenerSpec.builder()
                    .name("others")
                    .exposure(new JmxAgent(9_405, "rules: []\n"))
                    .build());

    assertThatThrownBy(() -> render(spec))
        .isInstanceOfSatisfying(
            ContributionException.class,
            refusal ->
                assertThat(refusal.conflicts())
                    .containsExactly(
                        "pods of kafka-zookeeper, port http-metrics: "
                            + TWO_AGENTS.formatted("", ""),
                        "pods of kafka-zookeeper, option of the JVM -javaagent:/opt/jmx/agent.jar: "
                            + TWO_AGENTS.formatted(RULES, RULES),
                        "pods of kafka-broker, variable HOST_IP: '(hidden)' by the specification,"
                            + " 'the field status.hostIP' by listener 'hosts' (machine-port)"
                            + ". These values conflict; keep only one.",
                        "pods of kafka-broker, anti-affinity by kubernetes.io/hostname: 'never' by"
                            + " the specification, 'required' by listener 'hosts' (machine-port)"
                            + ". These values conflict; keep only one.",
                        "pods of kafka-broker, port http-metrics: " + TWO_AGENTS.formatted("", ""),
                        "pods of kafka-broker, option of the JVM -javaagent:/opt/jmx/agent.jar: "
                            + TWO_AGENTS.formatted(RULES, RULES)));
  }

  @Test
  void refusesObjectsWithInvalidKindOrMetadata() {
    assertThatThrownBy(() -> render(cluster().listener(ListenerSpec.of(new InvalidExposure(true)))))
        .isInstanceOf(ContributionException.class)
        .hasMessageContaining(
            "PodMonitor elsewhere/left, added by listener 'external' (careless): kind"
                + " monitoring.coreos.com/v1 PodMonitor (expected: a kind that the renderer's kinds() returns)")
        .hasMessageContaining("the labels slipway.dev/cluster=kafka are missing")
        .hasMessageContaining("namespace elsewhere (expected: one of kafka)");
  }

  @Test
  void refusesReservedAndUnsupportedAdditions() {
    assertThatThrownBy(
            () -> render(cluster().listener(ListenerSpec.of(new InvalidExposure(false)))))
        .isInstanceOfSatisfying(
            ContributionException.class,
            refusal ->
                assertThat(refusal.conflicts())
                    .containsExactly(
                        "pods of kafka-zookeeper, variable POD_NAME: 'the field metadata.name' by"
                            + " Slipway, 'me' by listener 'external' (careless)"
                            + ". These values conflict; keep only one.",
                        "pods of kafka-zookeeper, host port of no-such: listener 'external'"
                            + " (careless) refers to a container port that does not exist."
                            + " The ports are tcp-client, tcp-election, tcp-peer.",
                        "pods of kafka-zookeeper, arguments: listener 'external' (careless)"
                            + " adds '--help', but the server accepts no arguments."));
  }

  private static ClusterSpec.Builder cluster() {
    return cluster(kafka -> {});
  }

  private static ClusterSpec.Builder cluster(Consumer<KafkaSpec.Builder> also) {
    return ClusterSpec.builder()
        .name("kafka")
        .zookeeper(zookeeper -> zookeeper.servers(3))
        .kafka(kafka -> also.accept(kafka.brokers(3)));
  }

  private static ClusterPlan plan(ClusterSpec.Builder spec) {
    return Planner.plan(spec.build(), ThreeKubernetesNodes.facts().build());
  }

  private static Manifests render(ClusterSpec.Builder spec) {
    return KubernetesRenderer.render(plan(spec), VERSION, providers);
  }

  private static PodSpec pod(Manifests manifests, String workload) {
    return manifests
        .objects(StatefulSet.class)
        .filter(set -> set.getMetadata().getName().equals(workload))
        .findFirst()
        .orElseThrow()
        .getSpec()
        .getTemplate()
        .getSpec();
  }
}
