package dev.slipway.dsl;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.existing;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.dsl.Slipway.serviceAccount;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.mesh.istio.Istio.istio;
import static dev.slipway.mesh.osm.OpenServiceMesh.OSM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ServiceAccount;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the stages of the fluent API. */
class StagesTest {
  private static final Set<String> TERMINAL_METHODS = Set.of("build", "deployTo");

  @Test
  void returnsOwnType() {
    assertThat(Sentence.class.getDeclaredMethods()).hasSizeGreaterThan(TERMINAL_METHODS.size());
    for (Method method : Sentence.class.getDeclaredMethods()) {
      if (!TERMINAL_METHODS.contains(method.getName()) && !method.isSynthetic()) {
        assertThat(method.getReturnType()).as(method.toString()).isEqualTo(Sentence.class);
        assertThat(MeshlessSentence.class.getDeclaredMethods())
            .as("override of " + method)
            .anySatisfy(override -> {
              assertThat(override.getName()).isEqualTo(method.getName());
              assertThat(override.getParameterTypes()).isEqualTo(method.getParameterTypes());
              assertThat(override.getReturnType()).isEqualTo(MeshlessSentence.class);
            });
      }
    }
  }

  @Test
  void offersMeshOnlyOnce() {
    assertThat(Arrays.stream(Sentence.class.getMethods()).map(Method::getName))
        .contains("build")
        .doesNotContain("mesh");
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        NeedsQuorum.class,
        NeedsKafka.class,
        VariedSentence.class,
        MeshlessSentence.class,
        Sentence.class
      })
  void requiresUseOfReturnValues(Class<?> stage) throws IOException {
    assertThat(stage.isInterface() && Modifier.isPublic(stage.getModifiers())).isTrue();
    // The annotation is in the class file but not available at run time, since it is for compilers.
    try (InputStream in =
        Objects.requireNonNull(stage.getResourceAsStream(stage.getSimpleName() + ".class"))) {
      assertThat(new String(in.readAllBytes(), StandardCharsets.ISO_8859_1))
          .contains("Ldev/slipway/core/internal/builder/CheckReturnValue;");
    }
  }

  @Test
  void allowsSeveralContinuations() {
    NeedsKafka withQuorum = cluster("orders").zookeeper(3);
    MeshlessSentence small = withQuorum.kafka(1);
    MeshlessSentence large = withQuorum.kafka(5);
    ClusterSpec before = large.build();

    assertThat(small.build().kafka().brokers()).isEqualTo(1);
    assertThat(large.mesh(OSM).build().mesh()).contains(OSM);
    assertThat(large.mesh(istio()).build().mesh()).contains(istio());
    assertThat(large.label("a", "1").build().labels()).containsEntry("a", "1");
    assertThat(large.label("a", "2").build().labels()).containsEntry("a", "2");
    assertThat(large.build()).isEqualTo(before);
  }

  @Test
  void copiesArrayArguments() {
    ServiceAccount[] clients = {serviceAccount("orders", "apps")};
    Sentence sentence = cluster().zookeeper(3).kafka(3).allow(clients);
    clients[0] = serviceAccount("billing", "apps");

    assertThat(sentence.build().clients()).containsExactly(serviceAccount("orders", "apps"));
  }

  @Test
  void runsConsumerOnceAndImmediately() {
    int[] runs = {0};
    Sentence sentence =
        cluster()
            .zookeeper(3)
            .kafka(kafka -> {
              runs[0]++;
              kafka.brokers(3);
            })
            .label("a", "1")
            .label("b", "2");

    assertThat(sentence.build()).isEqualTo(sentence.build());
    assertThat(runs[0]).isEqualTo(1);
  }

  @Test
  void refusesSecondNamespaces() {
    MeshlessSentence stage = cluster().zookeeper(3).kafka(3).inNamespace("a");

    assertThatThrownBy(() -> stage.inNamespaces("b", "c"))
        .isInstanceOf(IllegalStateException.class)
        .hasMessage(
            "namespaces is set twice, first to NamespacesSpec[zookeeper=a, kafka=a,"
                + " existing=false] and then to NamespacesSpec[zookeeper=b, kafka=c,"
                + " existing=false].\n  fix: remove one of the two calls");
    assertThatThrownBy(() -> stage.inNamespace("b")).isInstanceOf(IllegalStateException.class);
    assertThatThrownBy(() -> stage.inExistingNamespace("b"))
        .isInstanceOf(IllegalStateException.class);
    assertThatThrownBy(() -> stage.inExistingNamespaces("b", "c"))
        .isInstanceOf(IllegalStateException.class);
    assertThatThrownBy(() -> stage.mesh(OSM).inNamespace("b"))
        .isInstanceOf(IllegalStateException.class);
  }

  @Test
  void refusesDuplicateLabelOrAnnotation() {
    MeshlessSentence stage = cluster().zookeeper(3).kafka(3).label("a", "1").annotation("a", "1");

    assertThatThrownBy(() -> stage.label("a", "2"))
        .isInstanceOf(IllegalStateException.class)
        .hasMessage(
            "label a is set twice, first to 1 and then to 2.\n  fix: remove one of the"
                + " two calls");
    assertThatThrownBy(() -> stage.annotation("a", "2"))
        .isInstanceOf(IllegalStateException.class)
        .hasMessage(
            "annotation a is set twice, first to 1 and then to 2.\n  fix: remove one of"
                + " the two calls");
  }

  @Test
  void refusesSecondMeshAfterCast() {
    MeshlessSentence cast =
        (MeshlessSentence) cluster().zookeeper(3).kafka(3).mesh(OSM.named("corp"));

    assertThatThrownBy(() -> cast.mesh(istio()))
        .isInstanceOf(IllegalStateException.class)
        .hasMessage(
            "mesh is set twice, first to osm{name=corp, controlPlane=osm-system,"
                + " localProxyMode=POD_IP} and then to istio{trustDomain=cluster.local}.\n"
                + "  fix: remove one of the two calls");
  }

  @Test
  void refusesInvalidValueImmediately() {
    assertThatThrownBy(() -> cluster(" ")).hasMessage("cluster name: ' ' (expected: not blank)");
    assertThatThrownBy(() -> cluster().zookeeper(0))
        .hasMessage("zookeeper.servers: 0 (expected: >= 1)");
    assertThatThrownBy(() -> cluster().zookeeper(existing("")))
        .hasMessage("connect string: '' (expected: not blank)");
    NeedsKafka withQuorum = cluster().zookeeper(3);
    assertThatThrownBy(() -> withQuorum.kafka(0)).hasMessage("kafka.brokers: 0 (expected: >= 1)");
    assertThatThrownBy(() -> withQuorum.kafka(kafka -> kafka.storage(persistent("10GB"))))
        .hasMessageStartingWith("size: '10GB' (expected: ");
    assertThatThrownBy(() -> withQuorum.kafka(3).expose("", nodePortPerBroker()))
        .hasMessage("listener name: '' (expected: not blank)");
  }

  @Test
  void refusesIncompleteValueImmediately() {
    assertThatThrownBy(() -> cluster().zookeeper(zookeeper -> zookeeper.version("3.9.4")))
        .hasMessage(
            "ZooKeeperSpec.servers: not set (expected: the number of servers)\n  fix: call servers(...), as in servers(3)");
    assertThatThrownBy(() -> cluster().zookeeper(3).kafka(kafka -> kafka.version("3.9.2")))
        .hasMessage(
            "KafkaSpec.brokers: not set (expected: the number of brokers)\n  fix: call brokers(...), as in brokers(3)");
    assertThatThrownBy(() -> cluster().zookeeper(3).kafka(3).listener(l -> l.port(9094)))
        .hasMessageEndingWith("as in exposure(nodePortPerBroker())");
  }

  @Test
  void hidesSecretsInToString() {
    String printed =
        cluster()
            .zookeeper(3)
            .kafka(kafka -> kafka.brokers(3).setting("ssl.key.password", "hunter2"))
            .mesh(OSM)
            .toString();

    assertThat(printed)
        .contains("name=kafka", "servers=3", "brokers=3", "mesh=osm", "ssl.key.password=(hidden)")
        .doesNotContain("hunter2");
    assertThat(cluster("orders").toString()).contains("orders");
    assertThat(RichSpecs.everything().toString()).contains("(hidden)").doesNotContain("hunter");
  }
}
